import { assert, must } from '../base/assert.ts'
import { mix } from '../base/hash.ts'
import { Agenda } from '../base/agenda.ts'
import { CalendarQueue } from '../base/calendar-queue.ts'
import type { Entries } from '../base/heap.ts'
import { linkStream, LinkStreams, type Random, type Stream, stream } from '../base/random.ts'
import type { Micros } from '../base/units.ts'
import { drawClock } from './clock.ts'
import type { Due, Flight, HeldFlight } from './due.ts'
import { messageId } from './due.ts'
import type { Cause, Event } from './event.ts'
import {
  copyMachine,
  type Machine,
  makeLink,
  makeLinkQueue,
  newMachine,
  OFF,
  type OutLink,
  type LinkQueue,
} from './machine.ts'
import { ReadAhead } from './read-ahead.ts'
import type {
  ClockSettings,
  DiskSettings,
  LabTypes,
  MessageId,
  NetworkSettings,
  ProcessId,
  ProcessSetup,
  Protocol,
  Setup,
  Traced,
  Workload,
  World,
} from './types.ts'

/** The part of a lab that a simulation needs. */
export interface Engine<T extends LabTypes> {
  /** The lab’s version that the handlers follow. Defaults to the latest. */
  readonly version?: string
  /** Processing time per message. Only affects processes that are slowed down. */
  readonly handling?: Micros
  readonly protocol: Protocol<T>
  /** Set if `env.exit()` stands for a shutdown, not for a crash. It changes only the words for it. */
  readonly exitIsShutdown?: boolean
  /** Derives a process's decision from its last one and a traced rule. It must change neither of them, nor `state`. */
  decide?(last: T['decision'] | null, test: Traced<T>, state: T['state']): T['decision'] | null
  /** Why this message cannot be edited or forged as `from`, or null if it can. By default all messages can. */
  mayReplace?(message: T['message'], from: ProcessId, world: World<T>): string | null
  /** The n-th operation of a workload. */
  workload(random: Random, n: number, settings: Workload, config: T['config'], labVersion?: number): T['operation']
}

/**
 * A running simulation's state and the kernel's shared operations: copy-on-write of machines, numbering and hashing
 * events, and scheduling. Internal to the kernel; other code uses `Simulation`.
 */
export class Core<T extends LabTypes> {
  readonly engine: Engine<T>
  readonly seed: number
  readonly labVersion: number
  readonly handling: Micros
  readonly sites: Setup<T>['sites']
  readonly #clocks: ClockSettings | undefined
  now: Micros = 0
  seq = 0
  steps = 0
  stepsHere = 0
  order = 0
  commandsDone = 0
  hash1 = 0x6a09e667 | 0
  hash2 = 0xbb67ae85 | 0
  /** The processes of each role that the run began with. */
  readonly founders: ReadonlyMap<string, readonly ProcessId[]>
  config: T['config']
  network: NetworkSettings
  disk: DiskSettings
  workload: Workload | null = null
  workGeneration = 0
  workCount = 0
  agenda: Agenda<Due<T>>
  /** Held messages, in arrival order. */
  tray: HeldFlight<T>[] = []
  /** Number of links that override the `hold` setting. */
  ownHolds = 0
  /** Whether a latency has been set between groups. A client that moves then gets its server's, as with sites. */
  hasGroups = false
  /** When the run was frozen, or `OFF`. */
  frozenAt: Micros = OFF
  /** The members of `Env` that handlers have used, as bits of `USES`. Only a search reads and resets it. */
  uses = 0
  machines: Machine<T>[] = []
  indexOf = new Map<ProcessId, number>()
  /** Process ids by index. In a large cluster, reading the id from the machine would cost a cache miss. */
  ids: ProcessId[] = []
  roleIds = new Map<string, ProcessId[]>()
  /** Bit mask of observed event types. Other events are numbered and hashed but not allocated. */
  wanted = 0
  /** Whether the observer needs event causes. */
  causal = false
  /** Whether the observer needs message ids. */
  named = false
  fresh: Event<T>[] = []
  /** Copy-on-write token: machines with this owner may be mutated. Replaced at every checkpoint. */
  owner: object = {}
  directoryOwner: object = this.owner
  trayOwner: object = this.owner
  readonly #ahead = new ReadAhead<T>()
  #sender: ProcessId = ''
  #senderIndex = -1
  readonly #farStreams: LinkStreams
  readonly #streams: (Stream | undefined)[] = Array.from({ length: FEW * FEW }, () => undefined)

  /** Whether `Engine.decide` is called. A simulation that continues from a checkpoint inherits this. */
  keepsDecisions = false

  constructor(engine: Engine<T>, setup: Setup<T>) {
    this.engine = engine
    this.handling = engine.handling ?? 0
    this.sites = setup.sites
    this.#clocks = setup.clocks
    this.labVersion = Number(engine.version ?? Number.POSITIVE_INFINITY)
    this.seed = setup.seed
    this.#farStreams = new LinkStreams(setup.seed)
    this.config = setup.config
    this.network = setup.network
    this.disk = setup.disk
    this.founders = byRole(setup.processes)
    this.agenda = this.#agendaOf()
  }

  addMachine(setup: ProcessSetup): Machine<T> {
    assert(!this.indexOf.has(setup.id), `two processes are called ${setup.id}`)
    const process = must(this.engine.protocol.roles[setup.role], `role ${setup.role}`)
    const machine = newMachine(setup, this.machines.length, process, stream(this.seed, setup.id), this.owner)
    if (this.#clocks !== undefined && process.trueClock !== true)
      machine.clock = drawClock(this.#clocks, stream(this.seed, `${setup.id} clock`), this.now)
    this.machines.push(machine)
    this.register(machine)
    return machine
  }

  /** Adds a machine to the lookup tables, which are shared with checkpoints and copied on write. */
  register(machine: Machine<T>): void {
    if (this.directoryOwner !== this.owner) {
      this.indexOf = new Map(this.indexOf)
      this.ids = this.ids.slice()
      this.roleIds = new Map([...this.roleIds].map(([role, ids]) => [role, ids.slice()]))
      this.directoryOwner = this.owner
    }
    this.indexOf.set(machine.id, machine.index)
    this.ids[machine.index] = machine.id
    const ids = this.roleIds.get(machine.setup.role)
    if (ids === undefined) this.roleIds.set(machine.setup.role, [machine.id])
    else ids.push(machine.id)
  }

  /** Returns a writable machine, copying it first if a checkpoint shares it. */
  own(index: number): Machine<T> {
    const machine = this.machines[index] as Machine<T>
    if (machine.owner === this.owner) return machine
    const copy = copyMachine(machine, this.owner)
    this.machines[index] = copy
    return copy
  }

  /** Returns a writable tray, copying it first if a checkpoint shares it. */
  ownTray(): HeldFlight<T>[] {
    if (this.trayOwner !== this.owner) this.setTray(this.tray.slice())
    return this.tray
  }

  setTray(tray: HeldFlight<T>[]): void {
    this.tray = tray
    this.trayOwner = this.owner
  }

  /** Whether any link may be holding messages. */
  get holding(): boolean {
    return this.ownHolds > 0 || this.network.hold === true || this.frozen
  }

  get frozen(): boolean {
    return this.frozenAt !== OFF
  }

  /** The instant that the processes' clocks show. */
  get clockTime(): Micros {
    return this.frozenAt === OFF ? this.now : this.frozenAt
  }

  /** Returns the sender's id and caches its index, because most messages are answered immediately. */
  senderAt(index: number): ProcessId {
    this.#senderIndex = index
    return (this.#sender = this.ids[index] as ProcessId)
  }

  /** In a large cluster, prefetches the receiver of a message that was just sent. Replies are skipped. */
  prefetchReceiver(from: Machine<T>, to: number): void {
    if (this.machines.length < LARGE_CLUSTER || to === this.#senderIndex) return
    if (from.process.nextRecipient !== undefined) return
    this.#ahead.sent(from.index, to, this.machines)
  }

  placeOf(id: ProcessId): number | undefined {
    if (id === this.#sender) return this.#senderIndex
    const guess = numberIn(id) - 1
    return this.ids[guess] === id ? guess : this.indexOf.get(id)
  }

  find(id: ProcessId): Machine<T> | null {
    const index = this.indexOf.get(id)
    return index === undefined ? null : (this.machines[index] as Machine<T>)
  }

  linkTo(machine: Machine<T>, to: number): OutLink {
    machine.links ??= new Map()
    const known = machine.links.get(to)
    if (known !== undefined) return known
    const link = makeLink({ to, cut: false, cutSeq: 0, own: null })
    machine.links.set(to, link)
    return link
  }

  /** The ordering and bandwidth state of a link, created on first use. */
  queueTo(machine: Machine<T>, to: number): LinkQueue {
    machine.turns ??= new Map()
    const known = machine.turns.get(to)
    if (known !== undefined) return known
    const turn = makeLinkQueue({ lastArrival: 0, freeAt: 0 })
    machine.turns.set(to, turn)
    return turn
  }

  /**
   * A link's random stream, derived from the seed and both ids. Cached among the first `FEW` processes; otherwise valid
   * only until the next call.
   */
  linkStream(from: Machine<T>, to: number): Stream {
    if (from.index >= FEW || to >= FEW) return this.#farStreams.of(from.index, from.id, this.ids[to] as ProcessId)
    const place = from.index * FEW + to
    return (this.#streams[place] ??= linkStream(this.seed, from.id, this.ids[to] as ProcessId))
  }

  /** Numbers an event and adds it to the fingerprint. `a`, `b` and `c` encode its contents. */
  record(code: number, a: number, b: number, c: number): number {
    const low = this.now | 0
    const high = (this.now / 4294967296) | 0
    const head = (code << 24) ^ a
    this.hash1 = mix(mix(mix(mix(this.hash1, low), head), b), c)
    let h = Math.imul(this.hash2 ^ c, 0x9e3779b1)
    h = Math.imul(h ^ (h >>> 15) ^ b, 0x27d4eb2f)
    h = Math.imul(h ^ (h >>> 13) ^ head, 0x165667b1)
    h = Math.imul(h ^ (h >>> 16) ^ low, 0x7feb352d) ^ high
    this.hash2 = h ^ (h >>> 14)
    return ++this.seq
  }

  /** Whether this event type is observed. */
  wants(code: number): boolean {
    return (this.wanted & (1 << code)) !== 0
  }

  emit(event: Event<T>): void {
    this.fresh.push(event)
  }

  /** The event before this one in the same process. */
  causesAt(machine: Machine<T>, seq = 0, kind: Cause['kind'] = 'process'): readonly Cause[] {
    if (!this.causal) return NO_CAUSES
    const causes: Cause[] = machine.lastSeq === 0 ? [] : [{ seq: machine.lastSeq, kind: 'process' }]
    if (seq !== 0) causes.push({ seq, kind })
    return causes
  }

  /** Replaces the agenda with these entries. */
  refill(entries: Entries<Due<T>>): void {
    this.agenda = this.#agendaOf(entries)
  }

  nextOrder(): number {
    return this.order++
  }

  /** An order for deferred entries that puts them ahead of others due at the same instant. */
  waitedOrder(): number {
    return this.order++ - AHEAD
  }

  #agendaOf(entries?: Entries<Due<T>>): Agenda<Due<T>> {
    const placeOf = (id: ProcessId): number | undefined => this.placeOf(id)
    const soon = (items: readonly (Due<T> | undefined)[], count: number): void =>
      this.#ahead.soon(items, count, this.machines, placeOf)
    return new Agenda<Due<T>>(entries, (first) => new CalendarQueue(first, soon))
  }

  /** The message id for an event, or '' if the observer does not need ids. */
  nameOf(flight: Flight<T>): MessageId {
    return this.named ? this.flightId(flight) : ''
  }

  flightId(flight: Flight<T>): MessageId {
    const from = this.machines[flight.from] as Machine<T>
    const to = this.machines[flight.to] as Machine<T>
    return messageId(from.id, to.id, flight.n, flight.course.copy)
  }
}

/** The numeric suffix of an id, used to guess its index. Most runs number their processes consecutively. */
function numberIn(id: ProcessId): number {
  let number = 0
  for (let i = 1; i < id.length; i++) number = number * 10 + id.charCodeAt(i) - ZERO
  return number > 0 && number <= MOST ? number : 1
}

const ZERO = 48
/** The largest suffix that is used as a guess. */
const MOST = 1_000_000

function byRole(processes: readonly ProcessSetup[]): Map<string, ProcessId[]> {
  const roles = new Map<string, ProcessId[]>()
  for (const { id, role } of processes) {
    const ids = roles.get(role)
    if (ids === undefined) roles.set(role, [id])
    else ids.push(id)
  }
  return roles
}

const FEW = 16
const LARGE_CLUSTER = 1_000
const AHEAD = 1_099_511_627_776

/** The fields that a checkpoint stores without a deep copy. */
export function coreData<T extends LabTypes>(core: Core<T>) {
  const { now, seq, steps, stepsHere, order, commandsDone, hash1, hash2 } = core
  const { config, network, disk, workload, workGeneration, workCount, indexOf, ids, roleIds } = core
  const counters = { now, seq, steps, stepsHere, order, commandsDone, hash1, hash2 }
  const settings = { config, network, disk, workload, workGeneration, workCount, indexOf, ids, roleIds }
  const { tray, ownHolds, hasGroups, frozenAt, keepsDecisions } = core
  return { ...counters, ...settings, tray, ownHolds, hasGroups, frozenAt, keepsDecisions }
}
export type CoreData<T extends LabTypes> = ReturnType<typeof coreData<T>>

const NO_CAUSES: readonly Cause[] = Object.freeze([])
