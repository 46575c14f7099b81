import type { Micros } from '../../base/units.ts'
import type { OperationId } from '../../kernel/types.ts'

/** How many answers of one kind there were, and the first of them. It is replaced, never changed. */
export interface Tally {
  readonly count: number
  /** Whether any of them broke a promise. */
  readonly isBroken: boolean
  readonly first?: { readonly operation: OperationId; readonly at: Micros }
}

/** The exact totals of the requests that the user did not make: a workload's, and those that prepared the run. */
export interface Totals {
  /** How many are over, also because their client crashed. */
  ended: number
  hasWorkload: boolean
  /** Refused, or without an answer. */
  failed: Tally
  /** Stale or otherwise wrong. */
  wrong: Tally
  /** Sent without asking for an acknowledgement, and then lost. */
  dropped: Tally
}

const NONE: Tally = { count: 0, isBroken: false }

export const noTotals = (): Totals => ({ ended: 0, hasWorkload: false, failed: NONE, wrong: NONE, dropped: NONE })

export const oneMore = (tally: Tally, operation: OperationId, at: Micros, isBroken = false): Tally => ({
  count: tally.count + 1,
  isBroken: tally.isBroken || isBroken,
  first: tally.first ?? { operation, at },
})
