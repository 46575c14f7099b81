import type { Event, EventType } from '../../kernel/event.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { isLostTrip, type MessageType, type Noted, type Trip } from './trip.ts'

type Plain = string | number | boolean | null | undefined

/** Some fields of a thing, each with the value that it must have. A list allows any of its values. */
type Pattern<Thing> = [Thing] extends [Plain]
  ? Thing | readonly Thing[] | null | undefined
  : { [Field in keyof Thing]?: Pattern<Thing[Field]> }

/** An event or its number. A missing one sets no limit. */
type Limit = { seq: number } | number | null | undefined

/** `after` and `before` exclude that event, and `until` includes it. */
interface EventLimits<T extends LabTypes> {
  after?: Limit
  before?: Limit
  until?: Limit
  sameStepAs?: Event<T> | null | undefined
}

/** A message that has not arrived counts as arriving after every event. */
interface TripLimits {
  sentAfter?: Limit
  sentBefore?: Limit
  sentUntil?: Limit
  arrivedAfter?: Limit
  arrivedBefore?: Limit
  arrivedUntil?: Limit
  isLost?: true
}

type Typed<T extends LabTypes, K> = Event<T> & { type: K }
type NoteType<T extends LabTypes> = T['note']['type']

type Types<K> = K | readonly K[]

type EventFilter<T extends LabTypes, K> = NoInfer<Pattern<Typed<T, K>> & EventLimits<T>>
type NoteFilter<T extends LabTypes, K extends NoteType<T>> = NoInfer<Pattern<Noted<T, K>> & EventLimits<T>>
export type TripFilter<T extends LabTypes, K extends MessageType<T>> = NoInfer<Pattern<Trip<T, K>> & TripLimits>

/**
 * Finds events, notes and messages by their type and a filter. For example, the last vote that n1 gave in term 2 before
 * a crash is `lastNote('voted', { process: 'n1', note: { term: 2 }, before: crash })`. Lists are in the order of time.
 */
export interface Search<T extends LabTypes> {
  events<K extends EventType>(...types: K[]): readonly Typed<T, K>[]
  events<K extends EventType>(types: Types<K>, filter: EventFilter<T, K>): readonly Typed<T, K>[]
  firstEvent<K extends EventType>(types: Types<K>, filter?: EventFilter<T, K>): Typed<T, K> | undefined
  lastEvent<K extends EventType>(types: Types<K>, filter?: EventFilter<T, K>): Typed<T, K> | undefined
  notes<K extends NoteType<T>>(...types: K[]): readonly Noted<T, K>[]
  notes<K extends NoteType<T>>(types: Types<K>, filter: NoteFilter<T, K>): readonly Noted<T, K>[]
  firstNote<K extends NoteType<T>>(types: Types<K>, filter?: NoteFilter<T, K>): Noted<T, K> | undefined
  lastNote<K extends NoteType<T>>(types: Types<K>, filter?: NoteFilter<T, K>): Noted<T, K> | undefined
  /** Without types, or with an empty list of them, all messages. */
  trips<K extends MessageType<T>>(...types: K[]): readonly Trip<T, K>[]
  trips(types: [], filter: TripFilter<T, MessageType<T>>): readonly Trip<T>[]
  trips<K extends MessageType<T>>(types: Types<K>, filter: TripFilter<T, K>): readonly Trip<T, K>[]
  firstTrip<K extends MessageType<T>>(types: Types<K>, filter?: TripFilter<T, K>): Trip<T, K> | undefined
  lastTrip<K extends MessageType<T>>(types: Types<K>, filter?: TripFilter<T, K>): Trip<T, K> | undefined
}

type AnyEvent = Event<LabTypes>

/** All things of these types. */
type Lister<Thing> = (types: string[]) => readonly Thing[]

export interface Searched {
  events: Lister<AnyEvent>
  notes: Lister<AnyEvent & { type: 'noted' }>
  trips: Lister<Trip<LabTypes>>
  isSameStep: (a: AnyEvent, b: AnyEvent | null | undefined) => boolean
}

export function searchIn({ events, notes, trips, isSameStep }: Searched): Search<LabTypes> {
  const eventTests: Tests<AnyEvent> = {
    after: ({ seq }, limit) => seq > seqOf(limit, 0),
    before: ({ seq }, limit) => seq < seqOf(limit, Infinity),
    until: ({ seq }, limit) => seq <= seqOf(limit, Infinity),
    sameStepAs: isSameStep,
  }
  const event = finder(events, eventTests)
  const note = finder<AnyEvent>(notes, eventTests)
  const trip = finder(trips, TRIP_TESTS)
  return {
    events: event.all,
    firstEvent: event.first,
    lastEvent: event.last,
    notes: note.all,
    firstNote: note.first,
    lastNote: note.last,
    trips: trip.all,
    firstTrip: trip.first,
    lastTrip: trip.last,
  } as Search<LabTypes>
}

/** The keys of a filter that are no field of the thing. */
type Tests<Thing> = Record<string, (thing: Thing, wanted: never) => boolean>

const seqOf = (limit: Limit, otherwise: number): number =>
  typeof limit === 'number' ? limit : (limit?.seq ?? otherwise)

const TRIP_TESTS: Tests<Trip<LabTypes>> = {
  sentAfter: ({ sent }, limit) => sent.seq > seqOf(limit, 0),
  sentBefore: ({ sent }, limit) => sent.seq < seqOf(limit, Infinity),
  sentUntil: ({ sent }, limit) => sent.seq <= seqOf(limit, Infinity),
  arrivedAfter: ({ arrival }, limit) => arrival > seqOf(limit, 0),
  arrivedBefore: ({ arrival }, limit) => arrival < seqOf(limit, Infinity),
  arrivedUntil: ({ arrival }, limit) => arrival <= seqOf(limit, Number.MAX_VALUE),
  isLost: isLostTrip,
}

function finder<Thing>(list: Lister<Thing>, tests: Tests<Thing>) {
  const passes = (filter: object = {}) => {
    const conditions = Object.entries(filter)
    return (thing: Thing) =>
      conditions.every(([key, wanted]) => tests[key]?.(thing, wanted as never) ?? hasField(thing, key, wanted))
  }
  return {
    all(...query: unknown[]) {
      const [types, filter] = query as [Types<string>, object | string | undefined]
      return typeof filter === 'object' ? list([types].flat()).filter(passes(filter)) : list(query as string[])
    },
    first: (types: Types<string>, filter?: object) => list([types].flat()).find(passes(filter)),
    last: (types: Types<string>, filter?: object) => list([types].flat()).findLast(passes(filter)),
  }
}

function hasField(thing: unknown, field: string, wanted: unknown): boolean {
  const value = (thing as Record<string, unknown> | null | undefined)?.[field]
  if (Array.isArray(wanted)) return wanted.includes(value)
  if (typeof wanted !== 'object' || wanted === null) return value === wanted
  return Object.entries(wanted).every(([inner, pattern]) => hasField(value, inner, pattern))
}
