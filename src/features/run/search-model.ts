import type { Command } from '../../kernel/command.ts'
import type { Event, EventType } from '../../kernel/event.ts'
import type { DiskSettings, LabTypes, Process, ProcessId, World, WriteId } from '../../kernel/types.ts'

/** The most moves of each kind on one path of a search. Deliveries, syncs and restarts are not limited. */
export interface Bounds {
  crashes: number
  drops: number
  duplicates: number
  timeouts: number
  requests: number
}

/**
 * What a search of every order must know about a lab. Loaded by the lab's `search`. Whatever is omitted takes the
 * cautious value: the whole state counts, all monitors are checked, and any use of a clock or of chance is unexplored.
 */
export interface SearchModel<T extends LabTypes = LabTypes> {
  /** Why a run with these settings cannot be searched, and what to change; otherwise null. */
  refusal?(config: T['config']): string | null
  /** The same for a moment of a run. */
  refusalAt?(world: World<T>): string | null
  /** A small cluster for these settings. Its search ends within a minute, and finds the mistake if one is named. */
  small(config: T['config'], mistake: string | null): SmallSetup<T>
  /** The searches that are made in turn if the user gives no bounds, the cheapest first. */
  stages?(config: T['config']): readonly SearchStage<T>[]
  /** What a search cannot tell about these settings, as a sentence. With `isTotal` it can find faults, but clear nothing. */
  caveat?(config: T['config'], checked: readonly string[]): { text: string; isTotal: boolean } | null
  /** For each mistake that no search of a small setup finds, the reason. */
  readonly beyond?: Readonly<Record<string, string>>
  /** Example goals, in the condition language. */
  goals?(config: T['config']): readonly string[]
  /** What a request can be, as a phrase. */
  requestText(config: T['config']): string
  /**
   * The choices for a request. `n` is a number that no request has used. `idle` are the clients without an open
   * operation. `distinct` are those of them that have asked before or that the goal names, and one more.
   */
  requests(
    world: World<T>,
    n: number,
    idle: readonly ProcessId[],
    distinct: readonly ProcessId[],
  ): readonly SearchedRequest<T>[]
  /** The message types and timers that a thorough search should run on a server. */
  parts?(world: World<T>): Parts
  /** The field that this predicate of a goal asks for, if the world lacks it. */
  missingField?(pattern: string, args: readonly string[], world: World<T>): string | null
  /** The timer with which a client stops waiting for an answer. */
  readonly giveUpTimer?: T['timer']
  /** Whether the servers' clocks advance with each timeout, request and restart. Otherwise a path ends where one is read. */
  needsTime?(world: World<T>): boolean
  /** Replaces the servers for one search. */
  standIns?(): StandIns<T>
  witnesses(config: T['config']): readonly WitnessTest<T>[]
  /** Why this monitor cannot be checked, such as a time limit; otherwise null. */
  unchecked?(monitor: string, world: World<T>): string | null
  /** The patterns of predicates that depend on time or on the numbers of messages, which a goal cannot use. */
  readonly timedPredicates?: readonly string[]
  /** The patterns without `OPERATION` whose predicates read the clients' history. */
  readonly historyPredicates?: readonly string[]
  /**
   * A `timeout` counts against the bound. `work` models a duration: it is free, so it must not set itself for ever.
   * `never` is not fired, which `notVaried` must say. The default is `timeout`.
   */
  timerKind?(timer: T['timer']): 'timeout' | 'work' | 'never'
  /** Whether this server may crash. By default all may. */
  mayCrash?(id: ProcessId): boolean
  /** Phrases for what else is left out. */
  notVaried?(world: World<T>): readonly string[]
  /**
   * Called when a handler has used this member of `Env`. Returns null if its value cannot change what any process
   * does, apart from the lengths of timers. Otherwise a phrase that follows the process's name.
   */
  unexplored?(use: 'now' | 'elapsed' | 'random', state: T['state'] | null): string | null
  /**
   * Everything in a state that handlers, monitors and predicates read, as plain data. `synced` is the last synced
   * write; it must be included if the state holds ids of writes. The default is `[state, synced]`.
   */
  key?(state: T['state'], synced: WriteId): unknown
  /** The same for a value on disk. */
  diskKey?(durable: T['durable']): unknown
  /** A state's fields by name, to show what grows and what a step changes. The default is the state itself. */
  fields?(state: T['state']): object
  /** What a message carries beyond its label, for the step that delivers it; null if nothing. */
  messageFields?(message: T['message']): string | null
}

/** Stands in a key for something that cannot be compared, and ends the search with this sentence. */
export class Unreadable extends Error {}

export type SearchedRequest<T extends LabTypes> = Extract<Command<T>, { type: 'invoke' }>

/** An event that a meaningful search should meet. */
export interface WitnessTest<T extends LabTypes = LabTypes> {
  /** A clause: `a value is chosen`. */
  readonly says: string
  readonly on: readonly EventType[]
  /** The bound to raise if it never happens. */
  readonly needs?: keyof Bounds
  /** Without it, the search shows little. */
  readonly isVital?: boolean
  /** `shown` gives what a monitor `shows`. */
  happens(event: Event<T>, world: World<T>, shown: (monitor: string) => unknown): boolean
}

export interface SmallSetup<T extends LabTypes = LabTypes> {
  servers: number
  config?: Partial<T['config']>
  disk?: DiskSettings
  /** Omitted bounds are 0. */
  bounds: Partial<Bounds>
  /** Whether the clients' first writes are synced before the opening. */
  syncsClients?: boolean
  /** Leads to the moment at which the search begins. It is played in a frozen run. */
  opening?: readonly OpeningStep<T>[]
}

/** A command, or `rest`: sync writes and deliver messages until none is left, or a message of the type `until` is sent. */
export type OpeningStep<T extends LabTypes> = Command<T> | 'rest' | { until: T['message']['type'] }

export interface Parts {
  handlers: readonly string[]
  timers: readonly string[]
  requests: readonly string[]
}

/** Servers that behave like the real ones, and report their random draws. */
export interface StandIns<T extends LabTypes = LabTypes> {
  replace(process: Process<T>, state: T['state'] | null): { process: Process<T>; state: T['state'] | null }
  /** The draws since the last call. */
  takeDraws(): readonly Draw[]
}

export interface Draw {
  /** In [0, 1). */
  readonly value: number
  /** The other values to try. */
  readonly others: readonly number[]
  /** Why they do not cover the draw, as a phrase that follows the server's name. */
  readonly unexplored?: string
  /** A sentence for the verdict, if they cover it only under an assumption. */
  readonly assumed?: string
}

/** One of the searches that `SearchModel.stages` declares. */
export interface SearchStage<T extends LabTypes = LabTypes> {
  readonly name: string
  readonly servers: number
  /** Given before the opening. */
  readonly commands?: readonly Command<T>[]
  /** Played without faults. */
  readonly opening?: readonly Act<T>[]
  /** With a script, events keep their order, and the search varies where the faults strike. Without one it tries every order. */
  readonly script?: readonly Act<T>[]
  /** Omitted bounds are 0. Acts spend none. */
  readonly bounds: Partial<Bounds & ScriptBounds>
}

export interface ScriptBounds {
  /** A delay holds back one message, or all between one server and the others until the next act. */
  delays: number
  /** So many of the delayed messages arrive later. */
  late: number
}

/** A part of an opening or a script. It begins when nothing else is left to happen. */
export interface Act<T extends LabTypes = LabTypes> {
  /** A clause: `n0 is elected`. */
  readonly says: string
  /** The servers at which it can happen. Each is tried. */
  at(world: World<T>): readonly ProcessId[]
  /** It begins with one of these requests. */
  requests?(server: ProcessId, n: number, distinct: readonly ProcessId[]): readonly SearchedRequest<T>[]
  /** It begins with a crash and a restart. */
  readonly crashes?: boolean
  /** The server's timers expire until `isDone`, or until this many of them have sent messages. */
  readonly rounds?: number
  isDone?(world: World<T>, server: ProcessId, client: ProcessId): boolean
  /** Messages between each of these and the other servers are delayed. */
  readonly without?: readonly ProcessId[]
  /** It begins together with the act before. */
  readonly isAtOnce?: boolean
}
