import type { Distribution } from '../base/random.ts'
import type { Micros } from '../base/units.ts'

/** Starts with a letter (`n1`, `c3`), because objects reorder integer-like keys. */
export type ProcessId = string
/** The n-th send on its link: `n1>n2#17`. The id stays the same after an undo and in a shortened run. */
export type MessageId = string
/** The n-th operation of its client: `c1#4`. */
export type OperationId = string
/** The n-th write of its process, counted across restarts. */
export type WriteId = number

/** The types that a lab defines. All are plain data. */
export interface LabTypes {
  config: object
  /** Volatile process state, lost in a crash. */
  state: object
  /** State written to disk. Must not be mutated after `persist`. */
  durable: object
  /** Must not be mutated after `send`. */
  message: { readonly type: string }
  timer: string
  operation: unknown
  outcome: unknown
  action: { readonly type: string }
  note: { readonly type: string }
  view: unknown
  /** For a lab with a rulebook: the values that `env.trace` reports, by the id of the rule. */
  rules?: object
  /** What the stage shows of a process's latest traced rules. See `Engine.decide`. */
  decision?: unknown
  /** What an operator tells a process when restarting it. See `Process.flags`. */
  flags?: unknown
}

/** The arguments of `env.trace`. A lab that declares no rules may report any. */
export type Traced<T extends LabTypes> = T['rules'] extends object
  ? { [Id in keyof T['rules'] & string]: [rule: Id, fired: boolean, values: T['rules'][Id]] }[keyof T['rules'] & string]
  : [rule: string, fired: boolean, values?: object]

/**
 * A deterministic state machine. Its state is a plain object that only its own handlers change. Servers and clients are
 * both processes. `State` narrows the lab's union of states to the state of one role.
 */
export interface Process<T extends LabTypes, State = T['state']> {
  /** What its disk holds before the first boot. It survives a crash at any time, but not a wipe. */
  initialDisk?(env: Place<T> & Pick<Env<T>, 'founders'>): LabTypes['durable'] | null
  /** The command-line flags with which an operator, who sees the whole cluster, restarts it. `start` gets them. */
  flags?(env: Place<T> & Pick<Env<T>, 'founders'>, world: World<T>): T['flags']
  /** First boot (`durable` is `initialDisk`, or null), and after each crash. */
  start(durable: T['durable'] | null, env: Env<T>, restarted?: boolean, flags?: T['flags']): State
  receive(self: State, from: ProcessId, message: T['message'], env: Env<T>): void
  expire(self: State, timer: T['timer'], env: Env<T>): void
  /** Called when `write` and all earlier writes are synced. */
  synced?(self: State, write: WriteId, env: Env<T>): void
  /** Starts a client operation. The client must finish it with one call to `env.complete`. */
  invoke?(self: State, operation: { id: OperationId; what: T['operation'] }, env: Env<T>): void
  /** Handles a user action, such as campaign, leave or transfer. */
  act?(self: State, action: T['action'], env: Env<T>): void
  /** Why `act` would be refused, in words, or null. */
  refusal?(self: State, action: T['action'], place: Place<T>): string | null
  /** A stream to `peer` broke, so messages sent on it may be lost. It is called for each one that is `lost`. */
  unreachable?(self: State, peer: ProcessId, env: Env<T>, lost?: T['message']): void
  /** A command has put this client beside another server. It forgets which server it would have asked next. */
  moved?(self: State): void
  /** A command has changed the configuration of this running process. Returns a timer that expires at once, if any. */
  dueOnConfigure?(self: State, place: Place<T>): string | null
  /** The process is being killed while its machine keeps running. Sends what the operating system would: TCP resets. */
  killed?(self: State, env: Env<T>): void
  /** Its disk after a crash, with what it has saved in the background. Nothing waits for such writes, so they are no events. */
  flushed?(self: State, durable: T['durable'], run: { readonly labVersion: number }): LabTypes['durable']
  /**
   * Loads the memory that the next expiry or receipt needs into the CPU cache, which helps with thousands of processes.
   * The result is ignored.
   */
  prefetch?(self: State, expires: boolean): number
  /** The process that the next expiry will most likely send to, if known. Used to read ahead; changes nothing. */
  nextRecipient?(self: State): ProcessId | null
  /** Starts with an exact clock regardless of the setup's clock settings, as if it had a GPS receiver. */
  readonly trueClock?: boolean
  /** A copy for a checkpoint; shares only what never changes, and keeps the order of maps and sets. */
  copy(self: State): State
}

export interface Protocol<T extends LabTypes> {
  roles: Record<string, Process<T>>
  /** Bytes on the wire. */
  size(message: T['message']): number
  /** Hashes every field into 32 bits. By default the kernel walks the whole value. */
  digest?(message: T['message']): number
  /** The message as its receiver decodes it, or null if it cannot. `sender` is the sender's configuration. */
  read?(message: T['message'], from: ProcessId, sender: T['config'], env: Env<T>): T['message'] | null
  /** The configuration after a change, where some settings follow from others. By default the change only replaces fields. */
  configure?(config: T['config'], change: Partial<T['config']>): T['config']
  /** Whether messages between these two processes have no latency. */
  isLocal?(from: ProcessId, to: ProcessId): boolean
  /** The latency that the run's configuration gives this link, in place of the network's. A `link` command overrides it. */
  latency?(from: ProcessId, to: ProcessId, config: T['config'], labVersion: number): Distribution | undefined
  /** Whether these two processes share a device, so that holding the whole network does not hold their messages. */
  sharesDevice?(from: ProcessId, to: ProcessId, run: { readonly labVersion: number }): boolean
  /** Why no such process can be added now, or the links that are cut when it starts. By default, all are whole. */
  admit?(id: ProcessId, world: World<T>, sideOf?: ProcessId): { refusal: string } | { cuts: readonly Link[] }
}

export type Channel = 'datagram' | 'stream'

/** A process's only access to time, randomness and other processes. */
export interface Env<T extends LabTypes> {
  readonly self: ProcessId
  readonly config: T['config']
  /** The version of the lab that this run follows. */
  readonly labVersion: number
  /** For a client, the server that it is beside, and whether a `move` command has put it there. */
  readonly beside?: ProcessId | undefined
  readonly hasMoved?: boolean
  readonly sites?: readonly Site[] | undefined
  /** The index of a process's site. */
  siteOf?(id: ProcessId): number | undefined
  /** The processes of a role that the run began with or that joined since, in that order. */
  peers(role: string): readonly ProcessId[]
  /** The initial processes of a role, known to all from the start. */
  founders(role: string): readonly ProcessId[]
  /** Its own wall clock, offset and drift included. */
  now(): Micros
  /** Its own monotonic clock; timers run on it. */
  elapsed(): Micros
  /** A number in [0, 1). */
  random(): number
  /**
   * Sends after all earlier writes are synced, or immediately with `beforeSync`. Datagrams may be lost, duplicated or
   * reordered. A stream is ordered and reliable until the link is cut or the receiver is down.
   */
  send(to: ProcessId, message: T['message'], how?: SendOptions): void
  /** Sets or moves a timer. `awaits` names the message whose absence an expiry indicates. */
  setTimer(timer: T['timer'], after: Micros, awaits?: Awaited): void
  cancelTimer(timer: T['timer']): void
  /** Replaces the durable state. The value must not be mutated afterwards. */
  persist(durable: T['durable']): WriteId
  /** Ends an operation, once all earlier writes are synced. */
  complete(operation: OperationId, outcome: T['outcome']): void
  /** Keeps the process busy for this time, during which its input waits. A slowed process takes longer. */
  busy(duration: Micros): void
  /** Ends this process after the handler returns, like an exit or uncaught exception. No write is lost. */
  exit(): void
  /** Reports an event as data, for the story, monitors and metrics. */
  note(what: T['note']): void
  /**
   * Reports that the handler tested a rule of the lab's rulebook, and whether it fired. It is set only in runs that are
   * shown, so call it as `env.trace?.(…)`. The arguments must not change state, read a clock or draw a number.
   */
  readonly trace?: { trace(...test: Traced<T>): void }['trace'] | undefined
}

/** The read-only part of `Env`. */
export type Place<T extends LabTypes> = Pick<
  Env<T>,
  'self' | 'config' | 'labVersion' | 'peers' | 'beside' | 'hasMoved' | 'sites' | 'siteOf'
>

export interface SendOptions {
  channel?: Channel
  beforeSync?: boolean
}

export interface Awaited {
  /** Defaults to any process. */
  from?: ProcessId
  types: readonly string[]
  /** The request messages, whose loss would also explain the missing reply. */
  asked?: readonly string[]
}

export interface ProcessSetup {
  id: ProcessId
  role: string
  /** The server that a client is located with. Partitions made on the page keep both on the same side. */
  beside?: ProcessId
  zone?: string
  variant?: string
  /** An index into the setup's `sites`. */
  site?: number
  /** What its user calls it. It is a label, and changes no event. */
  name?: string
}

/** A place whose servers are near each other, such as a data centre. */
export interface Site {
  /** A label, which changes no event. */
  readonly name: string
  /** To each site, in their order; 0 to itself. */
  readonly roundTrips: readonly Micros[]
  /** The first leader stands here. */
  readonly leads?: true
}

export interface Setup<T extends LabTypes> {
  /** A whole number below 2^32. */
  seed: number
  processes: readonly ProcessSetup[]
  sites?: readonly Site[]
  config: T['config']
  network: NetworkSettings
  disk: DiskSettings
  /** If omitted, all clocks are exact. */
  clocks?: ClockSettings
  /** Running from the first instant, if given. */
  workload?: Workload | null
}

/** For every directed link; a single link may have its own. */
export interface LinkSettings {
  latency: Distribution
  /** Probability in [0, 1] that a datagram is lost. */
  loss: number
  /** Probability in [0, 1] that a datagram is duplicated. */
  duplication: number
  /** Keeps the order of sending, for datagrams too. */
  fifo: boolean
  /** Bytes a second; 0 for no limit. */
  bandwidth: number
  /** Holds messages at the receiver until a `message` command delivers them or this is turned off. */
  hold?: boolean
}
export type NetworkSettings = LinkSettings

/** Maximum initial clock error in either direction. Each process draws its own error from the seed. */
export interface ClockSettings {
  offset: Micros
  driftPpm: number
}

/** A process's own clock: it runs `driftPpm` millionths fast, and its wall clock is `offset` ahead. */
export interface Clock {
  readonly offset: Micros
  readonly driftPpm: number
  /** Simulation time and monotonic clock reading when the drift was last set. */
  readonly since: Micros
  readonly elapsedThen: Micros
}

export interface DiskSettings {
  /** From a write to its sync. */
  sync: Distribution
  /** Acknowledges syncs without persisting the data. */
  lying: boolean
}

export interface Link {
  from: ProcessId
  to: ProcessId
}

export interface Workload {
  /** Operations a second over all clients; arrivals are Poisson. */
  rate: number
  /** Share of reads, in [0, 1]. */
  readShare: number
  keys: number
  distribution: 'uniform' | 'zipf'
}

export type Status = 'up' | 'paused' | 'stalled' | 'down'

/** A read-only view of the whole simulation, for observers. */
export interface World<T extends LabTypes> {
  readonly now: Micros
  readonly config: T['config']
  /** The version of the lab that this run follows. */
  readonly labVersion: number
  readonly network: NetworkSettings
  readonly disk: DiskSettings
  readonly workload: Workload | null
  readonly processes: readonly ProcessSetup[]
  readonly sites?: readonly Site[] | undefined
  ids(role: string): readonly ProcessId[]
  has(id: ProcessId): boolean
  status(id: ProcessId): Status
  /** Null while the process is down. */
  state(id: ProcessId): T['state'] | null
  /** What `Engine.decide` has made of its trace since it started. Null in a simulation that keeps no decisions. */
  decision(id: ProcessId): T['decision'] | null
  /** The state that would survive a crash now, or null if nothing was ever synced. */
  durable(id: ProcessId): T['durable'] | null
  /** Writes that a crash now would lose. */
  unsynced(id: ProcessId): number
  /** The settings of its disk, if it has others than `disk`. */
  ownDisk(id: ProcessId): DiskSettings | null
  configOf(id: ProcessId): T['config']
  timers(id: ProcessId): readonly TimerView[]
  /** Its own clock; `elapsed` and `instantAt` of `clock.ts` read it. */
  clock(id: ProcessId): Clock
  isCut(from: ProcessId, to: ProcessId): boolean
  /** The event that crashed, paused or stalled this process, or 0 if it is running. */
  stopOf(id: ProcessId): number
  /** Whether it is down because it has shut itself down, and not because it has crashed. */
  isShutDown(id: ProcessId): boolean
  /** The event that cut this link, or 0 if it is not cut. */
  cutOf(from: ProcessId, to: ProcessId): number
  cuts(): readonly Link[]
  /** A link's latency, and the number of messages that were sent on it. */
  link(from: ProcessId, to: ProcessId): { latency: Distribution; sent: number }
  /** The share of a link's datagrams that are lost. */
  lossOf(from: ProcessId, to: ProcessId): number
  flights(): readonly FlightView<T['message']>[]
  /** The messages that have reached a paused or stalled process and wait there, the oldest first. */
  unread(id: ProcessId): readonly FlightView<T['message']>[]
}

export interface TimerView {
  timer: string
  setAt: Micros
  /** On the simulation's clock. */
  dueAt: Micros
}

export interface FlightView<Message> {
  id: MessageId
  from: ProcessId
  to: ProcessId
  message: Message
  bytes: number
  sentAt: Micros
  /** When it arrives or is lost. Infinity while it is held. */
  endsAt: Micros
  /** The scheduled arrival time. For a held message, when it reached the receiver. */
  arrivesAt: Micros
  /** Whether it is held at the receiver. */
  held: boolean
  /** Position among held messages; each receiver gets the lowest first. Null while in flight. */
  turn: number | null
  fate: 'arrives' | 'loss' | 'cut'
}
