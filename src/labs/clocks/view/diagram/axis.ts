import { type Micros, MS } from '../../../../kit/index.ts'
import { clamp } from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { idOf } from '../../view-model/order.ts'

/** Distances along a lane, before zooming. */
const START = 52
const BETWEEN_DOTS = 40
const BESIDE_DECISION = 58
const BETWEEN_DECISIONS = 116
export const SLANT = 66
const GROWTH_TAKES: Micros = 25 * MS

/** The least distance between two events of one lane. */
export const gapBetween = (...pair: [EventView, EventView]): number =>
  [BETWEEN_DOTS, BESIDE_DECISION][pair.filter(({ kind }) => kind === 'decided').length] ?? BETWEEN_DECISIONS

/** Places each event one gap after its causes, and each decision after everything that came before it. No gap in a lane is below `least`. */
export function placeEvents(events: readonly EventView[], least = 0): ReadonlyMap<string, number> {
  const places = new Map<string, number>()
  const lasts = new Map<string, { at: number; event: EventView }>()
  let furthest = Number.NEGATIVE_INFINITY
  for (const event of events) {
    const last = lasts.get(event.friend)
    const isDecision = event.kind === 'decided'
    const sent = event.kind === 'heard' && event.other !== null ? places.get(idOf(event.other)) : undefined
    const at = Math.max(
      last === undefined ? START : last.at + Math.max(least, gapBetween(last.event, event)),
      sent === undefined ? 0 : sent + SLANT,
      isDecision ? furthest + BETWEEN_DOTS : 0,
    )
    places.set(idOf(event), at)
    lasts.set(event.friend, { at, event })
    furthest = Math.max(furthest, at)
  }
  return places
}

/** The place of the present: lanes grow a little after the furthest event, then wait. */
export function placeOfNow(events: readonly EventView[], places: ReadonlyMap<string, number>, now: Micros): number {
  const grown = (event: EventView) =>
    (places.get(idOf(event)) ?? 0) + SLANT * Math.min(1, (now - event.trueAt) / GROWTH_TAKES)
  return Math.round(Math.max(START, ...events.map(grown)))
}

/** Fits the places up to `now` into a length: it zooms out to a limit, then scrolls the earliest ones away. */
export function fitAxis(now: number, length: number, [least, most]: readonly [number, number]) {
  const zoom = clamp((length - 24) / now, least, most)
  const shift = Math.max(0, now * zoom + 24 - length)
  return { zoom, shift }
}
