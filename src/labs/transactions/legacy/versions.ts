import { fromVersion, type Versioned } from '../../../kit/index.ts'

export const NEWEST: Versioned = { labVersion: Infinity }

/** Behaviour that lab version 2 introduced. A run follows the version that it was created with. */
export const since2 = {
  /** Statements run on the engine that is compared with PostgreSQL. Version 1 has its own store (`v1.ts`). */
  followsPostgres: fromVersion(2),
  /** A session accepts SQL, and names the limit that a statement exceeds. */
  readsSql: fromVersion(2),
}

/** Behaviour that lab version 3 introduced. */
export const since3 = {
  /** The desk reports a commit, and a script's condition sees a vote or a commit, only when it is on disk. */
  waitsForDisk: fromVersion(3),
  /** A service that is killed before a sync reports the writes that its machine keeps. */
  reportsKeptWrites: fromVersion(3),
  /** The short `begin` leaves a running transaction open, as BEGIN does. */
  keepsTransaction: fromVersion(3),
  /** With versions, SET TRANSACTION outside a transaction has no effect. */
  ignoresEarlySet: fromVersion(3),
  /** A query that is not modelled, such as a sleep, still takes its transaction's snapshot. */
  sendsEveryQuery: fromVersion(3),
  /** Foreign keys and GENERATED ALWAYS are enforced. Version 2 leaves them out (`v2.ts`). */
  enforcesConstraints: fromVersion(3),
}
