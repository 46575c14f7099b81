import type { EventView } from '../../view-model/view-types.ts'
import { gapBetween, placeEvents, SLANT } from '../diagram/axis.ts'
import type { Placed, Sheet } from './pair-sheet.ts'
import { idOf } from '../../view-model/order.ts'
import type { Subject } from '../../view-model/subject.ts'

/** A step that is nearer to the houses than this has scrolled away. */
export const nearestOf = ({ look }: Sheet): number => look.nearest

/** The events without the later ones that would scroll a picked plan away. */
export function keepInSight(sheet: Sheet, events: readonly EventView[], subject: Subject, timeWidth: number) {
  const { first, second, picksWinner, isShaded } = subject
  if (first === undefined || !picksWinner || !isShaded) return events
  const places = placeEvents(events, timeWidth)
  const placeOf = (event: EventView) => places.get(idOf(event)) ?? 0
  const reach = (sheet.length - 25 - nearestOf(sheet)) / sheet.zooms[0] - SLANT
  const end = Math.min(placeOf(first), placeOf(second ?? first)) + reach
  return events.filter((event) => placeOf(event) <= end)
}

/** How far a reading stays behind its sending when the steps close up, before zooming. */
const LEAST_SLANT = 12

/**
 * When the paths are full, the steps close up. Then the oldest give way, except for the compared ones.
 * @param timeWidth The room for a time of day, before zooming, if the steps show one. Plans then keep their true order.
 */
export function closeUp(placed: Placed, { first, second }: Subject, timeWidth = 0): Placed {
  const { sheet, events, along } = placed
  if (events.every((event) => along(event) >= nearestOf(sheet))) return placed
  const end = Math.max(...events.map(along)) + 1
  for (let oldest = 0; ; oldest++) {
    const kept = events.filter((event, i) => i >= oldest || event === first || event === second)
    const places = packed(placed, kept, timeWidth)
    if (oldest === events.length - 1 || Math.max(...places.values()) <= end)
      return { ...placed, along: (event) => places.get(idOf(event)) ?? -1 }
  }
}

/** Moves each step forward until it is in sight, and after its causes. */
function packed({ sheet, along, zoom }: Placed, events: readonly EventView[], timeWidth: number): Map<string, number> {
  const places = new Map<string, number>()
  const after = (id: string, gap: number) => (places.get(id) ?? -Infinity) + gap * zoom
  for (const [i, event] of events.entries()) {
    const before = events.slice(0, i).findLast(({ friend }) => friend === event.friend)
    const place = Math.max(
      along(event),
      nearestOf(sheet) + sheet.radius,
      before ? after(idOf(before), Math.max(timeWidth, gapBetween(before, event))) : 0,
      ...(timeWidth > 0 && event.kind === 'decided' ? places.values() : []),
      event.kind === 'heard' && event.other ? after(idOf(event.other), LEAST_SLANT) : 0,
    )
    places.set(idOf(event), place)
  }
  return places
}

/** The steps in sight that led directly to this one. `isWhole` if its stamp follows from theirs alone. */
export function causesOf(event: EventView, { events, along }: Placed) {
  const shown = events.filter((one) => along(one) >= 0)
  const before = shown.findLast(({ friend, number }) => friend === event.friend && number < event.number)
  const sent = shown.find((one) => event.kind === 'heard' && event.other !== null && idOf(one) === idOf(event.other))
  const isWhole = event.number === (before?.number ?? 0) + 1 && (event.kind !== 'heard' || sent !== undefined)
  return { before, sent, isWhole }
}

type Span = readonly [from: number, to: number]

/** The middle of a note that is nearest to `wanted`, lies `within` and touches nothing `taken`. */
export function freeSpot(wanted: number, half: number, within: Span, taken: readonly Span[]): number | undefined {
  return [wanted, ...taken.flatMap(([from, to]) => [from - half - 1, to + half + 1])]
    .filter((x) => x - half >= within[0] && x + half <= within[1])
    .filter((x) => taken.every(([from, to]) => x + half < from || x - half > to))
    .toSorted((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted))[0]
}
