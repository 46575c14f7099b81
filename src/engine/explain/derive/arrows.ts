import { groupsOf } from '../../../base/collections.ts'
import { who } from '../../../base/names.ts'
import type { AnyFact } from '../../../features/cause/reasons.ts'
import { names, verb } from '../../../features/narration/list-of.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import type { DraftArrow } from '../diagram/draft-parts.ts'
import type { Claims } from './claims.ts'
import { commandAgainst, faultStep } from './faults.ts'
import type { AnyTrip } from './interval.ts'
import { draw, type Found, type Missed, type Task } from './task.ts'

/** A message as an arrow. If it is drawn for a fact, it has that fact's words. */
export function arrowOf({ reasons, record }: Claims, trip: AnyTrip, fact?: AnyFact): DraftArrow {
  const own = reasons.arrow?.(trip.message) ?? { label: record.timeline.lab.label(trip.message) }
  const look = fact ? { label: fact.label ?? fact.name, hue: fact.hue ?? own.hue } : own
  return { trip, repeats: [], label: look.label, hue: look.hue ?? null }
}

/** Messages with the same ends and the same fate become one arrow with a count. */
export function arrowsOf(claims: Claims, trips: readonly AnyTrip[], fact?: AnyFact): DraftArrow[] {
  const groups = groupsOf(trips, ({ from, to, fate, message }) => `${from} ${to} ${fate} ${message.type}`)
  return groups.map(([first, ...repeats]) => ({ ...arrowOf(claims, first, fact), repeats }))
}

export const isLost = ({ fate }: AnyTrip): boolean => fate !== 'arrived' && fate !== 'flying'

const distinct = <Item>(items: readonly Item[]): Item[] => [...new Set(items)]

const receiversOf = (trips: readonly AnyTrip[]): ProcessId[] =>
  distinct(trips.map(({ to }) => to)).toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1))

/** What became of messages with the same fate, as a clause. */
function fateText({ record }: Claims, trips: readonly AnyTrip[], seq: number, isAll: boolean): string {
  const receivers = receiversOf(trips)
  const isOne = trips.every(({ from, to }) => from === trips[0]?.from && to === trips[0].to)
  const fate = trips[0]?.fate
  if (fate === 'down') return isAll && receivers[1] ? 'they are down' : `${verb(receivers, 'is', 'are')} down`
  if (fate === 'cut') return isOne ? 'the link is cut' : 'the links are cut'
  if (fate === 'loss') return `the network loses ${trips.length > 1 ? 'them' : 'it'}`
  if (fate === 'dropped') return 'it is dropped'
  const world = record.worldAfter({ seq })
  const asleep = receivers.filter((id) => world.status(id) === 'paused' || world.status(id) === 'stalled')
  if (asleep[0]) return `${verb(asleep, 'is', 'are')} ${world.status(asleep[0])}`
  const isHeld = ({ sent }: AnyTrip) => world.flights().some(({ id, held }) => held && 'id' in sent && id === sent.id)
  if (trips.some(isHeld)) return 'it is held back'
  return fate === 'arrived' ? 'it arrives too late' : 'it is still on its way'
}

/** `n1 sends entry 3 to n5, but n5 is down.` */
export function missedText(claims: Claims, { trips, what, seq }: Missed): string {
  const groups = groupsOf(trips, ({ fate }) => fate)
  const fates = groups.map((same) => fateText(claims, same, seq, groups.length === 1))
  return `${who(trips[0].from)} sends ${what} to ${names(receiversOf(trips))}, but ${distinct(fates).join(' and ')}.`
}

/** The rule for something missing: the messages that would have brought it, and the fault that stopped them. */
export function* explainMissed(claims: Claims, { trips, seq, fact }: Task & { type: 'missed' }): Generator<Found> {
  const [told] = groupsOf(trips, ({ from, message }) => `${from} ${message.type}`)
  if (told === undefined) return
  const [first] = told
  const arrows = arrowsOf(claims, trips, fact)
  const what = fact?.name ?? `“${arrowOf(claims, first).label.replaceAll(/[“”]/g, '')}”`
  const commands = arrows.map(({ trip }) => commandAgainst(claims.record, trip, seq))
  // It is told at the sender, unless the fault came only after it was sent.
  const isOvertaken = (commands[0]?.seq ?? 0) > first.sent.seq
  const loss = isOvertaken && isLost(first) && first.end !== null && first.end.seq <= seq ? first.end : null
  const on = loss !== null && receiversOf(told).length === 1 ? first.to : first.from
  const step = { kind: 'cause', event: loss ?? first.sent, on, label: '', tell: '' } as const
  yield draw(0, { arrows: arrows.slice(0, 1), steps: [{ ...step, missed: { trips: told, what, fact, seq } }] })
  for (const arrow of arrows.slice(1)) yield draw(told.includes(arrow.trip) ? 0.2 : 3, { arrows: [arrow] })
  yield* faultStep(0.1, commands, { near: claims.isClient(first.to) ? first.from : first.to })
}
