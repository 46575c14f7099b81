import { describe, expect, it } from 'vitest'
import { ms } from '../../../base/units.ts'
import type { Timeline } from '../../../engine/timeline/timeline.ts'
import type { Handle } from '../../../features/move/handle.ts'
import { clauseOf, positionsOf } from '../../../features/move/strip.ts'
import { arrivalOf, choose, handleOf, invoke, play, type Step } from './moves.testing.ts'

/** The strip of a diagram that begins and ends so many milliseconds from the handle. */
async function stripOf(timeline: Timeline, { movable, at }: Handle, before: number, after: number) {
  const { strip } = await choose(timeline, movable, Math.max(0, at - ms(before)), at + ms(after))
  return { strip, clauses: strip.stretches.map((stretch) => clauseOf(strip, stretch)) }
}

const linksOf = (id: string, others: readonly string[]) =>
  others.flatMap((other) => [
    { from: id, to: other },
    { from: other, to: id },
  ])

describe('the windows that a drag finds', () => {
  it('shows where a write is lost, saved unknown to Ada, and confirmed', async () => {
    const { timeline } = await play('raft', 'consensus', [
      { type: 'configure', config: { clientRetry: ms(10_000) } },
      100,
      invoke('c1', { command: { type: 'put', key: 'x', value: '5' }, via: 'n1' }),
      300,
      { type: 'crash', process: 'n1' },
      1000,
    ])
    const { clauses } = await stripOf(timeline, handleOf(timeline, 'Crash of n1'), 400, 100)
    expect(clauses).toEqual([
      'Ada’s write “x = 5” is not saved',
      'Ada’s write “x = 5” is saved, but Ada is not told',
      'Ada’s write “x = 5” is saved',
    ])
  })

  it('moves the network’s copy of a message by itself', async () => {
    const { timeline } = await play('raft', 'consensus', [{ type: 'network', settings: { duplication: 1 } }, 330])
    const copy = arrivalOf(timeline, 'AppendEntries', null, 'n2')
    expect(copy.key).toMatch(/\+1$/)
    const { strip } = await stripOf(timeline, copy, 0, 100)
    expect(positionsOf(strip).at(-1)).toBeGreaterThan(copy.at)
  })

  it('shows the last heal that lets the old leader keep its place', async () => {
    const links = linksOf('n1', ['n2', 'n3', 'n4', 'n5'])
    const { timeline } = await play('raft', 'consensus', [{ type: 'cut', links }, 600, { type: 'mend', links }, 500])
    const heal = handleOf(timeline, 'Heal of n1')
    const { strip, clauses } = await stripOf(timeline, heal, 800, 200)
    expect(clauses).toEqual(['n1 stays leader', 'n5 wins a new election'])
    expect(positionsOf(strip)[0]).toBeGreaterThan(heal.at - ms(600))
  })

  it('shows where a paused server goes unnoticed, is suspected, and is declared dead', async () => {
    const pause: Step[] = [{ type: 'pause', process: 'g3' }, 4000, { type: 'resume', process: 'g3' }, 2000]
    const { timeline } = await play('gossip', 'detection', pause)
    const { clauses } = await stripOf(timeline, handleOf(timeline, 'End of the pause of g3'), 4000, 12_000)
    expect(clauses).toEqual([
      'no live server is suspected or taken for dead',
      '1 live server was wrongly suspected of having crashed',
      '1 live server was wrongly declared dead',
    ])
  })

  it('shows the window in which a read of the ring is stale', async () => {
    const { timeline } = await play('ring', 'copies', [
      { type: 'configure', config: { r: 1, w: 1 } },
      { type: 'link', link: { from: 'n1', to: 'n3' }, settings: { latency: { type: 'constant', value: ms(100) } } },
      invoke('c1', { type: 'put', key: 'alice', value: 'Paris', via: 'n1' }),
      300,
      invoke('c2', { type: 'get', key: 'alice', via: 'n3' }),
      300,
    ])
    const { clauses } = await stripOf(timeline, handleOf(timeline, 'Ben’s request'), 350, 50)
    expect(clauses).toEqual([
      'Ben reads alice = Rome',
      'Ben reads the old value alice = Rome',
      'Ben reads alice = Paris',
    ])
  })

  it('shows where an Accept is accepted, and where refused', async () => {
    const { timeline } = await play('paxos', 'value', [
      { type: 'network', settings: { fifo: false } },
      invoke('c1', { type: 'propose', value: 'pink', via: 'n1' }),
      120,
      invoke('c3', { type: 'propose', value: 'purple', via: 'n3' }),
      500,
    ])
    const { clauses } = await stripOf(timeline, arrivalOf(timeline, 'Accept', 'n1', 'n2'), 100, 300)
    expect(clauses.slice(-2)).toEqual(['n2 votes for pink in ballot 1', 'n2 sends Reject to n1'])
  })

  it('shows the window in which the participants of two-phase commit block', async () => {
    const order: Step[] = [
      100,
      invoke('c1', { type: 'order', drink: 'latte' }),
      1000,
      { type: 'crash', process: 'desk' },
      500,
    ]
    const { timeline } = await play('transactions', 'two-phase', order)
    const { clauses } = await stripOf(timeline, handleOf(timeline, 'Crash of'), 1050, 100)
    expect(clauses).toEqual([
      'Ada’s order of a latte is still waiting',
      'Ada’s order is blocked, because a service cannot find out whether to commit it',
      'no order is blocked',
    ])
  })
})
