import { expect, test } from 'vitest'
import { must } from '../../../base/assert.ts'
import { SECOND } from '../../../base/units.ts'
import { pressablesOf } from '../../../contract/controls/find-control.ts'
import type { AnyLab } from '../../../contract/definition/definition.ts'
import { lookForOutcomes } from '../../../engine/pace/outcomes.ts'
import { lab as gossip } from '../../../labs/gossip/lab.ts'
import { lab as raft } from '../../../labs/raft/lab.ts'
import { lab as ring } from '../../../labs/ring/lab.ts'
import { Player } from './player.testing.ts'

const open = (lab: AnyLab) => Player.open(lab, must(lab.topics?.[0], 'a topic'))
const write = (player: Player) =>
  player.press(
    must(
      pressablesOf(player.look().controls).find(({ id }) => id === 'write'),
      'a button',
    ),
  )

async function outcomesOf({ timeline, speed }: Player) {
  const search = await lookForOutcomes(timeline, { inputs: {}, removed: [], speed, seen: timeline.moment.at })
  return search(Infinity)?.outcomes ?? []
}

test.each([raft, gossip, ring] as AnyLab[])(
  'in $id, a write ends where its steps do, however long the user watched',
  async (lab) => {
    const player = await open(lab)
    player.wait(SECOND)
    expect(await outcomesOf(player)).toEqual([])
    const acted = player.timeline.moment.at
    write(player)
    const outcomes = await outcomesOf(player)
    player.wait(60 * SECOND * player.speed)
    expect(await outcomesOf(player)).toEqual(outcomes)
    expect(outcomes).toHaveLength(2)
    expect(outcomes[0]?.at).toBe(acted)
    player.timeline.seek(outcomes[1]?.at ?? 0)
    const { text, phases = [] } = player.look().situation
    expect(text).toBe(outcomes[1]?.headline)
    expect(new Set(phases.map(({ state }) => state))).toEqual(new Set(['done']))
  },
)

test('an action that the next one interrupts plays up to that one', async () => {
  const player = await open(raft)
  player.wait(SECOND)
  write(player)
  player.wait(1_000)
  player.press({ commands: [{ type: 'crash', process: 'n2' }] })
  expect((await outcomesOf(player))[1]?.at).toBe(player.timeline.moment.at - 1)
})

test('a cut plays on until the reply that was under way has arrived, but not through endless elections', async () => {
  const player = await open(raft)
  player.wait(SECOND)
  player.press({ commands: [{ type: 'crash', process: 'n2' }] })
  write(player)
  player.wait(80_000)
  const links = ['n1', 'n2', 'n3'].flatMap((a) =>
    ['n4', 'n5'].flatMap((b) => [
      { from: a, to: b },
      { from: b, to: a },
    ]),
  )
  player.press({ commands: [{ type: 'cut', links }] })
  expect(player.look().context.request?.verdict).toBe('waiting')
  player.wait(SECOND)
  player.timeline.seek((await outcomesOf(player))[2]?.at ?? 0)
  const { request, events } = player.look().context
  expect(request?.verdict).toBe('ok')
  expect(events.at(-1)?.text).toContain('has applied entry 2')
})

test('a join that is saved at once plays on until the old owner has given up its keys', async () => {
  const topic = must(ring.topics?.[0], 'a topic')
  const player = await Player.open(ring as AnyLab, { ...topic, sandbox: must(topic.namedSandbox, 'a sandbox') })
  player.wait(SECOND)
  player.press({ commands: [{ type: 'join', process: { id: 'n5', role: 'server' } }] })
  player.timeline.seek((await outcomesOf(player))[1]?.at ?? 0)
  expect(player.look().context.events.at(-1)?.text).toContain('n2 drops apples and mango')
})
