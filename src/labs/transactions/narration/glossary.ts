import { glossaryOf } from '../../../kit/index.ts'

const ADYA = 'Adya, Liskov & O’Neil 2000, “Generalized Isolation Level Definitions”'
const CRITIQUE = 'Berenson and others 1995, “A Critique of ANSI SQL Isolation Levels”'

/** The words of isolation, as lessons use them. */
export const glossary = glossaryOf({
  transaction: {
    forms: ['transactions'],
    says: 'Several statements that happen as a whole or not at all.',
    source: 'Gray 1981, “The Transaction Concept”',
  },
  'isolation level': {
    forms: ['isolation levels'],
    says: 'A list of anomalies that may still happen when transactions run at once. The stricter the level, the shorter the list.',
    source: ADYA,
  },
  'read committed': {
    says: 'A statement sees only what was committed when it began. The next one may see something else.',
    source: 'PostgreSQL manual, “Transaction Isolation”',
  },
  'repeatable read': {
    says: 'With row versions, the whole transaction reads one snapshot (snapshot isolation). With locks, the rows it has read cannot change until it ends.',
    source: 'PostgreSQL and SQL Server manuals',
  },
  serializable: {
    says: 'The outcome is one that the transactions could have had one after the other.',
    source: ADYA,
  },
  snapshot: {
    forms: ['snapshots'],
    says: 'The versions of all rows that were committed at one moment.',
    source: CRITIQUE,
  },
  'dirty read': {
    says: 'A read of a value that its writer has not committed, and may still roll back.',
    source: `${CRITIQUE}: P1`,
  },
  'non-repeatable read': {
    says: 'A transaction reads a row twice and gets different values.',
    source: `${CRITIQUE}: P2`,
  },
  'lost update': {
    says: 'Two transactions read a row, and each writes what it has computed from it. The second write wipes out the first.',
    source: `${CRITIQUE}: P4`,
  },
  'read skew': {
    says: 'A transaction reads one row before another transaction changes both, and the other row after it.',
    source: `${CRITIQUE}: A5A`,
  },
  'write skew': {
    says: 'Two transactions read the same rows and then write different ones. Each would have decided otherwise after the other.',
    source: `${CRITIQUE}: A5B`,
  },
  phantom: {
    forms: ['phantoms'],
    says: 'A row that a search did not find, and finds when it is repeated.',
    source: `${CRITIQUE}: P3`,
  },
  'two-phase locking': {
    says: 'A transaction locks every row that it reads or writes, and takes no lock after it has released one.',
    source:
      'Eswaran, Gray, Lorie & Traiger 1976, “The Notions of Consistency and Predicate Locks in a Database System”',
  },
  deadlock: {
    forms: ['deadlocks'],
    says: 'Transactions that wait for each other in a cycle. One of them has to be aborted.',
    source: 'PostgreSQL manual, “Explicit Locking”',
  },
})
