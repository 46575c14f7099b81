import { describe, expect, it } from 'vitest'
import { ms } from '../../base/units.ts'
import { runToEnd } from '../../engine/script/run-scenario.ts'
import { Timeline } from '../../engine/timeline/timeline.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { lab as newest } from '../../labs/ping/lab.ts'
import type { AnyLab } from './definition.ts'
import { labAt, versionsOf } from './versions.ts'
import { readScenario, type ScenarioRead } from '../../files/scenario/scenario.ts'
import { writeScenario } from '../../files/scenario/scenario-export.ts'
import { defaultSetup, freshRun } from './setup.ts'
import { dataOf, ONE_FUTURE } from '../../files/saved-runs/shared-run.ts'

/** A later version of Ping, with a changed default and a changed rule. */
const ping: AnyLab = {
  ...newest,
  version: '3',
  earlier: { ...newest.earlier, '2': { config: { interval: ms(300) }, network: { loss: 0.25 } } },
}

const read = async (change: object): Promise<ScenarioRead> =>
  await readScenario({ ping: async () => ping }, { ...FILE, ...change })
const FILE = { format: 1, lab: 'ping', title: 'Any', seed: 4, until: '2s' }

describe('a lab at an earlier version', () => {
  it('has the defaults of that version, and all else as it is', () => {
    const { defaults, version } = labAt(ping, '2')
    expect([version, defaults.config.interval, defaults.network.loss]).toEqual(['2', ms(300), 0.25])
    expect(defaults.config).toEqual({ ...ping.defaults.config, interval: ms(300) })
    expect(labAt(ping, '2')).toBe(labAt(ping, '2'))
    expect([labAt(ping, '3'), labAt(ping, '77'), labAt(ping, undefined)]).toEqual([ping, ping, ping])
  })

  it('is told to handlers and observers by its number', () => {
    for (const version of versionsOf(ping)) {
      const run = { ...freshRun<LabTypes>(ping, defaultSetup<LabTypes>(ping, 1)), labVersion: version }
      expect(new Timeline(ping, run).world.labVersion).toBe(Number(version))
    }
  })
})

describe('a scenario that names its rules', () => {
  it('follows them, and without any the newest', async () => {
    const old = await read({ rules: 2 })
    const now = await read({})
    if (!old.ok || !now.ok) throw new Error('refused')
    expect(old.value.scenario.run).toMatchObject({ labVersion: '2', setup: { config: { interval: ms(300) } } })
    expect(now.value.scenario.run).toMatchObject({
      labVersion: '3',
      setup: { network: { loss: newest.defaults.network.loss } },
    })
  })

  it('is refused if they are of the future', async () => {
    expect(await read({ rules: 9 })).toMatchObject({
      ok: false,
      error: 'rules: expected one of 1, 2, 3, or none for the newest, found 9',
    })
  })

  it('is what an old run is exported as', async () => {
    const old = labAt(ping, '2')
    const run = freshRun<LabTypes>(old, defaultSetup<LabTypes>(old, 5))
    const line = new Timeline(ping, run)
    line.seek(ms(700))
    line.act({ type: 'crash', process: 'a1', keepsWrites: true })
    line.seek(ms(1_500))
    const out = await writeScenario(ping, line.run(), { title: 'Old', about: '', until: ms(1_500), broken: [] })
    if (!out.ok) throw new Error(out.error)
    const file = JSON.parse(out.value) as Record<string, unknown>
    expect([file['rules'], file['setup']]).toEqual([2, undefined])
    const again = await read(file)
    if (!again.ok) throw new Error(again.error)
    expect((await runToEnd(again.value.lab, again.value.scenario)).result.fingerprint).toBe(line.fingerprint())
  })
})

it('a link leaves out the defaults that the run began with, and no others', () => {
  const old = labAt(ping, '2')
  const run = freshRun<LabTypes>(old, defaultSetup<LabTypes>(old, 5))
  const view = { panel: null, selected: null, speed: 1 }
  const shared = {
    run,
    plan: null,
    fired: [],
    moment: { at: 0, steps: 0 },
    view,
    fingerprint: null,
    futures: ONE_FUTURE,
  }
  expect(dataOf(ping, shared).setup).toEqual({ seed: 5, servers: 3, config: {}, network: {}, disk: {} })
})

describe('a scenario', () => {
  it('says how wrong clocks begin, ends a process alone, and sets a clock ahead', async () => {
    const found = await read({
      setup: { clocks: { offset: '80ms', driftPpm: 15 } },
      script: [
        { at: '500ms', do: [{ kill: 'a2' }, { clock: 'a1 +200ms' }, { clock: 'a3 -1.5s' }, { clock: 'a3 0ms' }] },
      ],
    })
    if (!found.ok) throw new Error(found.error)
    const { lab, scenario } = found.value
    expect(scenario.run.setup.clocks).toEqual({ offset: ms(80), driftPpm: 15 })
    const { stories } = await runToEnd(lab, scenario)
    expect(stories.map(({ text }) => text)).toEqual(
      expect.arrayContaining([
        'The scenario killed a2',
        'The scenario set the clock of a1 200 ms ahead',
        'The scenario set the clock of a3 1.5 s back',
        'The scenario set the clock of a3 right',
      ]),
    )
  })
})
