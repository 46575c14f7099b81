import type { Versioned } from '../../../../kit/index.ts'
import { since3 } from '../../legacy/versions.ts'
import type { Method, Request, TransactionId } from './store/types.ts'
import { needsTransaction, type Modes, type Sql } from './sql/syntax.ts'
import { type Answers, computed, isSkipped, SKIPPED } from './statements/computed.ts'
import { sqlOf } from './statements/read.ts'
import { type Answer, type Statement, tagged } from './statements/statement.ts'

/** The transaction state of a session. Its fields are replaced, never changed. */
export interface Connection {
  /** Counted across restarts, so that transaction names are unique. */
  transactions: number
  /** Between `begin` and its end. `over`: it was aborted, and must be rolled back. */
  open: { readonly id: TransactionId; readonly over: boolean } | null
  /** The session's defaults for new transactions. */
  modes: Modes
  autocommit: boolean
}

export const newConnection = (transactions = 0): Connection => ({
  transactions,
  open: null,
  modes: {},
  autocommit: true,
})

/** A statement is sent as a request, or has its answer at once. `transaction` is empty if it belongs to none. */
export type Routed = { readonly transaction: TransactionId } & (
  | { readonly request: Request }
  | { readonly answer: Answer }
)

export interface Sending {
  readonly session: string
  readonly statement: Statement
  readonly method: Method
  readonly run: Versioned
  /** Why the statement is invalid, or null. */
  readonly problem: string | null
  /** The earlier answers of a transaction. */
  answersOf(transaction: TransactionId): Answers
}

/** Assigns a statement to its transaction. `recordOutcome` must follow. */
export function route(connection: Connection, sending: Sending): Routed {
  const { session, problem, run, ...earlier } = sending
  const { open } = connection
  const isNested = open?.over === false && problem === null && since3.keepsTransaction(run)
  const statement = isNested ? withSqlBegin(sending.statement) : sending.statement
  const sql = sqlOf(statement)
  const local = statement.type === 'sql' && sql !== null ? answerLocally(connection, sql, sending) : null
  if (local !== null) return { transaction: open?.id ?? '', answer: local }
  const isNew = open === null || statement.type === 'begin'
  const transaction = isNew ? nameOf(session, ++connection.transactions) : open.id
  if (problem !== null) return { transaction, answer: { type: 'refused', why: problem } }
  if (!isNew && open.over) {
    const answer: Answer =
      statement.type === 'rollback' ? { type: 'done', rows: 0 } : { type: 'aborted', why: 'over', by: null }
    return { transaction, answer }
  }
  if (isSkipped(statement, () => earlier.answersOf(transaction))) return { transaction, answer: tagged(SKIPPED) }
  const sent = computed(statement, () => earlier.answersOf(transaction))
  if (sent === null) return { transaction, answer: { type: 'refused', why: 'read the row first' } }
  const alone = isNew && sql?.type !== 'begin' && connection.autocommit
  if (isNew && !alone) connection.open = { id: transaction, over: false }
  const hasModes = isNew && (statement.type === 'sql' || !connection.autocommit)
  const begins = { ...connection.modes, ...(sql?.type === 'begin' && sql.modes) }
  return { transaction, request: { transaction, alone, statement: sent, ...(hasModes && { begins }) } }
}

/** The short `begin` starts a new transaction, which SQL's does not do inside one. */
function withSqlBegin(statement: Statement): Statement {
  if (statement.type !== 'begin') return statement
  return { type: 'sql', text: statement.level === undefined ? 'BEGIN' : `BEGIN ISOLATION LEVEL ${statement.level}` }
}

/** The first transaction of T1 is called T1, too. */
const nameOf = (session: string, n: number): string => (n === 1 ? session : `${session}.${n}`)

const IN_FAILED_TRANSACTION: Answer = {
  type: 'aborted',
  why: 'over',
  by: null,
  code: '25P02',
  message: 'current transaction is aborted, commands ignored until end of transaction block',
}

/** The answer to SQL that concerns only the session; null if the database has to run it. */
function answerLocally(connection: Connection, sql: Sql, { method, run }: Sending): Answer | null {
  const { open } = connection
  if (sql.type === 'commit' || sql.type === 'rollback') {
    if (open === null) return tagged(sql.type.toUpperCase(), 'there is no transaction in progress')
    return open.over ? tagged('ROLLBACK') : null
  }
  if (open?.over === true) return IN_FAILED_TRANSACTION
  if (sql.type === 'ignored')
    return sql.isQuery && open !== null && since3.sendsEveryQuery(run) ? null : tagged('ignored', sql.why)
  if (sql.type === 'setAutocommit') {
    connection.autocommit = sql.on
    return tagged('SET', sql.on && open !== null ? 'the open transaction still needs its COMMIT' : undefined)
  }
  const isOutside = sql.type === 'setTransaction' && open === null
  if (sql.type !== 'setSession' && !isOutside) return null
  if (
    isOutside &&
    needsTransaction(sql) &&
    connection.autocommit &&
    method === 'versions' &&
    since3.ignoresEarlySet(run)
  )
    return tagged('SET', 'has no effect outside a transaction, as in PostgreSQL; put it after BEGIN')
  connection.modes = { ...connection.modes, ...sql.modes }
  return tagged(
    'SET',
    isOutside ? 'applies to the session, as in SQL Server; PostgreSQL needs it after BEGIN' : undefined,
  )
}

export function recordOutcome(connection: Connection, statement: Statement, outcome: { readonly type: string }): void {
  const type = sqlOf(statement)?.type
  if ((type === 'commit' || type === 'rollback') && outcome.type !== 'refused') connection.open = null
  else if (outcome.type === 'aborted' && connection.open !== null) connection.open = { ...connection.open, over: true }
}
