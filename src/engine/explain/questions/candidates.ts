import type { Micros } from '../../../base/units.ts'
import type { OperationRecord } from '../../../check/history.ts'
import { accessOf } from '../../../check/ledger/store-access.ts'
import type { Focus } from '../../../features/cause/question.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { Explainer } from '../../../features/narration/explain.ts'
import { isBad, type RunOutcome } from '../../../features/outcome/result.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import type { EventLine } from '../../messages.ts'
import { subjectOfLoss } from '../../outcome/losses.ts'
import type { Timeline } from '../../timeline/timeline.ts'

/** Something that a reader may want to ask about. It is listed if the lab has a question for it. */
export interface Candidate {
  subject: Subject
  /** The time of an event, which saves looking it up. */
  at?: Micros
  /** Bad news or the user's request. It is listed also without a drawing, and beside others that are much like it. */
  isVital?: boolean
}

/** Of events that are told in the same words, apart from names and numbers, only the latest few are tried. */
const MOST_ALIKE = 3
const MOST_EVENTS = 30
const MOST_REQUESTS = 4
const MOST_PROCESSES = 6
const MOST_ITEMS = 4
const MOST_KEYS = 12
/** How far back the lists of events and requests are read. */
const MOST_READ = 2_000

/** The things that a run offers to ask about. */
export class Candidates {
  readonly #timeline: Timeline
  readonly #explainer: Explainer<LabTypes> | undefined
  /** Newest first. */
  readonly #lines: EventLine[]
  readonly #requests: OperationRecord[]

  constructor(timeline: Timeline, explainer: Explainer<LabTypes> | undefined) {
    const { chronicle, witness, seq: now } = timeline
    const { stories } = witness.near ?? chronicle
    this.#timeline = timeline
    this.#explainer = explainer
    this.#lines = latest(stories.filter(({ seq, kind, isRoutine }) => seq <= now && !kind && !isRoutine))
    this.#requests = latest(chronicle.history.records.filter(({ callSeq }) => callSeq <= now))
  }

  /** The keys that were used last, in alphabetical order. */
  keys(): string[] {
    const asked = this.#requests.flatMap((one) => this.#keyOf(one) || [])
    const told = this.#lines.flatMap(({ keys = [] }) => keys)
    return [...new Set([...asked, ...told])].slice(0, MOST_KEYS).toSorted()
  }

  /** The most important first: bad news, the user's requests, turns, other results and decisions, and present states. */
  ranked(outcome: RunOutcome, focus: Focus | null): Candidate[] {
    const fits = ({ subject }: Candidate) => focus === null || this.#concerns(subject, focus)
    const results = (isWanted: boolean) =>
      outcome
        .flatMap((one) => (one.subject && isBad(one) === isWanted ? { subject: one.subject, isVital: isWanted } : []))
        .filter(fits)
    const { lab, ledger } = this.#timeline
    const { opensAt } = lab.defaults
    const lines = this.#lines.filter(
      ({ about, keys = [] }) => focus === null || (focus.type === 'key' ? keys : about).includes(focus.name),
    )
    const own = new Set(ledger.ownRequests().map(({ id }) => id))
    const requests = (isOwn: boolean) =>
      this.#requests
        .filter(
          (one) => own.has(one.id) === isOwn && (focus === null ? one.call > opensAt || isOwn : this.#isOf(one, focus)),
        )
        .slice(0, MOST_REQUESTS)
        .map(({ id }): Candidate => ({ subject: { type: 'operation', id }, isVital: isOwn }))
    const states = this.#states(focus)
    return [
      ...results(true),
      ...this.#losses().filter(fits),
      ...(focus?.type === 'process' ? states.slice(0, 1) : []),
      ...requests(true),
      ...varied(lines.filter(isTurn)),
      ...results(false),
      ...varied(lines.filter((line) => !isTurn(line) && line.at > opensAt)),
      ...states,
      ...requests(false),
    ]
  }

  /** The outcome names only the first of them. */
  #losses(): Candidate[] {
    const lost = this.#timeline.ledger.lostWrites().slice(-MOST_REQUESTS).toReversed()
    return lost.map((one) => ({ subject: subjectOfLoss(one), isVital: true }))
  }

  /** The processes, those of the latest events first. A narrowed list also has their items. */
  #states(focus: Focus | null): Candidate[] {
    const { world } = this.#timeline
    const itemsOf = (process: ProcessId) => this.#explainer?.items?.(world, process) ?? []
    const state = (process: ProcessId): Candidate => ({ subject: { type: 'process', process } })
    const item = (process: ProcessId, name: string): Candidate => ({ subject: { type: 'item', process, name } })
    if (focus?.type === 'process') {
      const items = world.has(focus.name) ? itemsOf(focus.name).slice(0, MOST_ITEMS) : []
      return [state(focus.name), ...items.map((name) => item(focus.name, name))]
    }
    const all = [...new Set([...this.#lines.flatMap(({ about }) => about), ...world.processes.map(({ id }) => id)])]
    const present = all.filter((id) => world.has(id))
    if (focus === null) return present.slice(0, MOST_PROCESSES).map(state)
    const holders = present.filter((id) => itemsOf(id).includes(focus.name))
    return holders.slice(0, MOST_PROCESSES).map((id) => item(id, focus.name))
  }

  #keyOf(record: OperationRecord): string | undefined {
    const { history } = this.#timeline.lab
    // A request that has failed has no access, but the same request without its answer has.
    return history && accessOf(history, { ...record, return: null, returnSeq: null, outcome: null })?.key
  }

  #isOf(record: OperationRecord, { type, name }: Focus): boolean {
    return name === (type === 'key' ? this.#keyOf(record) : record.client)
  }

  #concerns(subject: Subject, focus: Focus): boolean {
    const isAmong = (processes: readonly ProcessId[] = [], keys: readonly (string | undefined)[] = []) =>
      (focus.type === 'key' ? keys : processes).includes(focus.name)
    switch (subject.type) {
      case 'operation':
        return this.#requests.some((one) => one.id === subject.id && this.#isOf(one, focus))
      case 'event':
        return this.#lines.some(({ seq, about, keys }) => seq === subject.seq && isAmong(about, keys))
      case 'headline':
        return isAmong(subject.about, [subject.key])
      case 'item':
        return isAmong([subject.process], [subject.name])
      default:
        return 'process' in subject && isAmong([subject.process])
    }
  }
}

const isTurn = (line: EventLine): boolean => line.isTurn === true || line.tone === 'bad'

const latest = <One>(all: readonly One[]): One[] => all.slice(-MOST_READ).toReversed()

/** A sentence without its values, quotations and numbers, including those in names such as n3. */
export const shapeOf = (text: string): string => text.replaceAll(/\S+\s=\s\S+|“.*?”|[\d.]*\d/g, '#')

/** The latest line of each kind, then the one before it of each kind, and so on. */
function varied(lines: readonly EventLine[]): Candidate[] {
  const counts = new Map<string, number>()
  const ranked = lines.map((line) => {
    const kind = line.fact ?? shapeOf(line.text)
    const rank = counts.get(kind) ?? 0
    counts.set(kind, rank + 1)
    return { line, rank }
  })
  return ranked
    .filter(({ rank }) => rank < MOST_ALIKE)
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, MOST_EVENTS)
    .map(({ line: { seq, at } }) => ({ subject: { type: 'event', seq }, at }))
}
