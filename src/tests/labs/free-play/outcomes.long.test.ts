import { expect, test } from 'vitest'
import { must } from '../../../base/assert.ts'
import { SECOND } from '../../../base/units.ts'
import { pressablesOf } from '../../../features/controls/find-control.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { lookForOutcomes } from '../../../engine/pace/outcomes.ts'
import { lab as gossip } from '../../../labs/gossip/lab.ts'
import { lab as raft } from '../../../labs/raft/lab.ts'
import { lab as ring } from '../../../labs/ring/lab.ts'
import { exportedTest, replayOf } from './hand-played.testing.ts'
import { Player } from './player.testing.ts'

const open = (lab: AnyLab) => Player.open(lab, must(lab.topics?.[0], 'a topic'))
const write = (player: Player) =>
  player.press(
    must(
      pressablesOf(player.look().controls).find(({ id }) => id === 'write'),
      'a button',
    ),
  )

async function outcomesOf(player: Player, removed: number[] = []) {
  const search = await lookForOutcomes(player.timeline, replayOf(player, removed))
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

test('a step tells the property that it broke, although its write is committed', async () => {
  const player = await open(raft)
  const all = (type: 'crash' | 'wipe' | 'restart', ...ids: string[]) =>
    player.press({ commands: ids.map((process) => ({ type, process })) })
  player.wait(SECOND)
  write(player)
  player.wait(SECOND)
  all('crash', 'n1', 'n2')
  for (const type of ['crash', 'wipe', 'restart'] as const) all(type, 'n3', 'n4', 'n5')
  player.wait(2 * SECOND)
  const operation = { command: { type: 'put', key: 'y', value: '1' }, via: 'n3' }
  player.press({ commands: [{ type: 'invoke', client: 'c3', operation }] })
  player.wait(2 * SECOND)
  const { headline, situation } = player.look()
  expect(situation.text).toContain('Cleo’s y = 1 is committed.')
  expect(headline.text).toMatch(/^A property is broken/)
  expect((await outcomesOf(player)).at(-1)?.headline).toBe(headline.text)
})

test('a write that loses to an earlier one stays lost, until the next action', async () => {
  const player = await Player.open(ring as AnyLab, must(ring.topics?.[1], 'the topic with three copies'))
  player.press({ commands: [{ type: 'clock', process: 'n3', offset: -5 * SECOND }] })
  for (const [client, via, value] of [
    ['c1', 'n1', '2kg'],
    ['c2', 'n3', '3kg'],
  ] as const) {
    player.wait(SECOND)
    player.press({ commands: [{ type: 'invoke', client, operation: { type: 'put', key: 'mango', value, via } }] })
  }
  player.wait(30 * SECOND)
  const { wrong, text } = player.look().headline
  expect(wrong).toMatchObject({ verdict: 'lost', client: 'c2' })
  expect((await outcomesOf(player)).at(-1)?.headline).toBe(text)
  player.press({ commands: [{ type: 'crash', process: 'n1' }] })
  expect(player.look().headline.wrong).toBeUndefined()
})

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

test('without a crash, its restart is refused, and the run on screen stays', async () => {
  const player = await open(raft)
  for (const type of ['crash', 'restart'] as const) {
    player.wait(SECOND)
    player.press({ commands: [{ type, process: 'n2' }] })
  }
  const fingerprint = player.timeline.fingerprint()
  const [, crash, restart] = (await outcomesOf(player)).map(({ action }) => action)
  const { at } = player.timeline.moment
  expect(restart).toEqual({ id: at, at, text: 'restarted n2' })
  const left = (await outcomesOf(player, [crash?.at ?? 0])).map(({ action }) => action)
  expect(left).toEqual([undefined, { ...restart, refusal: expect.stringContaining('n2') }])
  expect(player.timeline.fingerprint()).toBe(fingerprint)
})

test('quick changes of one setting are one action, and a later one is another', async () => {
  const player = await open(ring as AnyLab)
  for (const [seconds, n] of [
    [9, 4],
    [1, 5],
    [9, 4],
  ] as const) {
    player.wait(seconds * SECOND * player.speed)
    player.press({ commands: [{ type: 'configure', config: { n } }] })
  }
  const texts = (await outcomesOf(player)).flatMap(({ action }) => action?.text ?? [])
  expect(texts).toEqual([expect.stringContaining('to 5'), expect.stringContaining('to 4')])
})

test('an election ends on a picture without messages', async () => {
  const player = await open(raft)
  player.wait(SECOND)
  player.press({ commands: [{ type: 'crash', process: 'n1' }] })
  player.timeline.seek((await outcomesOf(player))[1]?.at ?? 0)
  expect([...player.timeline.world.flights()]).toEqual([])
})

test('a test waits for an answer only if the user did, and leaves out their pauses', async () => {
  const player = await open(raft)
  player.wait(SECOND)
  write(player)
  player.wait(9 * SECOND)
  write(player)
  player.wait(1_000)
  player.press({ commands: [{ type: 'crash', process: 'n2' }] })
  const source = await exportedTest(player, 'Two writes')
  expect(source).toMatch(/lab\.write\('x = 1'.*'ok'.*dispatch\(\{ write: 'x = 2'.*lab\.crash\('n2'\).*c1#2 succeeded/s)
  expect(source).not.toContain('seek')
})
