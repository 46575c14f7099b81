import type { Answer, Statement } from './statement.ts'

export type Answers = readonly (Answer | { readonly type: 'unknown' } | null)[]

/**
 * The statement that the application sends: `write x = read + 30` becomes `write x = 130` if the earlier answers of its
 * transaction last showed x = 100. Null if they never showed x.
 */
export function computed(statement: Statement, earlier: () => Answers): Statement | null {
  if (statement.type !== 'write' || statement.plusRead !== true) return statement
  const { row, value } = statement
  const read = earlier()
    .flatMap((answer) => (answer?.type === 'rows' ? answer.rows : []))
    .findLast(({ id }) => id === row)
  return read === undefined ? null : { type: 'write', row, value: read.value + value }
}

/** The tag of the answer to a statement that the application does not send. */
export const SKIPPED = 'skipped'

/** Whether the transaction's last `SELECT count(*)` is too low for this statement, or there was none. */
export function isSkipped(statement: Statement, earlier: () => Answers): boolean {
  if (statement.type !== 'sql' || statement.minCount === undefined) return false
  const counts = earlier().flatMap((answer) =>
    answer?.type === 'result' && answer.columns[0] === 'count' ? Number(answer.rows[0]?.[0]) : [],
  )
  return (counts.at(-1) ?? 0) < statement.minCount
}
