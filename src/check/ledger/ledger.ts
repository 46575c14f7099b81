import { Log } from '../../base/log.ts'
import type { Micros } from '../../base/units.ts'
import { type Event, type EventOf, eventCode, eventSet, HANDLED } from '../../kernel/event.ts'
import { isPreparation } from '../../kernel/run.ts'
import { Simulation } from '../../kernel/simulation.ts'
import type { LabTypes, OperationId, ProcessId, World } from '../../kernel/types.ts'
import { type AnswerFinding, isLostWrite, type WrongAnswer } from '../answers/judged-answer.ts'
import { begunRecord, endedRecord, type OperationRecord, withFinding } from '../history.ts'
import { LINEARIZABILITY } from '../linearizability/linearizable.ts'
import type { Violation, Watch } from '../monitor.ts'
import type { HistoryReader } from '../reader.ts'
import { itemsOf } from './chain.ts'
import { isPlainlyFresh, type KeyHistory, NO_HISTORY, proofAgainst, withAccess } from './key-history.ts'
import { type LostWrite, SavedWrites } from './saved-writes.ts'
import { type Access, accessOf } from './store-access.ts'
import type { Answered, Instant, Store, Write } from './store.ts'
import { noTotals, oneMore, type Totals } from './totals.ts'

/** The parts of a lab that the ledger needs. */
export interface LedgerLab {
  readonly history?: HistoryReader
  store?(config: object): Store<LabTypes> | undefined
  outcomeText(outcome: unknown): { verdict: 'ok' | 'failed' | 'open' }
}

/** Who made a request: the user or a script, the commands that prepare a run, or the workload. */
type Maker = 'user' | 'preparation' | 'workload'

interface Open {
  record: OperationRecord
  maker: Maker
  finding?: AnswerFinding
  made?: readonly Write<unknown>[]
}

interface Found {
  operation: OperationId
  finding: AnswerFinding
}

const ALWAYS = eventSet(['commanded', 'refused', 'invoked', 'completed', 'noted', 'crashed', 'wiped'])
const HANDLERS = eventSet(HANDLED)

/**
 * What a run's clients were told. It enters each request when it ends, judges its answer once, and follows each
 * confirmed write until it is replaced or lost. Like the monitors, it is copied into every checkpoint.
 */
export class Ledger {
  readonly wants: number
  readonly #lab: LedgerLab
  readonly #config: object
  readonly #store: Store<LabTypes> | undefined
  #open = new Map<OperationId, Open>()
  #trigger: Event<LabTypes> | null = null
  #command: { client: ProcessId; maker: Maker } | null = null
  /** The user's requests that are over. A later finding adds another version of the record. */
  #own = new Log<OperationRecord>()
  #others = noTotals()
  #answered = 0
  #keys = new Map<string, KeyHistory>()
  #writes: SavedWrites
  /** The wrong answers that each monitor listed when it was last asked. */
  #reported: readonly (readonly WrongAnswer[])[] = []
  /** The last request that was counted as wrong, because two sources can report one answer. */
  #lastWrong: OperationId | null = null
  /** The findings of the present event. */
  #found: Found[] = []

  constructor(lab: LedgerLab, config: object) {
    this.#lab = lab
    this.#config = config
    this.#store = lab.store?.(config)
    this.#writes = new SavedWrites(this.#store)
    this.wants = ALWAYS | eventSet(this.#store?.on ?? [])
  }

  /** Enters the data that the run starts with. Call it when all processes have booted. */
  begin(world: World<LabTypes>): void {
    for (const write of this.#store?.initial?.(world) ?? []) {
      this.#writes.addInitial(write)
      this.#keys.set(write.key, { ...NO_HISTORY, droppedBy: 0 })
    }
  }

  /** The user's requests, open or ended, in the order in which they were made. */
  ownRequests(): OperationRecord[] {
    const ended = new Map(this.#own.slice().map((record) => [record.id, record]))
    const open = [...this.#open.values()].flatMap(({ record, maker }) => (maker === 'user' ? record : []))
    return [...ended.values(), ...open].toSorted((a, b) => a.callSeq - b.callSeq)
  }

  /** False once a request has ended, or its client has crashed. */
  isOpen(operation: OperationId): boolean {
    return this.#open.has(operation)
  }

  /** Whether a write has taken effect, whatever its client was told. Undefined if the lab cannot tell. */
  hasTakenEffect(record: OperationRecord, world: World<LabTypes>): boolean | undefined {
    const access = this.#lab.history && accessOf(this.#lab.history, record)
    return access?.does === 'write' ? this.#store?.hasTakenEffect?.(access, world) : undefined
  }

  /** How many requests have ended, whoever made them. */
  get answered(): number {
    return this.#answered
  }

  get others(): Readonly<Totals> {
    return this.#others
  }

  /** Oldest first. */
  lostWrites(): LostWrite[] {
    return this.#writes.lost.slice()
  }

  /** The writes that were lost for a while, oldest first. */
  returnedWrites(): LostWrite[] {
    return this.#writes.returned.slice()
  }

  get lostCount(): number {
    return this.#writes.lost.length
  }

  /** Whether the topic looks for lost writes at all. */
  get looksForLosses(): boolean {
    return this.#store !== undefined
  }

  /** Whether no write can be lost apart from those that are listed. */
  get knowsAllLosses(): boolean {
    return this.#writes.isChecked
  }

  /** The keys with a write of which it cannot tell yet whether it is lost. */
  get unsureKeys(): string[] {
    return this.#writes.unsureKeys
  }

  get hasSavedWrites(): boolean {
    return this.#writes.hasAny
  }

  /**
   * Returns what this event has shown about requests.
   * @param watch The monitors, which have already seen the event.
   * @param known How many violations they had reported before it.
   */
  observe(
    event: Event<LabTypes>,
    world: World<LabTypes>,
    watch: Watch<LabTypes>,
    known: number,
    code = eventCode(event.type),
  ): readonly Found[] {
    if (this.#found.length > 0) this.#found = []
    const kind = 1 << code
    const wanted = this.#writes.isUnsure ? this.wants | watch.wants : this.wants
    if ((wanted & kind) !== 0 || watch.violations.length > known) this.#enter(event, world, watch, known, kind)
    if ((watch.reportsAnswersOn & kind) !== 0) this.#askMonitors(watch)
    return this.#found
  }

  copy(): Ledger {
    const twin = new Ledger(this.#lab, this.#config)
    twin.#open = new Map(this.#open)
    twin.#command = this.#command
    twin.#trigger = this.#trigger
    twin.#own = this.#own.copy()
    twin.#others = { ...this.#others }
    twin.#answered = this.#answered
    twin.#keys = new Map(this.#keys)
    twin.#writes = this.#writes.copy()
    twin.#reported = this.#reported
    twin.#lastWrong = this.#lastWrong
    return twin
  }

  #enter(event: Event<LabTypes>, world: World<LabTypes>, watch: Watch<LabTypes>, known: number, kind: number): void {
    const answer = this.#follow(event, world, watch, known)
    if (this.#store === undefined) return
    if ((HANDLERS & kind & this.wants) !== 0) this.#trigger = event
    const now: Instant<LabTypes> = {
      event,
      world,
      trigger: this.#trigger,
      isViolation: watch.violations.length > known,
      hasLosses: this.lostCount > 0,
      isAtRisk: this.#writes.isAtRisk,
      shown: watch.shown,
      mayHaveWritten: this.#mayHaveWritten,
    }
    const learned = this.#store.learns?.(now)
    const open = learned && this.#open.get(learned.operation)
    if (open) this.#open.set(learned.operation, { ...open, made: (open.made ?? []).concat(learned.write) })
    const confirmed = this.#store.confirms(now, answer)
    const begun = answer?.record.callSeq ?? (this.#trigger?.type === 'acted' ? this.#trigger : event).seq
    if (confirmed !== null)
      for (const write of 'key' in confirmed ? [confirmed] : confirmed)
        this.#writes.confirm(write, answer?.record.id ?? null, begun, now, this.#find)
    this.#writes.examine(now, this.#find)
  }

  /** Follows the requests. Returns the one that this event ends. */
  #follow(event: Event<LabTypes>, world: World<LabTypes>, watch: Watch<LabTypes>, known: number) {
    switch (event.type) {
      case 'completed':
        return this.#end(event, world, watch.violations.slice(known))
      case 'invoked':
        this.#begin(event)
        break
      case 'commanded':
        if (event.command.type === 'invoke')
          this.#command = { client: event.command.client, maker: makerOf(event, world) }
        break
      case 'refused':
        this.#command = null
        break
      case 'crashed':
        this.#abandon(event)
        break
      default:
    }
    return null
  }

  #begin(event: EventOf<LabTypes, 'invoked'>): void {
    const maker = this.#command?.client === event.process ? this.#command.maker : 'workload'
    if (maker === 'workload') this.#others.hasWorkload = true
    else this.#command = null
    this.#open.set(event.operation, { record: begunRecord(event, maker !== 'workload'), maker })
  }

  /** A client that crashes never learns the outcome of its open requests. */
  #abandon({ process, at }: EventOf<LabTypes, 'crashed'>): void {
    for (const { record, maker } of this.#open.values()) {
      if (record.client !== process) continue
      this.#close(record, maker, false, at)
      const access = this.#lab.history && accessOf(this.#lab.history, record)
      if (access) this.#judge(access)
    }
  }

  /** The only way out of the open requests, so that each is listed or counted. */
  #close(record: OperationRecord, maker: Maker, isOk: boolean, at: Micros): void {
    this.#open.delete(record.id)
    if (maker === 'user') return this.#own.append(record)
    this.#others.ended++
    if (!isOk) this.#others.failed = oneMore(this.#others.failed, record.id, at)
  }

  #end(
    event: EventOf<LabTypes, 'completed'>,
    world: World<LabTypes>,
    broken: readonly Violation[],
  ): Answered<LabTypes> | null {
    const open = this.#open.get(event.operation)
    if (open === undefined) return null
    this.#answered++
    const { history } = this.#lab
    const record = endedRecord(open.record, event)
    const isOk = this.#lab.outcomeText(event.outcome).verdict === 'ok'
    this.#close(record, open.maker, isOk, event.at)
    const access = history === undefined ? null : accessOf(history, record)
    // A later write then makes it old. Linearizability is judged only by what the clients saw.
    if (access?.end === Infinity && history?.promises !== 'linearizable' && this.hasTakenEffect(record, world))
      access.settled = event.seq
    const proof = access === null ? null : this.#judge(access)
    const { seq, at } = event
    if (open.finding !== undefined) this.#find(record.id, { ...open.finding, seq, at })
    if (proof !== null) {
      const promised = broken.length > 0 || (history?.promises === 'linearizable' && access?.cluster === proof.cluster)
      this.#find(record.id, { verdict: 'stale', promised, seq, at, against: proof.id, newer: proof })
    } else if (isOk && broken.some(({ monitor }) => monitor === LINEARIZABILITY))
      this.#find(record.id, { verdict: 'wrong', promised: true, seq, at })
    return { record, what: record.what, outcome: record.outcome, access, made: open.made ?? [] }
  }

  /** Adds an operation to its key's history. For a stale read, it returns the operation that proves it so. */
  #judge(access: Access): Access | null {
    const { key, does, end } = access
    if (does === 'none' || (does === 'read' && end === Infinity)) return null
    const history = this.#keys.get(key) ?? NO_HISTORY
    if (does === 'read' && isPlainlyFresh(access, history)) return null
    const proof = does === 'read' ? proofAgainst(access, history, this.#openWrites(key)) : null
    const oldest = this.#open.values().next().value
    if (proof === null) this.#keys.set(key, withAccess(history, access, oldest?.record.callSeq ?? Infinity))
    return proof
  }

  #openWrites(key: string): Access[] {
    const { history } = this.#lab
    const writes: Access[] = []
    for (const { record } of this.#open.values()) {
      const access = history && accessOf(history, record)
      if (access?.key === key && access.does !== 'read') writes.push(access)
    }
    return writes
  }

  readonly #mayHaveWritten = (key: string, value: string | null, after = 0): boolean =>
    [...itemsOf(this.#keys.get(key)?.unknown ?? null), ...this.#openWrites(key)].some(
      ({ does, call, values: [written] }) =>
        call > after && (does === 'append' ? value?.endsWith(written ?? '') : (written ?? null) === value),
    )

  /** Enters the wrong answers that monitors have added to their lists. */
  #askMonitors(watch: Watch<LabTypes>): void {
    for (const [i, list] of watch.wrongAnswers().entries()) {
      if (list === undefined) continue
      const before = this.#reported[i] ?? []
      if (list.length === before.length && list.at(-1)?.operation === before.at(-1)?.operation) continue
      this.#reported = Object.assign([...this.#reported], { [i]: list.slice() })
      for (const { operation, ...finding } of list.filter((one) => !before.some(isAbout(one.operation)))) {
        const { promised, seq, at } = finding
        if (isLostWrite(finding)) this.#writes.addLoss({ operation, promised, seq, at })
        this.#find(operation, finding)
      }
    }
  }

  readonly #find = (operation: OperationId, finding: AnswerFinding): void => {
    const open = this.#open.get(operation)
    // A store may take a write from the reply that is about to end its request.
    if (open !== undefined && finding.verdict === 'lost') return void this.#open.set(operation, { ...open, finding })
    this.#found.push({ operation, finding })
    const own = this.#ownRecord(operation)
    if (own !== undefined) return this.#own.append(withFinding(own, finding))
    const { verdict, at, promised } = finding
    if (verdict === 'right' || isLostWrite(finding) || operation === this.#lastWrong) return
    this.#lastWrong = operation
    const kind = verdict === 'lost' ? 'dropped' : 'wrong'
    this.#others[kind] = oneMore(this.#others[kind], operation, at, promised)
  }

  #ownRecord(operation: OperationId): OperationRecord | undefined {
    for (let place = this.#own.length - 1; place >= 0; place--)
      if (this.#own.at(place)?.id === operation) return this.#own.at(place)
    return undefined
  }
}

function makerOf({ index }: EventOf<LabTypes, 'commanded'>, world: World<LabTypes>): Maker {
  const command = world instanceof Simulation ? world.commands.at(index) : undefined
  return command && isPreparation(command) ? 'preparation' : 'user'
}

const isAbout = (operation: OperationId) => (wrong: WrongAnswer) => wrong.operation === operation
