import type { OperationRecord } from './history.ts'
import type { Level } from './consistency/levels.ts'
import type { AnyModel, Operation } from './operation.ts'

/** Translates a lab's operations and outcomes for the history checker. */
export interface HistoryReader<What = unknown, Outcome = unknown> {
  readonly model: AnyModel
  /** The consistency level that the store promises. Breaking a stronger level is shown, but is no violation. */
  readonly promises: Level
  /** The cluster that answered, if an operator can replace one. Nothing is promised between two clusters. */
  cluster?(outcome: Outcome): number | undefined
  /** The operation as the model's input. */
  input(what: What): unknown
  /** The outcome as the model's output. */
  answer(outcome: Outcome, what: What): Answer
  /** An operation in a few words: `x ← 5`. */
  describe(what: What): string
}

export type Answer =
  | { type: 'returned'; output: unknown }
  /** The operation may have taken effect, may take effect later, or never. */
  | { type: 'unknown' }
  /** It did not happen and never will. */
  | { type: 'never' }

/** A run's operations for `checkHistory`, in call order, each with its record. */
export function readRecords(
  reader: HistoryReader,
  records: readonly OperationRecord[],
): { operations: Operation[]; records: OperationRecord[] } {
  const operations: Operation[] = []
  const kept: OperationRecord[] = []
  for (const record of records) {
    const operation = readRecord(reader, record)
    if (operation === null) continue
    operations.push(operation)
    kept.push(record)
  }
  return { operations, records: kept }
}

/** One operation, or null for one that did not happen. */
export function readRecord(reader: HistoryReader, record: OperationRecord): Operation | null {
  const { client, call, what } = record
  const input = reader.input(what)
  const answer = record.return === null ? undefined : reader.answer(record.outcome, what)
  if (answer?.type === 'returned') return { client, call, return: record.return, input, output: answer.output }
  return answer?.type === 'never' ? null : { client, call, return: null, input }
}
