import type { EventView } from '../../view-model/view-types.ts'
import { idOf, orderBy } from '../../view-model/order.ts'
import type { Subject } from '../../view-model/subject.ts'

export interface Verdict {
  title: string

  why: string
  isBad?: boolean
}

/** Under last write wins, the outcome between two different plans. Otherwise null. */
export function winnerOf(a: EventView, b: EventView, { picksWinner, clock }: Subject) {
  const areRivals = a.kind === 'decided' && b.kind === 'decided' && a.key === b.key && a.values[0] !== b.values[0]
  const order = orderBy(clock, a, b)
  if (!picksWinner || !areRivals || order === 'neither') return null
  return order === 'after' ? { winner: a, loser: b } : { winner: b, loser: a }
}

/** What the shown clock says about two events, and whether that is true. */
export function verdictOf(first: EventView, second: EventView, subject: Subject): Verdict {
  const { relations, lost, clock } = subject
  // Both orders are those of the second event relative to the first.
  const truth = relations.get(idOf(second)) ?? 'neither'
  const said = orderBy(clock, second, first)
  const loser = said === 'after' ? first : second
  if (clock !== 'vector' && lost.has(idOf(loser)))
    return { title: `${loser.values.join()} is lost`, why: 'accepted, then lost', isBad: true }
  const winner = winnerOf(first, second, subject)?.winner
  if (winner !== undefined) return { title: `${winner.values.join()} wins`, why: 'it has the higher number' }
  if (said === 'neither' && clock !== 'vector') return { title: 'A tie', why: 'the numbers are equal' }
  if (said === 'neither' && truth === 'neither') return { title: 'Concurrent', why: 'each is ahead somewhere' }
  const isTimed = subject.hasCommitWait && clock === 'wall' && first.kind === 'decided' && second.kind === 'decided'
  if (isTimed && said === (second.trueAt > first.trueAt ? 'after' : 'before'))
    return { title: 'Right order', why: 'the earlier is lower' }
  if (truth === 'neither') return { title: 'Looks ordered', why: 'but they are concurrent', isBad: true }
  if (said !== truth) return { title: 'Wrong order', why: 'the cause looks later', isBad: true }
  if (clock === 'vector') return { title: 'Ordered', why: 'one has seen the other' }
  return { title: 'Right order', why: 'the cause is lower' }
}
