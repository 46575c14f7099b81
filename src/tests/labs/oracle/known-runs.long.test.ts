import { describe, expect, it } from 'vitest'
import { pairsAcross } from '../../../base/sides.ts'
import { SECOND } from '../../../base/units.ts'
import { noTotals } from '../../../check/ledger/totals.ts'
import type { ButtonControl } from '../../../features/controls/control.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { loadOutcomeParts, outcomeOf } from '../../../engine/outcome/outcome.ts'
import { otherAnswers } from '../../../engine/outcome/other-answers.ts'
import type { Timeline } from '../../../engine/timeline/timeline.ts'
import { type Command, labs } from '../../../index.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import type { RaftView } from '../../../labs/raft/view-model/view-types.ts'
import { Player } from '../free-play/player.testing.ts'
import { played } from '../what-if/twins.testing.ts'

const raft = (await labs.raft()) as AnyLab
const ring = (await labs.ring()) as AnyLab

type Move = Command<LabTypes> | number

async function resultOf({ timeline }: Player, id: string) {
  return outcomeOf(timeline, await loadOutcomeParts(timeline.lab)).find((one) => one.id === id)
}

const each = (type: 'crash' | 'wipe' | 'restart', ids: string): Move[] =>
  ids.split(' ').map((process) => ({ type, process }))
const ask = (client: string, operation: object): Move => ({ type: 'invoke', client, operation })
const put = (key: string, value: string, more = {}) => ({ type: 'put', key, value, ...more })

function play(player: Player, moves: readonly Move[]): Player {
  for (const move of moves)
    if (typeof move === 'number') player.wait(move * 1_000)
    else player.timeline.act(move)
  return player
}

const cut = (a: string, b: string): Move => ({ type: 'cut', links: pairsAcross([a.split(' '), b.split(' ')]) })
const heal = ({ timeline }: Player): Move => ({ type: 'mend', links: timeline.world.cuts() })

describe('Raft', () => {
  const ALL = 'n1 n2 n3 n4 n5'
  const wipeAll = [...each('crash', ALL), ...each('wipe', ALL), ...each('restart', ALL), 2_000]

  it('loses the write with every seed if all disks are wiped', async () => {
    for (let seed = 1; seed <= 30; seed++) {
      const player = await Player.open(raft, raft.topics?.[0] ?? expect.fail('no topic'), { seed })
      play(player, [1_000, ask('c1', { command: put('x', '1') }), 1_000, ...wipeAll])
      expect(await resultOf(player, 'lost writes'), `seed ${seed}`).toMatchObject({
        grade: 'broken',
        says: '1 acknowledged write is lost (x = 1)',
      })
    }
  })

  it('does not call the only leader old after all disks were wiped', async () => {
    for (let seed = 1; seed <= 10; seed++) {
      const player = await Player.open(raft, raft.topics?.[0] ?? expect.fail('no topic'), { seed })
      const view = () => player.look().view as RaftView
      for (let term = 1; term < 4; term++) {
        play(player, [2_000])
        const leader = view().leader ?? expect.fail('no leader')
        play(player, [...each('crash', leader), 1_000, ...each('restart', leader)])
      }
      play(player, wipeAll)
      const leaders = view().servers.filter(({ role }) => role === 'leader')
      expect(leaders, `seed ${seed}`).toMatchObject([{ stale: false }])
    }
  })

  it('does not count a write that a later one had replaced', async () => {
    const writes = ['1', '2'].flatMap((value) => [ask('c1', { command: put('x', value) }), 1_000])
    const player = await played(raft, 'consensus', [1_000, ...writes, ...wipeAll])
    expect((await resultOf(player, 'lost writes'))?.says).toBe('1 acknowledged write is lost (x = 2)')
  })

  it('has the loss only after the wipe, also when rewound or forked', async () => {
    const player = await played(raft, 'consensus', [1_000, ask('c1', { command: put('x', '1') }), 1_000])
    const { timeline } = player
    const before = timeline.moment.at
    play(player, [1, ...wipeAll, 20_000])
    const end = timeline.moment.at
    const counts = [before, end, before].map((at) => (timeline.seek(at), timeline.ledger.lostCount))
    expect(counts).toEqual([0, 1, 0])
    play(player, [...each('crash', 'n5'), 30_000])
    expect((await resultOf(player, 'lost writes'))?.state).toBe('none')
    expect(timeline.chronicle.history.records.flatMap(({ findings = [] }) => findings)).toEqual([])
  })
})

describe('the ring', () => {
  const copies = () => Player.open(ring, ring.topics?.[1] ?? expect.fail('no topic'))

  it('counts 150 lost writes', async () => {
    const player = await copies()
    const before = new Set(player.timeline.chronicle.history.records.map(({ what }) => (what as { key: string }).key))
    const writes = Array.from({ length: 150 }, (_, i) => [ask('c1', put(`k${i}`, '1')), 100]).flat()
    play(player, [...writes, ...each('crash', 'n1 n2 n3'), ...each('wipe', 'n1 n2 n3'), 1_000])
    expect((await resultOf(player, 'lost writes'))?.amount?.value).toBe(150 + before.size)
  })

  it('loses nothing if a newcomer takes a later write behind a cut', async () => {
    const player = await played(ring, 'hashing', [
      100,
      cut('n1 n2', 'n3 n4 c1 c2 c3'),
      { type: 'join', process: { id: 'n5', role: 'server' }, cutLike: 'n4' },
      1_000,
      ask('c1', put('mango', '2kg', { via: 'n4' })),
      1_000,
    ])
    play(player, [heal(player), 3_000])
    expect(player.timeline.chronicle.stories.some(({ text }) => /mango = 1kg.*lost|lost.*mango = 1kg/.test(text))).toBe(
      false,
    )
    expect((await resultOf(player, 'lost writes'))?.state).toBe('none')
  })

  it('loses neither of two writes that overlap at different coordinators', async () => {
    const player = play(await copies(), [
      ask('c1', put('x', 'A', { via: 'n1' })),
      1,
      ask('c2', put('x', 'B', { via: 'n2' })),
      2_000,
    ])
    expect(player.timeline.ledger.ownRequests().map(({ outcome }) => outcome)).toMatchObject([
      { type: 'written' },
      { type: 'written' },
    ])
    expect((await resultOf(player, 'lost writes'))?.state).toBe('none')
    expect(player.look().headline.text).not.toMatch(/lost/)
  })

  it('loses the fruit of a server that is removed with the only copies', async () => {
    const remove: Move = { type: 'act', process: 'n1', action: { type: 'remove', server: 'n2' } as never }
    const player = await played(ring, 'hashing', [100, ...each('crash', 'n2'), 500, remove, 1_000])
    expect((await resultOf(player, 'lost writes'))?.says).toBe('3 acknowledged writes are lost')
  })

  it('keeps the bad news of a write that a lower N had stranded for a while', async () => {
    const player = play(
      await copies(),
      ['x', 'y', 'z'].flatMap((key) => [ask('c1', put(key, '1')), 500]),
    )
    play(player, [...each('crash', 'n1'), ...each('wipe', 'n1'), { type: 'configure', config: { n: 1, r: 1, w: 1 } }])
    expect((await resultOf(player, 'lost writes'))?.state).toBe('lost')
    play(player, [{ type: 'configure', config: { n: 3 } }, 1_000])
    expect((await resultOf(player, 'lost writes'))?.state).toBe('none')
    expect(await resultOf(player, 'returned writes')).toMatchObject({ grade: 'allowed', isPast: true })
  })

  it('counts a write that a read repair overrules', async () => {
    const player = play(await copies(), [
      { type: 'configure', config: { w: 1, r: 3, antiEntropyInterval: 0, handoffInterval: 10 * SECOND } },
      cut('n1 c1', 'n2 n3 c2 c3'),
      ask('c1', put('x', 'A', { via: 'n1' })),
      1_000,
      ask('c2', put('x', 'B', { via: 'n2' })),
      1_000,
    ])
    play(player, [heal(player), ask('c2', { type: 'get', key: 'x', via: 'n2' }), 30_000])
    expect((await resultOf(player, 'lost writes'))?.says).toBe('1 acknowledged write is lost (x = A)')
  })

  it('calls a read stale that returns an unconfirmed write after a later, confirmed one', async () => {
    const player = play(await copies(), [
      { type: 'configure', config: { w: 2, r: 1, antiEntropyInterval: 0 } },
      ...each('crash', 'n2 n3'),
      ask('c1', put('city', 'Paris', { via: 'n1' })),
      1_000,
      cut('n1 c2', 'n2 n3 c1 c3'),
      ...each('restart', 'n2 n3'),
      500,
      ask('c1', put('city', 'Oslo', { via: 'n2' })),
      1_000,
      ask('c2', { type: 'get', key: 'city', via: 'n1' }),
      1_000,
    ])
    expect(player.look().context.answers.at(-1)).toMatchObject({ verdict: 'stale', title: 'Old value: Paris' })
  })
})

it.each([
  ['Raft', raft, 'consensus', 'other failures', cut('n1 n2 c1 c2', 'n3 n4 n5 c3 c4 c5')],
  ['the ring', ring, 'copies', 'other answers', cut('n1 c1', 'n2 n3 c2 c3')],
] as const)('%s keeps the bad news of a workload, however long it goes on', async (_, lab, topic, id, split) => {
  const workload = { ...lab.defaults.workload, rate: 20 }
  const quorums: Move[] = lab === ring ? [{ type: 'configure', config: { w: 1, r: 1 } }] : []
  const player = await played(lab, topic, [...quorums, { type: 'workload', workload }, 1_000, split, 10_000])
  play(player, [heal(player), 10_000])
  const count = async () => Number(/\d+/.exec((await resultOf(player, id))?.says ?? '')?.[0])
  const early = await count()
  expect(early).toBeGreaterThan(0)
  player.wait(150 * SECOND)
  expect(player.timeline.ledger.answered).toBeGreaterThan(3_000)
  expect(await count()).toBeGreaterThanOrEqual(early)
  expect((await resultOf(player, id))?.grade).toBe('allowed')
})

it('broadcast keeps an early delivery in the outcome after further messages', async () => {
  const lab = (await labs.broadcast()) as AnyLab
  const player = await played(lab, 'order', [])
  const press = (label: string) => {
    player.press(player.look().controls.find((one) => one.label === label) as ButtonControl)
    player.wait(20 * SECOND * player.speed)
  }
  press('Ask and answer')
  expect((await resultOf(player, 'order'))?.grade).toBe('allowed')
  for (let i = 0; i < 4; i++) press('Write')
  expect((await resultOf(player, 'order'))?.grade).toBe('allowed')
})

it('a topic that does not look for lost writes says so, and not that there are none', async () => {
  const player = await played((await labs.workbench()) as AnyLab, 'programs', [1_000])
  expect(await resultOf(player, 'lost writes')).toMatchObject({ state: 'not checked', grade: 'not checked' })
})

it('a topic that does not judge its answers does not say that none was wrong', async () => {
  const lab = (await labs.workbench()) as AnyLab
  const workload = { ...lab.defaults.workload, rate: 10 }
  const player = await played(lab, 'programs', [{ type: 'workload', workload }, 2_000])
  expect((await resultOf(player, 'other failures'))?.says).toContain('automatic request')
  expect(await resultOf(player, 'other answers')).toBeUndefined()
})

it('a request fails when its client crashes, and is not still waiting', async () => {
  const player = await played(raft, 'consensus', [2_000, ask('c1', { type: 'request', command: put('x', '1') })])
  const parts = await loadOutcomeParts(raft)
  const answer = () => outcomeOf(player.timeline, parts).find(({ request }) => request !== undefined)
  expect(answer()?.says).toBe('Ada’s write “x = 1” is still waiting')
  play(player, [...each('crash', 'c1'), 500, ...each('restart', 'c1'), 5_000])
  expect(answer()).toMatchObject({ says: 'Ada’s write “x = 1” is not confirmed', kind: 'failed', grade: 'allowed' })
})

it.each([
  ['Raft', raft, 'consensus'],
  ['the ring', ring, 'copies'],
] as const)('%s counts the automatic requests whose client crashes as failed', async (_, lab, topic) => {
  const workload = { ...lab.defaults.workload, rate: 5 }
  const player = await played(lab, topic, [2_000, { type: 'workload', workload }, 1_000])
  const { ledger, chronicle } = player.timeline
  const open = () => chronicle.history.records.find(({ id }) => ledger.isOpen(id))
  for (let crashes = 0; crashes < 5; crashes++) {
    for (let waited = 0; waited < 10_000 && open() === undefined; waited++) play(player, [1])
    const { client } = open() ?? expect.fail('no request is open')
    play(player, [...each('crash', client), 200, ...each('restart', client), 500])
  }
  play(player, [{ type: 'workload', workload: null }, 5_000])
  const { records } = chronicle.history
  const unanswered = records.filter((record) => record.return === null).length
  expect(unanswered).toBeGreaterThanOrEqual(5)
  expect(await resultOf(player, 'other failures')).toMatchObject({
    grade: 'allowed',
    says: `${unanswered} of ${records.length} automatic requests failed or timed out`,
  })
})

it('the outcome counts a workload’s unacknowledged losses beside its wrong answers', async () => {
  const lab = (await labs.kafka()) as AnyLab
  const tally = (count: number) => ({ count, isBroken: false, first: { operation: 'c1#1', at: 0 } })
  const others = { ...noTotals(), ended: 9, hasWorkload: true, wrong: tally(2), dropped: tally(3) }
  const [result] = otherAnswers({ lab, ledger: { others } } as unknown as Timeline)
  expect(result?.says).toBe('2 automatic requests got a wrong answer, and 3 writes were sent and then lost')
})
