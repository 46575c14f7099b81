import type { Event, EventType } from '../../kernel/event.ts'
import type { LabTypes, OperationId, World } from '../../kernel/types.ts'
import type { WrongAnswer } from '../answers/judged-answer.ts'
import type { OperationRecord } from '../history.ts'
import type { Access } from './store-access.ts'

/**
 * What is particular to one lab about lost writes. A write is lost if a client was told that it is saved, nothing has
 * rightly replaced it, and the system will not return it again. The ledger keeps the writes and counts the losses, so a
 * store has no memory. `D` is what the lab needs to recognise a write on its servers.
 */
export interface Store<T extends LabTypes, D = unknown> {
  /** The event types that it needs, besides commands, requests, notes, crashes and wipes. */
  readonly on?: readonly EventType[]
  /** The data that a run starts with. It counts as saved. */
  initial?(world: World<T>): readonly Write<D>[]
  /** The writes that an open request makes at this event, if its answer will not name them. See `Answered.made`. */
  learns?(now: Instant<T>): { operation: OperationId; write: Write<D> | readonly Write<D>[] } | null
  /** The writes of which this event tells a client that they are saved. `answer` is set if it ends a request. */
  confirms(now: Instant<T>, answer: Answered<T, D> | null): Write<D> | readonly Write<D>[] | null
  /**
   * Whether `later` rightly replaces `earlier`, which has the same key. By default it does if it began after `earlier`
   * was confirmed.
   */
  replaces?(later: SavedWrite<D>, earlier: SavedWrite<D>, now: Instant<T>): boolean
  /** Whether a write whose outcome is unknown to its client has taken effect. Undefined if the servers do not show it. */
  hasTakenEffect?(write: Access, world: World<T>): boolean | undefined
  /** The keys whose writes this event may have lost or brought back. It is called for most events, so keep it cheap. */
  endangers(now: Instant<T>): 'all' | readonly string[] | null
  /**
   * Looks at the servers, and returns a function that tells what has become of a write. `peers` are the saved writes of
   * its key that nothing has replaced, such as those that overlapped it. They may include the write itself.
   */
  inspect(now: Instant<T>): (write: SavedWrite<D>, peers: readonly SavedWrite<D>[]) => Fate
}

/** Erases the type of the lab's data, so that the store fits in a lab. */
export function store<T extends LabTypes, D>(definition: Store<T, D>): Store<T> {
  return definition as Store<T>
}

/** An event, and what is known just after it. */
export interface Instant<T extends LabTypes> {
  readonly event: Event<T>
  readonly world: World<T>
  /** The latest event that has run a handler, among the store's types. For a note, that handler has made it. */
  readonly trigger: Event<T> | null
  /** Whether a monitor reports a violation at this event. */
  readonly isViolation: boolean
  /** Whether some write is lost at present. */
  readonly hasLosses: boolean
  /** Whether an earlier event has endangered some key. */
  readonly isAtRisk: boolean
  /** What the monitor of this name `shows`. Read it with `shownBy`. */
  shown(monitor: string): unknown
  /**
   * Whether a request that is open, or whose outcome is unknown, may have given the key this value. Null is no value.
   * @param after Only the requests that began after this event count.
   */
  mayHaveWritten(key: string, value: string | null, after?: number): boolean
}

/** A request that has just ended. `access` is null unless the lab's `history` makes it one of a key-value store. */
export interface Answered<T extends LabTypes, D = unknown> {
  readonly record: OperationRecord
  readonly what: T['operation']
  readonly outcome: T['outcome']
  readonly access: Access | null
  /** The writes that the store's `learns` has reported for it. */
  readonly made: readonly Write<D>[]
}

export interface Write<D> {
  /** Only a write to the same key can replace it. */
  readonly key: string
  /** Null for a delete. */
  readonly value: string | null
  /** What the outcome calls it. The default is `x = 5`. */
  readonly name?: string | undefined
  /** Set if it adds to the key and replaces nothing, like a record in a log. */
  readonly isAdded?: boolean
  /** Set if many answers confirm this one write, like a chosen value. Only the key's first confirmation is entered. */
  readonly isOnce?: boolean
  /** The request that made it, if this event does not end that request. */
  readonly operation?: OperationId | null
  readonly data: D
}

export interface SavedWrite<D = unknown> extends Write<D> {
  /** Null for a write that is no request: an action on a server, or the data that the run starts with. */
  readonly operation: OperationId | null
  /** The events at which its request or action began, and at which it was confirmed. */
  readonly begun: number
  readonly confirmed: number
  readonly isLost: boolean
}

/**
 * - `held`: the system will return it. If it was lost, it is back.
 * - `replaced`: a peer has rightly taken its place, or it has rightly ended, like an ephemeral znode. It is forgotten.
 * - `unchanged`: the servers prove nothing new, or a write that is not confirmed has rightly taken its place.
 * - `unsure`: it depends on something under way. The ledger asks again after each event that the store or a monitor wants,
 *   and claims nothing meanwhile.
 */
export type Fate = 'held' | 'replaced' | 'unchanged' | 'unsure' | Loss

/** A loss, with the words for its client's bubble if the usual ones do not fit. */
export type Loss = Omit<WrongAnswer, 'operation' | 'verdict' | 'seq' | 'at'>

/** The write of a key-value store that this answer confirms, or null. */
export function writeIn<D>({ access }: Answered<LabTypes>, data: D): Write<D> | null {
  if (access === null || access.end === Infinity || (access.does !== 'write' && access.does !== 'append')) return null
  return { key: access.key, value: access.values[0] ?? null, isAdded: access.does === 'append', data }
}
