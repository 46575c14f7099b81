import { capitalize, MS } from '../../../kit/index.ts'
import { compareHybrid, compareVectors } from '../protocol/logical-clocks.ts'
import type { ClocksView, EventView } from './view-types.ts'
import type { ClockName } from './selection.ts'
import { vectorText } from '../narration/labels.ts'

/** The causal order of two events. */
export type Order = 'before' | 'after' | 'neither'

export const idOf = ({ friend, number }: Pick<EventView, 'friend' | 'number'>): string => `${friend}#${number}`

/** All events that friends remember, in the order in which they happened. */
export const eventsOf = (view: ClocksView): EventView[] =>
  view.friends.flatMap(({ events }) => events).toSorted((a, b) => a.trueAt - b.trueAt || a.number - b.number)

/** Each event's direct causes: the friend's previous event and, for a received note, its sending. */
function causesOf(events: readonly EventView[]): Map<string, readonly string[]> {
  const last = new Map<string, string>()
  const causes = new Map<string, readonly string[]>()
  for (const event of events) {
    const own = last.get(event.friend)
    const told = event.kind === 'heard' && event.other !== null ? [idOf(event.other)] : []
    causes.set(idOf(event), own === undefined ? told : [own, ...told])
    last.set(event.friend, idOf(event))
  }
  return causes
}

/** Classifies every event as past, future or concurrent, from the messages alone. */
export function relationsTo(id: string, events: readonly EventView[]): ReadonlyMap<string, Order> {
  const causes = causesOf(events)
  const past = new Set<string>([id])
  for (const event of events.toReversed())
    if (past.has(idOf(event))) for (const cause of causes.get(idOf(event)) ?? []) past.add(cause)
  const future = new Set<string>([id])
  for (const event of events)
    if (causes.get(idOf(event))?.some((cause) => future.has(cause)) === true) future.add(idOf(event))
  return new Map(
    events
      .map(idOf)
      .filter((other) => other !== id)
      .map((other) => [other, past.has(other) ? 'before' : future.has(other) ? 'after' : 'neither']),
  )
}

/** The order of two events by one clock. Only vectors detect concurrency; Lamport breaks ties by name. */
export function orderBy(clock: ClockName, a: EventView, b: EventView): Order {
  if (clock === 'vector') {
    const order = compareVectors(a.vector, b.vector)
    return order === 'before' || order === 'after' ? order : 'neither'
  }
  const by =
    clock === 'wall'
      ? a.wall - b.wall
      : clock === 'lamport'
        ? a.lamport - b.lamport || (a.friend < b.friend ? -1 : 1)
        : compareHybrid(a.hybrid, b.hybrid)
  return by < 0 ? 'before' : by > 0 ? 'after' : 'neither'
}

/** A clock's reading: `450` in milliseconds, `5`, `[4,3,0,5]` in the order of the friends, `450#1`. */
export function readingOf(
  clock: ClockName,
  event: Pick<EventView, 'wall' | 'lamport' | 'vector' | 'hybrid'>,
  friends: readonly string[],
): string {
  switch (clock) {
    case 'wall':
      return String(Math.round(event.wall / MS))
    case 'lamport':
      return String(event.lamport)
    case 'vector':
      return vectorText(event.vector, friends)
    case 'hybrid':
      return `${Math.round(event.hybrid.l / MS)}${event.hybrid.c === 0 ? '' : `#${event.hybrid.c}`}`
  }
}

export function eventText({ friend, kind, key, values, holds, other }: EventView): string {
  const name = capitalize(friend)
  const partner = capitalize(other?.friend ?? '')
  switch (kind) {
    case 'decided':
      return `${name} proposes ${values.join()}${key === 'dinner' ? '' : ` for ${key}`}`
    case 'told':
      return `${name} tells ${partner}`
    case 'heard':
      return `${name} hears from ${partner}${holds.length > 1 ? ` and holds ${holds.join(' and ')}` : ''}`
  }
}
