export type Run = { readonly rules: number }

export const NEWEST: Run = { rules: Infinity }

/** Behaviour that lab version 2 introduced. A run follows the version that it was created with. */
export const since2 = {
  /** Statements run on the engine that is compared with PostgreSQL. Version 1 has its own store (`v1.ts`). */
  followsPostgres: (run: Run): boolean => run.rules >= 2,
  /** A session accepts SQL, and names the limit that a statement exceeds. */
  readsSql: (run: Run): boolean => run.rules >= 2,
}

/** Behaviour that lab version 3 introduced. */
export const since3 = {
  /** The desk reports a commit, and a script's condition sees a vote or a commit, only when it is on disk. */
  waitsForDisk: (run: Run): boolean => run.rules >= 3,
  /** A service that is killed before a sync reports the writes that its machine keeps. */
  reportsKeptWrites: (run: Run): boolean => run.rules >= 3,
  /** The short `begin` leaves a running transaction open, as BEGIN does. */
  keepsTransaction: (run: Run): boolean => run.rules >= 3,
  /** With versions, SET TRANSACTION outside a transaction has no effect. */
  ignoresEarlySet: (run: Run): boolean => run.rules >= 3,
  /** A query that is not modelled, such as a sleep, still takes its transaction's snapshot. */
  sendsEveryQuery: (run: Run): boolean => run.rules >= 3,
  /** Foreign keys and GENERATED ALWAYS are enforced. Version 2 leaves them out (`v2.ts`). */
  enforcesConstraints: (run: Run): boolean => run.rules >= 3,
}
