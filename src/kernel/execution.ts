import { broken } from '../base/assert.ts'
import type { Micros } from '../base/units.ts'
import { Core, type Engine } from './core.ts'
import { arrivalOf, type Due, type Flight, isDeferred, isFlight } from './due.ts'
import { KernelEnv } from './env.ts'
import type { Event } from './event.ts'
import { timeFrozen } from './freeze.ts'
import { arrive, breakOff, expire, land, start, sync } from './handlers.ts'
import { type Machine, OFF } from './machine.ts'
import { exit } from './crash.ts'
import type {
  Clock,
  DiskSettings,
  FlightView,
  LabTypes,
  Link,
  NetworkSettings,
  ProcessId,
  ProcessSetup,
  Setup,
  Status,
  TimerView,
  Traced,
  Workload,
  World,
} from './types.ts'
import { setWorkload, work } from './workload.ts'
import { setDistances } from './network/distances.ts'

/** Observes a simulation. Events are delivered after their handler returns, so `world` includes its changes. */
export interface Observer<T extends LabTypes> {
  /** Bit mask of the event types to observe, from `eventSet`. */
  readonly wants: number
  /** Set to false to skip computing event causes. */
  readonly causes?: boolean
  /** Set to false to skip building message ids, which are then empty strings except in `lost` events. */
  readonly ids?: boolean
  observe(event: Event<T>, world: World<T>): void
  /** Receives each rule that a handler tests, while it runs. That is no event, and leaves the fingerprint as it is. */
  trace?(process: ProcessId, rule: string, fired: boolean, values: object): void
}

/** Limit on steps in one instant. Catches endless loops of zero-latency messages. */
export const MAX_STEPS_PER_INSTANT = 200_000

/** Deterministic execution: one agenda of due events, simulated time, counter-based randomness. */
export abstract class Execution<T extends LabTypes> implements World<T> {
  observer: Observer<T> | null
  protected readonly setup: Setup<T>
  protected readonly core: Core<T>
  protected readonly env: KernelEnv<T>
  readonly #trace = ((rule: string, fired: boolean, values: object = {}): void => {
    const { core, env } = this
    this.observer?.trace?.(env.self, rule, fired, values)
    if (!core.keepsDecisions) return
    const m = this.#machine(env.self)
    if (m.state !== null) m.decision = core.engine.decide?.(m.decision, [rule, fired, values] as Traced<T>, m.state)
  }) as KernelEnv<T>['trace']

  /** Does not start the processes. */
  protected constructor(engine: Engine<T>, setup: Setup<T>, observer: Observer<T> | null) {
    this.setup = setup
    this.core = new Core(engine, setup)
    this.env = new KernelEnv(this.core)
    this.observer = observer
  }

  /**
   * Executes the next entry. Returns false if none is due by `until`. Stale entries, such as moved timers, are skipped
   * without advancing past `until`.
   */
  step(until = Number.POSITIVE_INFINITY): boolean {
    const { agenda } = this.core
    for (;;) {
      const at = agenda.peekAt()
      if (at > until) return false
      const due = agenda.pop()
      if (due === undefined) return false
      if (this.executeDue(due, at)) return true
    }
  }

  /** Executes everything up to and including `at`, then moves the clock there. */
  advanceTo(at: Micros): void {
    while (this.step(at));
    this.moveTo(Math.max(at, this.core.now))
  }

  /** When something may happen next; Infinity if nothing will. */
  nextAt(): Micros {
    return this.core.agenda.peekAt()
  }

  /** 16 hex digits over every event so far. */
  fingerprint(): string {
    return hex(this.core.hash1) + hex(this.core.hash2)
  }

  /** Commands and agenda entries executed so far. */
  get steps(): number {
    return this.core.steps
  }
  /** Entries processed at this instant, including stale ones. A command given now uses this as its `within`. */
  get stepsHere(): number {
    return this.core.stepsHere
  }
  /** Events so far. */
  get seq(): number {
    return this.core.seq
  }

  get now(): Micros {
    return this.core.now
  }
  get frozen(): boolean {
    return this.core.frozen
  }
  get config(): T['config'] {
    return this.core.config
  }
  get labVersion(): number {
    return this.core.labVersion
  }
  get network(): NetworkSettings {
    return this.core.network
  }
  get disk(): DiskSettings {
    return this.core.disk
  }
  get workload(): Workload | null {
    return this.core.workload
  }
  get processes(): readonly ProcessSetup[] {
    return this.core.machines.map((m) => m.setup)
  }
  get sites(): World<T>['sites'] {
    return this.core.sites
  }
  ids(role: string): readonly ProcessId[] {
    return this.core.roleIds.get(role) ?? []
  }
  has(id: ProcessId): boolean {
    return this.core.indexOf.has(id)
  }
  status(id: ProcessId): Status {
    return this.#machine(id).status
  }
  state(id: ProcessId): T['state'] | null {
    return this.#machine(id).state
  }
  decision(id: ProcessId): T['decision'] | null {
    return this.#machine(id).decision
  }
  durable(id: ProcessId): T['durable'] | null {
    return this.#machine(id).disk.kept
  }
  ownDisk(id: ProcessId): DiskSettings | null {
    return this.#machine(id).diskSettings
  }
  unsynced(id: ProcessId): number {
    return this.#machine(id).disk.pending.length
  }
  configOf(id: ProcessId): T['config'] {
    return this.#machine(id).config ?? this.core.config
  }
  timers(id: ProcessId): readonly TimerView[] {
    const views: TimerView[] = []
    for (let it = this.#machine(id).timers; it !== null; it = it.next) {
      const stood = timeFrozen(this.core, it)
      if (it.dueAt !== OFF) views.push({ timer: it.name, setAt: it.setAt + stood, dueAt: it.dueAt + stood })
    }
    return views
  }
  clock(id: ProcessId): Clock {
    return this.#machine(id).clock
  }
  isCut(from: ProcessId, to: ProcessId): boolean {
    return this.#machine(from).links?.get(this.#machine(to).index)?.cut ?? false
  }
  stopOf(id: ProcessId): number {
    const m = this.#machine(id)
    return m.status === 'up' ? 0 : m.stopSeq
  }
  isShutDown(id: ProcessId): boolean {
    const m = this.#machine(id)
    return m.status === 'down' && m.isShutDown
  }
  cutOf(from: ProcessId, to: ProcessId): number {
    const link = this.#machine(from).links?.get(this.#machine(to).index)
    return link?.cut === true ? link.cutSeq : 0
  }
  cuts(): readonly Link[] {
    const links: Link[] = []
    for (const m of this.core.machines) {
      for (const link of m.links?.values() ?? []) {
        if (link.cut) links.push({ from: m.id, to: (this.core.machines[link.to] as Machine<T>).id })
      }
    }
    return links
  }
  link(from: ProcessId, to: ProcessId): ReturnType<World<T>['link']> {
    const { links, sends } = this.#machine(from)
    const { index } = this.#machine(to)
    return { latency: links?.get(index)?.own?.latency ?? this.core.network.latency, sent: sends.count(index) }
  }
  lossOf(from: ProcessId, to: ProcessId): number {
    return this.#machine(from).links?.get(this.#machine(to).index)?.own?.loss ?? this.core.network.loss
  }
  flights(): readonly FlightView<T['message']>[] {
    const flights = this.core.agenda.items().flatMap((due) => (isFlight(due) ? [due] : deferredFlight(due)))
    const held = new Map(this.core.tray.map(({ flight }, turn) => [flight, turn]))
    return [...flights, ...held.keys()]
      .toSorted((x, y) => x.sentSeq - y.sentSeq || x.course.copy - y.course.copy)
      .map((flight) => this.#view(flight, held.get(flight) ?? null))
  }

  unread(id: ProcessId): readonly FlightView<T['message']>[] {
    return this.#machine(id).waiting.flatMap((due) => (isFlight(due) ? this.#view(due, null) : []))
  }

  #view(flight: Flight<T>, turn: number | null): FlightView<T['message']> {
    const { message, sentAt, at, course } = flight
    return {
      id: this.core.flightId(flight),
      from: (this.core.machines[flight.from] as Machine<T>).id,
      to: (this.core.machines[flight.to] as Machine<T>).id,
      message,
      bytes: this.core.engine.protocol.size(message),
      sentAt,
      endsAt: turn !== null ? Number.POSITIVE_INFINITY : at,
      arrivesAt: arrivalOf(flight),
      fate: course.fate,
      held: turn !== null,
      turn,
    }
  }

  #machine(id: ProcessId): Machine<T> {
    const found = this.core.find(id)
    return found ?? this.core.find(this.idOfName(id)) ?? broken(`there is no process called ${id}`)
  }

  /** Lets a subclass accept names where a process is inspected. It is called only with a word that is no id. */
  protected idOfName(name: string): ProcessId {
    return name
  }

  protected boot(): void {
    const core = this.core
    this.listen()
    for (const setup of this.setup.processes) setDistances(core, core.addMachine(setup).index)
    for (const machine of core.machines) start(core, this.env, machine, 0, this)
    if (this.setup.workload) setWorkload(core, this.setup.workload)
    this.tell()
  }

  protected executeDue(due: Due<T>, at: Micros): boolean {
    const core = this.core
    this.moveTo(at)
    this.listen()
    // Count stale entries too, so that a command given now replays in the same position.
    core.stepsHere++
    if (core.stepsHere >= MAX_STEPS_PER_INSTANT) broken(`more than ${MAX_STEPS_PER_INSTANT} steps at ${core.now} µs`)
    if (!this.#dispatch(due, at)) return false
    core.steps++
    this.tell()
    return true
  }

  #dispatch(due: Due<T>, at: Micros): boolean {
    if (typeof due === 'number') return expire(this.core, this.env, due, at)
    switch (due.type) {
      case 'flight':
        return land(this.core, this.env, due)
      case 'timer':
        return expire(this.core, this.env, due, at)
      case 'sync':
        return sync(this.core, this.env, due)
      case 'work':
        return work(this.core, this.env, due)
      case 'break':
        return breakOff(this.core, this.env, due)
      case 'exit':
        return exit(this.core, due)
      case 'again':
        if (isFlight(due.due)) return arrive(this.core, this.env, due.due, due.handled)
        return this.#dispatch(due.due, at)
    }
  }

  protected listen(): void {
    const { observer } = this
    this.core.wanted = observer === null ? 0 : observer.wants
    this.core.causal = observer !== null && observer.causes !== false
    this.core.named = observer !== null && observer.ids !== false
    this.env.trace = observer?.trace === undefined && !this.core.keepsDecisions ? undefined : this.#trace
  }

  protected moveTo(at: Micros): void {
    const core = this.core
    if (at === core.now) return
    if (at < core.now) broken(`time cannot go back from ${core.now} to ${at}`)
    core.now = at
    core.stepsHere = 0
  }

  protected tell(): void {
    const core = this.core
    const events = core.fresh
    if (events.length === 0) return
    if (events.length === 1) {
      this.observer?.observe(events.pop() as Event<T>, this)
      return
    }
    core.fresh = []
    for (const event of events) this.observer?.observe(event, this)
  }
}

/** The message in this entry, if it is waiting for a busy process. */
const deferredFlight = <T extends LabTypes>(due: Due<T>): readonly Flight<T>[] =>
  isDeferred(due) && isFlight(due.due) ? [due.due] : []

const hex = (word: number): string => (word >>> 0).toString(16).padStart(8, '0')
