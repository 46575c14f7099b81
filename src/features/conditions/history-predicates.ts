import { isWhole, type OperationRecord } from '../../check/history.ts'
import { judgeLevels, type Ladder, type Level, LEVELS } from '../../check/consistency/levels.ts'
import { LINEARIZABILITY } from '../../check/linearizability/linearizable.ts'
import { HistoryCheck } from '../../check/linearizability/history-check.ts'
import { type HistoryReader, readRecords } from '../../check/reader.ts'
import { outputText } from '../../check/words.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { Predicate, Seen } from '../definition/parts/predicate.ts'

export const HISTORY = 'history is linearizable'
export const KEEPS = 'history keeps LEVEL'

/** Whether the condition is a single history predicate. These never become true again after being false. */
export const isAboutHistory = (condition: string): boolean =>
  condition === HISTORY || /^history keeps [\w-]+$/.test(condition)

/** Predicates about client histories, for labs whose histories can be checked. */
export function historyPredicates(reader: HistoryReader): readonly Predicate<LabTypes>[] {
  const vacuous = (_world: unknown, _args: unknown, seen: Seen) => emptyHistory(reader, seen)
  return [
    ...(reader.promises === 'linearizable' ? [{ ...linearizablePredicate, vacuous }] : []),
    {
      pattern: KEEPS,
      says: `Nothing so far breaks this level (${LEVELS.join(', ')}) or a weaker one. Once it is false it stays so: as an expectation it means always.`,
      noted: true,
      words: LEVELS,
      vacuous,
      holds: (_world, [level], seen) => keeps(reader, level as Level, seen),
    },
    {
      pattern: 'OPERATION returned VALUE',
      says: 'The client was told this: a value, `nothing`, or `ok` for a write; siblings are `"1 beside 2"`.',
      noted: true,
      holds(_world, [id, value], seen) {
        const answer = answerTo(reader, id as string, seen)
        return answer?.type === 'returned' && outputText(reader.input(answer.what), answer.output) === value
      },
    },
    {
      pattern: 'OPERATION is unknown',
      says: 'The client stopped waiting or was refused, and the operation may still have happened.',
      noted: true,
      holds: (_world, [id], seen) => answerTo(reader, id as string, seen)?.type === 'unknown',
    },
  ]
}

const linearizablePredicate: Predicate<LabTypes> = {
  pattern: HISTORY,
  says: 'One order of all operations so far explains every answer. Once it is false it stays so: expect it always.',
  holds: (_world, _args, seen) =>
    !seen.violations.some((v) => v.monitor === LINEARIZABILITY) &&
    !seen.undecided().includes(LINEARIZABILITY) &&
    // A monitor shows a break that is no violation.
    seen.shown?.(LINEARIZABILITY) !== true,
}

/** Any order explains operations that have no result. */
function emptyHistory(reader: HistoryReader, { history }: Seen): string | null {
  const records = history?.records ?? []
  if (records.some((one) => one.return !== null && reader.answer(one.outcome, one.what).type === 'returned'))
    return null
  return `no operation has ${records.some((one) => one.return !== null) ? 'succeeded' : 'ended'}`
}

function answerTo(reader: HistoryReader, id: string, seen: Seen) {
  const { done, outcome, what } = seen.outcome(id)
  return done ? { ...reader.answer(outcome, what), what } : null
}

/** Caches the last checked history for each `Seen`. */
const judged = new WeakMap<Seen, { records: readonly OperationRecord[]; ladder: Ladder | null }>()

/** Returns false if the start of a long history was discarded, because it cannot be checked then. */
function keeps(reader: HistoryReader, level: Level, seen: Seen): boolean {
  const records = seen.history?.records ?? []
  let known = judged.get(seen)
  if (known === undefined || !isSame(known.records, records)) {
    known = { records: records.slice(), ladder: isWhole(records) ? ladderOf(reader, records) : null }
    judged.set(seen, known)
  }
  const verdict = known.ladder?.rungs.find((rung) => rung.level === level)?.verdict
  return level === 'linearizable' ? verdict === 'ok' : verdict !== undefined && verdict !== 'broken'
}

const isSame = (a: readonly OperationRecord[], b: readonly OperationRecord[]): boolean =>
  a.length === b.length && a.every((record, i) => record === b[i])

/** The consistency levels that these operations satisfy. Null if the model is not a store. */
export function ladderOf(reader: HistoryReader, records: readonly OperationRecord[]): Ladder | null {
  const { operations } = readRecords(reader, records)
  return judgeLevels(reader.model, operations, new HistoryCheck(reader.model, operations).finish())
}
