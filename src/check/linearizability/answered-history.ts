import { asked, isBuiltIn } from '../formats/input.ts'
import type { Model, Operation } from '../operation.ts'
import { type CheckOptions, type HistoryVerdict, startCheck } from './linearizability.ts'

/** An `output` of `undefined` says that the answer is unknown. A missing one is for `ignoredAnswers`. */
const hasAnswer = (one: Operation): boolean => one.return !== null && !('output' in one && one.output === undefined)

const nothingToJudge = (lacking: string): string =>
  `expected ${lacking} with an answer, found none, so there is nothing to judge`

/**
 * Why any store would pass this history, or null: no operation has ended, or no look at a value has.
 * @param failed The operations that a file records as having had no effect, which is an answer too.
 */
export function lackingAnswer(operations: readonly Operation[], failed: readonly Operation[] = []): string | null {
  if (failed.length === 0 && operations.every((one) => one.return === null)) return nothingToJudge('an operation')
  const isRead = ({ input }: Operation): boolean => asked(input).type === 'read'
  const answered = [...operations.filter(hasAnswer), ...failed]
  if (answered.some((one) => isRead(one) || asked(one.input).type === 'cas')) return null
  return operations.some(isRead) ? nothingToJudge('a read') : null
}

/**
 * Checks whether a history is linearizable: whether some order of its operations, each taking effect between its call
 * and its return, explains every answer. Throws a TypeError if an operation is invalid or would be misread, or if the
 * history has no answer to judge.
 */
export function checkAnsweredHistory<S, In, Out>(
  model: Model<S, In, Out>,
  operations: readonly Operation<In, Out>[],
  options: CheckOptions = {},
): HistoryVerdict {
  const check = startCheck(model, operations, options)
  const hasEnded = operations.some((one) => one.return !== null)
  // Only the built-in models say which operations are reads.
  const lacking = hasEnded && !isBuiltIn(model) ? null : lackingAnswer(operations)
  if (lacking !== null) throw new TypeError(`operations: ${lacking}`)
  return check.finish()
}
