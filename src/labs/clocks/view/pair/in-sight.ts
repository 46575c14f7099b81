import type { EventView } from '../../view-model/view-types.ts'
import { placeEvents, SLANT } from '../diagram/axis.ts'
import type { Placed, Sheet } from './pair-sheet.ts'
import { idOf } from '../../view-model/order.ts'
import type { Subject } from '../../view-model/subject.ts'

/** A step that is nearer to the houses than this has scrolled away. */
export const nearestOf = ({ look }: Sheet): number => look.nearest

/** The events without the later ones that would scroll a picked plan away. */
export function keepInSight(sheet: Sheet, events: readonly EventView[], subject: Subject): readonly EventView[] {
  const { first, second, picksWinner, isShaded } = subject
  if (first === undefined || !picksWinner || !isShaded) return events
  const places = placeEvents(events)
  const placeOf = (event: EventView) => places.get(idOf(event)) ?? 0
  const reach = (sheet.length - 25 - nearestOf(sheet)) / sheet.zooms[0] - SLANT
  const end = Math.min(placeOf(first), placeOf(second ?? first)) + reach
  return events.filter((event) => placeOf(event) <= end)
}

/** The distance from a pinned step to the next one on its path, before zooming. */
const BESIDE_PINNED = 62

/** A compared step stays at the start of its path when the paths scroll. The steps that it would cover give way. */
export function pinCompared(placed: Placed, { first, second }: Subject): Placed {
  const { sheet, events, along, zoom } = placed
  const nearest = nearestOf(sheet)
  const moved = new Map<string, number>()
  const free = new Map<string, number>()
  for (const event of events) {
    if (along(event) >= (free.get(event.friend) ?? nearest)) continue
    const place = free.get(event.friend) ?? nearest + sheet.radius
    const isPinned = event === first || event === second
    moved.set(idOf(event), isPinned ? place : -1)
    if (isPinned) free.set(event.friend, place + BESIDE_PINNED * zoom)
  }
  return moved.size === 0 ? placed : { ...placed, along: (event) => moved.get(idOf(event)) ?? along(event) }
}
