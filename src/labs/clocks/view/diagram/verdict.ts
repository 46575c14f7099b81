import type { EventView } from '../../view-model/view-types.ts'
import { idOf, orderBy } from '../order.ts'
import type { Subject } from '../subject.ts'

export interface Verdict {
  title: string

  why: string
  isBad?: boolean
}

/** What the shown clock says about two events, and whether that is true. */
export function verdictOf(first: EventView, second: EventView, { relations, lost, clock }: Subject): Verdict {
  // Both orders are those of the second event relative to the first.
  const truth = relations.get(idOf(second)) ?? 'neither'
  const said = orderBy(clock, second, first)
  const loser = said === 'after' ? first : second
  if (clock !== 'vector' && lost.has(idOf(loser)))
    return { title: `${loser.values.join()} is lost`, why: 'the higher number wins', isBad: true }
  if (said === 'neither' && clock !== 'vector') return { title: 'A tie', why: 'the numbers are equal' }
  if (said === 'neither' && truth === 'neither') return { title: 'Concurrent', why: 'each is ahead somewhere' }
  if (truth === 'neither') return { title: 'Looks ordered', why: 'but they are concurrent', isBad: true }
  if (said !== truth) return { title: 'Wrong order', why: 'the cause looks later', isBad: true }
  if (clock === 'vector') return { title: 'Ordered', why: 'one has seen the other' }
  return { title: 'Right order', why: 'the cause is lower' }
}
