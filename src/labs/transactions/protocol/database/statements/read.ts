import { fail, ok, type Result } from '../../../../../kit/index.ts'
import { SqlError } from '../sql/errors.ts'
import { parseSql, splitStatements } from '../sql/parse.ts'
import type { Sql } from '../sql/syntax.ts'
import { LONGEST_EXPRESSION } from './expression.ts'
import { MAX_DIGITS, readShortStatement, readShortStatements, shortProblem, type Statement } from './statement.ts'

/** Reads short statements and SQL with semicolons between them. `sql begin` is SQL's BEGIN, not the short one. */
export function readStatements(text: string): Result<readonly Statement[]> {
  const short = readShortStatements(text)
  const texts = short.ok ? [] : splitStatements(text)
  if (texts.length === 0) return short
  const statements: Statement[] = []
  for (const one of texts) {
    const read = readStatement(one)
    if (!read.ok) return read
    statements.push(read.value)
  }
  return ok(statements)
}

const LOOKS_SHORT = /^(?:(?:read|find|write|add|remove)\b|(?:update|insert)\s+\w+\s*=)/

function readStatement(text: string): Result<Statement> {
  const short = readShortStatement(text)
  if (short.ok) return short
  if (LOOKS_SHORT.test(text)) return fail(limitProblem(text) ?? short.error)
  const statement = { type: 'sql', text: text.replace(/^sql\s+/, '') } as const
  const problem = statementProblem(statement)
  if (problem === null) return ok(statement)
  return fail(problem.startsWith('expected BEGIN') ? `${short.error}; SQL works too` : problem)
}

function limitProblem(text: string): string | null {
  const [number] = new RegExp(String.raw`\d{${MAX_DIGITS + 1},}`).exec(text) ?? []
  if (number !== undefined && !/^(?:find|update|remove)/.test(text))
    return `expected a number of at most ${MAX_DIGITS} digits, found ${number.length} digits`
  return lengthProblem(text.replace(/^(?:find|remove|update value ?=)/, '').split(' where '))
}

function lengthProblem(expressions: readonly unknown[]): string | null {
  const longest = Math.max(0, ...expressions.map((one) => (typeof one === 'string' ? one.trim().length : 0)))
  return longest > LONGEST_EXPRESSION
    ? `expected an expression of at most ${LONGEST_EXPRESSION} characters, found ${longest}`
    : null
}

/** Why a statement from outside is invalid; null if it is valid. */
export function statementProblem(statement: Statement): string | null {
  if (statement.type !== 'sql') return lengthProblem(Object.values(statement)) ?? shortProblem(statement)
  if (typeof statement.text !== 'string') return 'expected the text of an SQL statement'
  if (!Number.isSafeInteger(statement.minCount ?? 0)) return 'expected a whole number as minCount'
  const sql = parseSql(statement.text)
  return sql instanceof SqlError ? sql.message : null
}

/** What a statement means to its transaction, in SQL's terms. Null for invalid SQL and for short reads and writes. */
export function sqlOf(statement: Statement): Sql | null {
  if (statement.type === 'begin')
    return { type: 'begin', modes: statement.level === undefined ? {} : { level: statement.level } }
  if (statement.type === 'commit' || statement.type === 'rollback') return statement
  const sql = statement.type === 'sql' && typeof statement.text === 'string' ? parseSql(statement.text) : null
  return sql instanceof SqlError ? null : sql
}
