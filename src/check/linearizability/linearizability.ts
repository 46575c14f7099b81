import { isBuiltIn } from '../formats/input.ts'
import type { Model, Operation } from '../operation.ts'
import { type CheckOptions, HistoryCheck, type HistoryVerdict } from './history-check.ts'
import { firstMisread, ignoredAnswers } from './unusable.ts'

export type { CheckOptions, HistoryVerdict, Partition, Verdict } from './history-check.ts'

/**
 * Checks whether a history is linearizable: whether some order of its operations, each taking effect between its call
 * and its return, explains every response (Herlihy & Wing 1990).
 *
 * Uses Wing & Gong's search with Lowe's memoisation, separately for each key. Keys take turns under one step budget, so
 * a hard key cannot hide a violation in an easy one. The verdict is deterministic. Throws a TypeError naming the
 * operation if its call or return time is invalid, or if it would be misread.
 */
export function checkHistory<S, In, Out>(
  model: Model<S, In, Out>,
  operations: readonly Operation<In, Out>[],
  options: CheckOptions = {},
): HistoryVerdict {
  return startCheck(model, operations, options).finish()
}

/** Begins a `checkHistory`, for callers that must stay responsive. */
export function startCheck<S, In, Out>(
  model: Model<S, In, Out>,
  operations: readonly Operation<In, Out>[],
  options: CheckOptions = {},
): HistoryCheck<S, In, Out> {
  operations.forEach(validate)
  const misread = firstMisread(operations, isBuiltIn(model))
  if (misread !== null) throw new TypeError(`operations[${misread.operation}]: ${misread.why}`)
  return new HistoryCheck(model, operations, options, isBuiltIn(model) ? ignoredAnswers(operations) : [])
}

function validate({ call, return: end }: Operation, place: number): void {
  if (typeof call !== 'number' || Number.isNaN(call)) {
    throw new TypeError(`operations[${place}].call: expected a number, found ${String(call)}`)
  }
  if (end !== null && !(typeof end === 'number' && end >= call)) {
    throw new TypeError(`operations[${place}].return: expected null or a number from ${call}, found ${String(end)}`)
  }
}
