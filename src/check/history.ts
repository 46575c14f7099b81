import type { Micros } from '../base/units.ts'
import type { Event, EventOf } from '../kernel/event.ts'
import type { LabTypes, OperationId, ProcessId } from '../kernel/types.ts'
import type { AnswerFinding } from './answers/judged-answer.ts'

/** One operation as its client saw it. */
export interface OperationRecord {
  id: OperationId
  client: ProcessId
  what: unknown
  call: Micros
  callSeq: number
  /** Null while it has not returned. */
  return: Micros | null
  returnSeq: number | null
  outcome: unknown
  /** Invoked by a command, not by the workload. */
  byCommand?: true
  /** What the ledger has found wrong with its answer, oldest first. */
  findings?: readonly AnswerFinding[]
}

/** Client operations in call order. The input of every consistency check. */
export class History {
  #records: OperationRecord[]
  readonly #places = new Map<OperationId, number>()

  /** @param records The initial records. */
  constructor(records: readonly OperationRecord[] = []) {
    this.#records = records.slice()
    this.#index()
  }

  get records(): readonly OperationRecord[] {
    return this.#records
  }

  /** @param byCommand Whether a command, rather than the workload, invoked the operation. */
  add<T extends LabTypes>(event: Event<T>, byCommand = false): void {
    if (event.type === 'invoked') this.#begin(event, byCommand)
    else if (event.type === 'completed') this.#finish(event)
  }

  /** Adds a finding to an operation, if that is still kept. */
  mark(id: OperationId, finding: AnswerFinding): void {
    const place = this.#places.get(id)
    if (place !== undefined) this.#records[place] = withFinding(this.#records[place] as OperationRecord, finding)
  }

  /** Discards everything after event number `seq`. */
  truncate(seq: number): void {
    let kept = this.#records.length
    while (kept > 0 && (this.#records[kept - 1] as OperationRecord).callSeq > seq) kept--
    this.#records.length = kept
    this.#records = this.#records.map((record) => recordAt(record, seq))
    this.#index()
  }

  /** Discards all other records. */
  keep(records: readonly OperationRecord[]): void {
    this.#records = records.slice()
    this.#index()
  }

  find(id: OperationId): OperationRecord | null {
    return this.#records[this.#places.get(id) ?? -1] ?? null
  }

  #index(): void {
    this.#places.clear()
    for (const [i, { id }] of this.#records.entries()) this.#places.set(id, i)
  }

  #begin(event: EventOf<LabTypes, 'invoked'>, byCommand: boolean): void {
    this.#places.set(event.operation, this.#records.length)
    this.#records.push(begunRecord(event, byCommand))
  }

  #finish(event: EventOf<LabTypes, 'completed'>): void {
    const place = this.#places.get(event.operation)
    const record = place === undefined ? undefined : this.#records[place]
    if (place !== undefined && record?.returnSeq === null) this.#records[place] = endedRecord(record, event)
  }
}

export function begunRecord(event: EventOf<LabTypes, 'invoked'>, byCommand: boolean): OperationRecord {
  const record: OperationRecord = {
    id: event.operation,
    client: event.process,
    what: event.what,
    call: event.at,
    callSeq: event.seq,
    return: null,
    returnSeq: null,
    outcome: null,
  }
  if (byCommand) record.byCommand = true
  return record
}

export function endedRecord(record: OperationRecord, event: EventOf<LabTypes, 'completed'>): OperationRecord {
  const { id, client, what, call, callSeq } = record
  const ended = { id, client, what, call, callSeq, return: event.at, returnSeq: event.seq, outcome: event.outcome }
  return record.byCommand ? { ...ended, byCommand: true } : ended
}

export const withFinding = (record: OperationRecord, finding: AnswerFinding): OperationRecord => ({
  ...record,
  findings: [...(record.findings ?? []), finding],
})

/** The last event that changed a record. */
export const lastChangeOf = ({ callSeq, returnSeq, findings }: OperationRecord): number =>
  Math.max(returnSeq ?? callSeq, findings?.at(-1)?.seq ?? 0)

/** A record as it was just after event `seq`, by which it had begun. */
export function recordAt(record: OperationRecord, seq: number): OperationRecord {
  if (lastChangeOf(record) <= seq) return record
  const { findings = [], ...rest } = record
  if ((record.returnSeq ?? 0) > seq) return { ...rest, return: null, returnSeq: null, outcome: null }
  const known = findings.filter((finding) => finding.seq <= seq)
  return known.length === 0 ? rest : { ...rest, findings: known }
}

/** Whether no operation has been trimmed, judged by each client's sequence numbers. */
export function isWhole(records: readonly OperationRecord[]): boolean {
  const counts = new Map<string, number>()
  return records.every(({ id, client }) => {
    const count = (counts.get(client) ?? 0) + 1
    counts.set(client, count)
    return id === `${client}#${count}`
  })
}
