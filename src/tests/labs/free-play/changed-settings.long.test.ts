import { expect, test } from 'vitest'
import { setupChanges } from '../../../app/share/slides/settings/setup-changes.ts'
import { must } from '../../../base/assert.ts'
import { SECOND } from '../../../base/units.ts'
import { same } from '../../../check/plain.ts'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { lookForSummary } from '../../../engine/pace/summary.ts'
import { pressablesOf } from '../../../features/controls/find-control.ts'
import { configured } from '../../../features/definition/config.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { completeSetup } from '../../../features/definition/planned-run.ts'
import { lab as ring } from '../../../labs/ring/lab.ts'
import { Player, sandboxesOf } from './player.testing.ts'

/** The settings on the result slide. */
async function settingsOf({ timeline, speed }: Player, opened = timeline.run().setup): Promise<string[]> {
  const { at } = timeline.moment
  const { summary } = must((await lookForSummary(timeline, { until: at, sharedAt: at, speed }))(Infinity), 'a summary')
  return [...setupChanges(timeline.lab, [opened], timeline.run().setup, []), ...summary.settings]
}

const openRing = (id: string) =>
  Player.open(
    ring as AnyLab,
    must(
      ring.topics?.find((one) => one.id === id),
      'a topic',
    ),
  )

test('the result names W and R, also when W was put back afterwards, and nothing else', async () => {
  const player = await openRing('copies')
  for (const command of [
    { type: 'configure', config: { w: 1 } },
    { type: 'configure', config: { r: 1 } },
    { type: 'crash', process: 'n1' },
    { type: 'configure', config: { w: 2 } },
  ] as const) {
    player.wait(SECOND)
    player.press({ commands: [command] })
  }
  player.wait(SECOND)
  expect(await settingsOf(player)).toEqual(['set W to 1', 'set R to 1', 'set W to 2'])
})

test('a preset that begins a run is named in place of its settings, but hides no other', async () => {
  const opened = (await openRing('copies')).timeline.run().setup
  const { config } = must(
    ring.presets?.find(({ label }) => label === 'Cassandra 5'),
    'a preset',
  )
  const setup = { ...opened, config: configured(ring, configured(ring, opened.config, config), { tokens: 3 }) }
  const bundles = (ring.presets ?? []).map((one) => ({ name: one.label, config: one.config ?? {} }))
  expect(setupChanges(ring, [opened], setup, bundles)).toEqual([
    'chose Cassandra 5',
    'changed “Virtual nodes (tokens)” from 16 to 3',
  ])
  expect(setupChanges(ring, [setup, opened], opened, bundles)).toEqual([])
})

test('timeouts that follow new distances are not named', () => {
  const planOf = (roundTrips: string) => completeSetup(ring, { sites: { A: 2, B: 1 }, roundTrips })
  expect(setupChanges(ring, [planOf('2ms')], planOf('200ms'), [])).toEqual(['set up the sites A (2), B (1)'])
})

const settingsIn = ({ timeline: { world } }: Player) => [world.config, world.network, world.ids('server')]

const labs = await Promise.all(Object.values(labsOnDisk()).map((load) => load()))

test.each(labs.flatMap(sandboxesOf))(
  'in $id, only a control that changes a setting is named',
  async ({ lab, topic }) => {
    const start = await Player.open(lab, topic)
    start.wait(1)
    const opened = start.timeline.run().setup
    expect(await settingsOf(start)).toEqual([])
    for (const button of pressablesOf(start.look().controls)) {
      if (!button.begin?.config && !button.commands?.some((one) => one.type === 'configure' && !one.process)) continue
      const player = start.copy()
      const before = settingsIn(player)
      player.press(button)
      player.wait(1)
      const named = await settingsOf(player, opened)
      expect(named.length > 0, `${button.id}: ${named.join()}`).toBe(!same(settingsIn(player), before))
    }
  },
)
