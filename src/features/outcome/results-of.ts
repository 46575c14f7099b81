import type { RunResult } from './result.ts'

type Common = Pick<RunResult, 'id' | 'topic' | 'weight'> & Partial<RunResult>

/**
 * Makes the results that one question can have, such as who leads. Each function is named after the news that it
 * tells, and takes the state, its clause, and any fields that differ from `common`.
 */
export function resultsOf(common: Common) {
  const graded =
    (news: Partial<RunResult>) =>
    (state: string, says: string, more?: Partial<RunResult>): RunResult => ({
      subject: null,
      ...common,
      ...news,
      state,
      says,
      ...more,
    })
  return {
    fine: graded({}),
    /** No harm, but less welcome than the other states. */
    setback: graded({ isSetback: true }),
    /** Harm that the settings or the faults allow. */
    allowed: graded({ grade: 'allowed' }),
    /** Something cannot go on. */
    stuck: graded({ kind: 'stuck', grade: 'allowed' }),
    /** A promise is broken. */
    broken: graded({ grade: 'broken' }),
    /** It has no state, so two runs are compared by its amount alone. */
    measured: (measure: Required<Pick<RunResult, 'says' | 'amount'>>, more?: Partial<RunResult>): RunResult => ({
      subject: null,
      ...common,
      ...measure,
      ...more,
    }),
  }
}
