import { describe, expect, it } from 'vitest'
import { labsOnDisk } from '../../../cli/loaders.ts'
import { pressablesOf } from '../../../features/controls/find-control.ts'
import { systemName } from '../../../features/survey/site-system.ts'
import { Player, sandboxesOf } from './player.testing.ts'

const labs = await Promise.all(Object.values(labsOnDisk()).map((load) => load()))
const experiments = labs.flatMap((lab) => [
  ...sandboxesOf(lab),
  ...(lab.topics ?? []).flatMap(({ sandbox, ...topic }) =>
    sandbox ? { id: `${lab.id} ${topic.id} without its sandbox`, lab, topic } : [],
  ),
])

const FAULTS = ['cut', 'network', 'link', 'message', 'slow', 'stall', 'clock', 'disk']

describe.each(experiments)('the experiment of $id', ({ lab, topic }) => {
  it('belongs to its topic', async () => {
    const { timeline } = await Player.open(lab, topic)
    expect(topic.includes(timeline.run().setup)).toBe(true)
  })

  it('tells no command, and has nothing to undo, before the user acts', async () => {
    const { timeline } = await Player.open(lab, topic)
    expect(timeline.chronicle.stories.filter(({ text }) => /^(You|The scenario) /.test(text))).toEqual([])
    expect(timeline.undo()).toBe(false)
  })

  it('begins with several things to try, which the engine accepts', async () => {
    const player = await Player.open(lab, topic)
    const { offers } = player.look()
    expect(offers.length).toBeGreaterThan(1)
    for (const { label, commands } of offers) {
      if (commands === undefined) continue
      expect(player.press({ commands }), label).toEqual([])
      player.timeline.undo()
    }
  })

  it('begins without a delay that counts as a fault', async () => {
    const { faults } = (await Player.open(lab, topic)).look().context
    expect(faults.filter(({ kind }) => kind === 'delay')).toEqual([])
  })

  // A table of cases can tell the facts of a fault without accounting for it.
  it.runIf(lab.situation && !['raft', 'gossip', 'ring'].includes(lab.id))(
    'accounts for the faults that its own controls make',
    async () => {
      const player = await Player.open(lab, topic)
      const { controls, offers, context } = player.look()
      expect(context.unaccounted).toEqual([])
      for (const { label, commands, disabled } of [...pressablesOf(controls), ...offers]) {
        if (commands === undefined || disabled || !commands.some(({ type }) => FAULTS.includes(type))) continue
        player.press({ commands })
        expect.soft(player.look().context.unaccounted, label).toEqual([])
        player.timeline.undo()
      }
    },
  )
})

it.each(labs.filter(({ aliases }) => 'leader' in aliases))(
  '$id has the sentences of toHaveLeader',
  ({ predicates }) => {
    expect(predicates.map(({ pattern }) => pattern)).toEqual(
      expect.arrayContaining(['there is a leader', 'SERVER is leader']),
    )
  },
)

it.each(experiments.filter(({ topic }) => topic.id === 'sites'))(
  '$id is a real system without changes',
  async ({ lab, topic }) => {
    const { systems = [] } = (await lab.sites?.survey()) ?? {}
    const { config } = (await Player.open(lab, topic)).timeline.run().setup
    expect(systemName(systems, config)).not.toContain('your changes')
  },
)
