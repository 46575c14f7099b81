import type { Catalog, Term } from '../sql/plans.ts'
import type { Modes, RowLockMode } from '../sql/syntax.ts'
import type { Values } from '../sql/values.ts'
import type { Answer, Level, Statement } from '../statements/statement.ts'

/** `T1.2` is the second transaction of session T1, `T1` the first. */
export type TransactionId = string

/** `versions`, as in PostgreSQL: readers never wait. `locks`, as in SQL Server: readers wait for writers. */
export const METHODS = ['versions', 'locks'] as const
export type Method = (typeof METHODS)[number]

export interface Rules {
  /** For transactions that name none. */
  readonly level: Level
  /** `level` also replaces the levels that transactions name. */
  readonly overrideLevel?: boolean
  readonly method: Method
  /** Refuses a change after which the rows that its transaction sees add up to less than zero. */
  readonly trigger?: boolean
  /** The statement that closes a cycle waits like the others. */
  readonly keepDeadlocks?: boolean
  /** A mistake: serializable takes a snapshot, but tracks no conflicts. */
  readonly snapshotForSerializable?: boolean
  /** A mistake: repeatable read writes to the newest version instead of failing. */
  readonly retryWritesOnly?: boolean
}

/** A statement as a session sends it. */
export interface Request {
  readonly transaction: TransactionId
  /** The statement is a transaction of its own. */
  readonly alone: boolean
  readonly statement: Statement
  /** Set if the statement is SQL and begins the transaction. */
  readonly begins?: Modes
}

/** The tables, transactions and locks. The engine changes it in place; `copyStore` makes a copy. */
export interface Store {
  readonly catalog: Catalog
  /** The row versions of all tables, oldest first. */
  tuples: Tuple[]
  /** The last number of each serial column. */
  sequences: Readonly<Record<string, number>>
  /** The last number given to a tuple, a write or a writing transaction. */
  counter: number
  commits: number
  /** Running transactions, and committed serializable ones that may still conflict. */
  transactions: Transaction[]
  locks: readonly Lock[]
  /** With locks: no new row may match these searches until their transaction ends. */
  conditions: readonly { readonly by: TransactionId; readonly where: Condition }[]
  /** Statements that wait, in the order in which they began to. */
  waits: Execution[]
  /** `from` read what `to` has changed, while both ran. */
  conflicts: readonly { readonly from: TransactionId; readonly to: TransactionId }[]
}

/** One version of a row. */
export interface Tuple {
  readonly id: number
  readonly table: string
  /** Names the row for users and for the dependency graph: its primary key, if it has one. */
  readonly key: string
  /** The id of the first tuple with this key. Rows are shown in this order. */
  readonly place: number
  /** The id of the tuple that an INSERT made. Updates keep it. */
  readonly row: number
  /** The id of the tuple that its index entries point to. An update that changes no indexed column keeps it (HOT). */
  readonly root: number
  readonly values: Values
  xmin: Stamp
  /** Who updated or deleted it. */
  xmax: Stamp | null
  /** The id of the version that replaced it. */
  next: number | null
  /** It was deleted or updated under the strongest lock, as for a change of a unique column. */
  keysChanged: boolean
  /** How many of the table's indexes have its entry so far. */
  indexed: number
}

export interface Stamp {
  readonly by: TransactionId
  /** Counts the statements of the transaction. A statement does not see its own writes. */
  readonly command: number
  /** Orders the writes of the store. */
  readonly write: number
  /** The position of the transaction among all commits; null while it runs. */
  readonly commit: number | null
}

export interface Transaction {
  readonly id: TransactionId
  level: Level
  /** Declared READ ONLY, or committed without a write. */
  readOnly: boolean
  readonly alone: boolean
  /** Given at its first write or lock. */
  xid: number | null
  command: number
  /** The number of commits that it sees; null before its first query, and where each statement takes a new snapshot. */
  snapshot: number | null
  commit: number | null
  wrote: boolean
  readLocks: readonly ReadLock[]
  /** It must fail to break a dangerous structure, in which this transaction committed first. */
  doomedBy: TransactionId | null
  /** Once committed: the earliest to commit of those that it has a conflict to, if that was before its own commit. */
  earliestOut: { readonly by: TransactionId; readonly commit: number } | null
}

/** An SIREAD lock: it blocks nobody, and records what a serializable transaction has read. */
export type ReadLock = { readonly table: string } & (
  | { readonly type: 'table' | 'page' }
  | { readonly type: 'index'; readonly index: number }
  | { readonly type: 'tuple'; readonly tuple: number }
  | { readonly type: 'condition'; readonly where: Condition }
)

/** `may update` is SQL Server's update lock: readers pass it, but no second one. */
export type LockMode = RowLockMode | 'may update'

export interface Lock {
  readonly by: TransactionId
  /** `Tuple.row` with versions, `Tuple.key` with locks. */
  readonly target: number | string
  readonly key: string
  readonly mode: LockMode
}

/** What a statement waits for. `key` names the row. */
export type Obstacle = { readonly key: string } & (
  | {
      /** The end of the transactions `on`, and then that of the `later` ones. */
      readonly type: 'transaction'
      readonly on: readonly TransactionId[]
      readonly later: readonly TransactionId[]
      readonly why: 'row' | 'unique' | 'condition'
    }
  /** Its turn among those that wait for a tuple. */
  | { readonly type: 'queue'; readonly tuple: number; readonly mode: LockMode }
  /** With locks: a lock on the row, or the end of the searches that its new version would match. */
  | { readonly type: 'lock'; readonly mode: LockMode }
  | { readonly type: 'condition'; readonly version: RowVersion }
)

/** The progress of a statement. It is plain data, so that a statement can wait across a checkpoint. */
export interface Execution {
  readonly by: TransactionId
  readonly statement: Statement
  snapshot: number
  obstacle: Obstacle | null
  /** The tuple in whose queue it is first. */
  queue: { readonly tuple: number; readonly mode: LockMode } | null
  /** By slot. */
  cursors: Record<number, Cursor>
  /** The rows of an INSERT that are done. */
  inserted: number
  /** The row that an INSERT is at. */
  proposed: Values | null
  /** The row that ON CONFLICT DO UPDATE is locking. */
  conflicting: number | null
  /** A new tuple that some indexes still lack. */
  unindexed: { readonly tuple: number; readonly arbiters: readonly number[] } | null
  /** The rows that it has changed, if there are foreign keys to check. */
  changes: readonly RowChange[]
  /** How many foreign key checks are done, and the snapshot of the one under way. Null until the statement's own work is done. */
  checks: { readonly done: number; readonly snapshot: number | null } | null
  /** The changed rows, for the count and for RETURNING. */
  returned: readonly Values[]
  events: readonly TransactionEvent[]
}

/** The ids of a row's tuples before and after. An insert has no `old`, and a delete no `fresh`. */
export interface RowChange {
  readonly old: number | null
  readonly fresh: number | null
}

/** The progress of a scan or a query. Its fields are replaced, never changed. */
export interface Cursor {
  stage: 'new' | 'scanning' | 'sorted' | 'done'
  /** Index entries and visible tuples that are still to be looked at. */
  entries: readonly number[]
  tuples: readonly number[]
  /** The tuple that matched. `isNewer`: it replaced the one that matched, and must be tested again. */
  current: { readonly tuple: number; readonly isNewer: boolean; readonly mode: RowLockMode | null } | null
  /** The tuples that matched so far. */
  found: readonly number[]
  /** Versions that it read in place of those of its snapshot. */
  rechecked: readonly Seen[]
  rows: readonly Values[]
}

/** A statement has its answer: the one that was just sent, or one that waited until now. */
export interface Settled {
  readonly by: TransactionId
  readonly statement: Statement
  readonly answer: Answer
  readonly events: readonly TransactionEvent[]
}

/** An event of a transaction, for the monitor and the graph. Lab version 1 has short conditions and plain numbers. */
export type TransactionEvent =
  | { readonly type: 'began'; readonly by: TransactionId; readonly level: Level }
  | {
      readonly type: 'read'
      readonly by: TransactionId
      readonly where: Condition | string
      readonly saw: readonly Seen[]
    }
  | {
      readonly type: 'wrote'
      readonly by: TransactionId
      readonly row: string
      readonly write: number
      /** Null: the row is deleted. */
      readonly value: RowVersion | number | null
    }
  | { readonly type: 'committed' | 'aborted'; readonly by: TransactionId }

/** The rows that a search asks for. Its terms have no subqueries. */
export interface Condition {
  readonly table: string
  readonly slot: number
  readonly terms: readonly Term[]
  /** If set, it asks for no rows but these. */
  readonly keys?: readonly string[]
  /** It asks only whether the rows exist, so that no change but a deletion affects it. */
  readonly onlyExistence?: boolean
}

export interface RowVersion {
  readonly table: string
  readonly values: Values
}

/** The version that a search looked at, whether it matched or not. */
export interface Seen {
  readonly row: string
  readonly by: TransactionId
  readonly write: number
}

/** The committed rows, as stored on disk. */
export type StoredData = Readonly<Pick<Store, 'sequences' | 'counter' | 'commits'>> & {
  readonly tuples: readonly Readonly<Tuple>[]
}

/** A running statement with all that it needs. */
export interface Context {
  readonly store: Store
  readonly rules: Rules
  readonly transaction: Transaction
  readonly execution: Execution
}
