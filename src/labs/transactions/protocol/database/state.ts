import type { Micros, OperationId, ProcessId } from '../../../../kit/index.ts'
import type { History } from './history.ts'
import type { Kept, Store as StoreV1 } from '../../legacy/v1-store/types.ts'
import type { Connection } from './connection.ts'
import type { Store, StoredData, TransactionId } from './store/types.ts'
import type { Answer, Statement } from './statements/statement.ts'

/** A statement for a session, or several in a row. */
export type DatabaseOperation =
  | Statement
  | { readonly type: 'run'; readonly statements: readonly Statement[] }
  /** The n-th statement that the plan has for this session, if it has not run yet. */
  | { readonly type: 'planned'; readonly n: number; readonly statement: Statement }
  /** The same as a user writes it: `read x; write x = 5`. */
  | { readonly type: 'text'; readonly text: string }
/** `unknown`: to a commit whose answer was lost. It may have happened. */
export type DatabaseOutcome = Answer | { readonly type: 'unknown' }

/** A client of the database. It sends one statement at a time. */
export interface SessionState extends Connection {
  kind: 'session'
  current: Asked | null
  position: Position
  waiting: readonly { readonly id: OperationId; readonly what: DatabaseOperation }[]
  /** Its last statements, for the stage. */
  lines: Line[]
  /** The next statement of its plan. */
  next: number
  /** `lines` holds all it ever ran, and no crash or lost connection interfered. */
  replayable: boolean
}

/** Orders the queries of a session: when it started, and how many it has sent since. */
export type Position = readonly [started: number, count: number]

/** A statement under way. */
export interface Asked {
  readonly operation: OperationId
  readonly request: string
  readonly statement: Statement
  /** The statements of the operation that follow it. */
  readonly rest: readonly Statement[]
}

export interface Line {
  readonly transaction: TransactionId
  readonly statement: Statement
  /** When it was sent, by the session's stopwatch. */
  readonly at: Micros
  /** Null while it is under way or waits. */
  readonly outcome: DatabaseOutcome | null
  readonly answeredAt?: Micros
}

export interface DatabaseState {
  kind: 'database'
  store: Store
  /** The newest query of each session. */
  received: Readonly<Record<ProcessId, Position>>
  /** Only in runs of lab version 1. `store` then shows the same contents. */
  storeV1?: StoreV1
  /** The reads and writes of the last transactions, for the graph. */
  history: History
  /** Unanswered requests, by transaction. */
  asked: readonly { readonly by: TransactionId; readonly session: ProcessId; readonly request: string }[]
}

export type DatabaseDurable =
  { readonly kind: 'session'; readonly transactions: number } | ({ readonly kind: 'database' } & (StoredData | Kept))
