import { isRoutine, outcomeText } from '../../narration/database/words.ts'
import type { Expression, Sql } from '../../protocol/database/sql/syntax.ts'
import type { DatabaseOutcome } from '../../protocol/database/state.ts'
import { SKIPPED } from '../../protocol/database/statements/computed.ts'
import { sqlOf } from '../../protocol/database/statements/read.ts'
import type { Statement } from '../../protocol/database/statements/statement.ts'
import type { AnswerFacts, StatementFacts } from '../view-types.ts'

export function statementFacts(statement: Statement): StatementFacts {
  const sql = sqlOf(statement)
  return {
    verb: sql?.type ?? statement.type,
    ...((statement.type === 'read' || statement.type === 'write') && { row: statement.row }),
    ...(statement.type === 'write' && { writes: { value: statement.value, plusRead: statement.plusRead === true } }),
    ...(sql && dutyOf(sql)),
  }
}

const literalOf = (expression: Expression | undefined) => (expression?.type === 'literal' ? expression.value : null)

/** The value in a condition of the form `column = value`; null for any other condition. */
function comparedWith(column: string, where: Expression | null) {
  const [left, right] = where?.type === 'call' && where.name === '=' ? where.args : []
  return left?.type === 'column' && left.name === column ? literalOf(right) : null
}

function dutyOf(sql: Sql): Pick<StatementFacts, 'duty' | 'doctor'> {
  if ((sql.type !== 'select' && sql.type !== 'update') || sql.table?.name !== 'doctors') return {}
  const name = comparedWith('name', sql.where)
  const named = typeof name === 'string' && { doctor: name }
  if (sql.type === 'update')
    return sql.set.some(({ column, value }) => column === 'on_call' && literalOf(value) === false)
      ? { duty: 'sign off', ...named }
      : {}
  if (sql.lock !== null) return { duty: 'lock', ...named }
  return comparedWith('on_call', sql.where) === true ? { duty: 'count' } : {}
}

/** PostgreSQL's longest errors, without their explanation. */
const SHORT_ERRORS: Readonly<Record<string, string>> = {
  dangerous: 'could not serialize access',
  over: 'current transaction is aborted',
}

export function answerFacts(outcome: DatabaseOutcome): AnswerFacts {
  const { text } = outcomeText(outcome)
  switch (outcome.type) {
    case 'rows': {
      const last = outcome.rows.at(-1)
      return { brief: outcome.rows.length === 1 ? `→ ${last?.value}` : text, ...(last && { value: last.value }) }
    }
    case 'result':
      return resultFacts(outcome, text)
    case 'done':
      return { brief: '', changed: outcome.rows }
    case 'unknown':
      return { brief: text }
    default: {
      const { code, why } = outcome
      const reason =
        outcome.type === 'refused' ? code && why : outcome.message && (SHORT_ERRORS[why] ?? outcome.message)
      return {
        brief: reason ? `ERROR ${code}: ${reason}` : text,
        reason: reason ?? text,
        ...(code && { sqlState: code }),
      }
    }
  }
}

function resultFacts(outcome: Extract<DatabaseOutcome, { type: 'result' }>, text: string): AnswerFacts {
  const { tag, columns, rows } = outcome
  const [cell, ...others] = rows.flat()
  if (cell !== undefined && others.length === 0)
    return { brief: `→ ${cell ?? 'NULL'}`, ...(columns[0] === 'count' && cell !== null && { count: cell }) }
  // PostgreSQL's command tag ends with the number of rows.
  const changed = Number(tag.split(' ').at(-1))
  return {
    brief: isRoutine(outcome) ? '' : text,
    ...(columns.length === 0 && changed >= 0 && { changed }),
    ...(tag === SKIPPED && { isSkipped: true }),
    ...(tag === 'ROLLBACK' && { isRolledBack: true }),
  }
}
