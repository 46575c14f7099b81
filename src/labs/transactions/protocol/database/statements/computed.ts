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
