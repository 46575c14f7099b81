import type { EventView } from '../../view-model/view-types.ts'
import { idOf, orderBy } from '../../view-model/order.ts'
import { latestPair, type Subject } from '../../view-model/subject.ts'

export type Fate = 'Wins' | 'Kept' | 'Replaced' | 'Would lose' | 'Lost'

/** The plans that the signs and the table judge: the compared ones, or the latest while other steps are picked. */
export function contestIn(subject: Subject, events: readonly EventView[]): Subject {
  if (subject.first?.kind === 'decided' && subject.second?.kind === 'decided') return subject
  const [first, second] = latestPair(events)
  return { ...subject, first, second }
}

/** What the shown clock makes of one of two compared plans. Null for any other event. */
export function fateOf(event: EventView, { first, second, clock, lost }: Subject): Fate | null {
  const other = event === first ? second : event === second ? first : undefined
  if (event.kind !== 'decided' || other?.kind !== 'decided' || other.key !== event.key) return null
  if (other.values[0] === event.values[0]) return null
  const order = orderBy(clock, event, other)
  if (order !== 'before') return order === 'after' ? 'Wins' : 'Kept'
  if (orderBy('vector', event, other) === 'before') return 'Replaced'
  return lost.has(idOf(event)) ? 'Lost' : 'Would lose'
}

/** Whether a later plan has seen this one. Under last write wins, that does not decide it. */
export const isReplaced = (event: EventView, events: readonly EventView[], { picksWinner }: Subject): boolean =>
  !picksWinner &&
  events.some((one) => one.kind === 'decided' && one.key === event.key && orderBy('vector', event, one) === 'before')

/** The plans that a friend holds after its latest step. */
export const heldBy = (friend: string, key: string | undefined, events: readonly EventView[]): readonly string[] =>
  events.findLast((one) => one.friend === friend && one.key === key)?.holds ?? []

/** Whether its author has neither dropped this plan nor made another. */
export const isStillHeld = ({ friend, key, number, values }: EventView, events: readonly EventView[]): boolean =>
  events
    .filter((one) => one.friend === friend && one.key === key && one.number > number)
    .every(({ kind, holds }) => kind !== 'decided' && holds.includes(values.join()))
