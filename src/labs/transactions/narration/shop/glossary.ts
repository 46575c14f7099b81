import { glossaryOf } from '../../../../kit/index.ts'

const GRAY = 'Gray & Lamport 2006, “Consensus on Transaction Commit”'
const SAGAS = 'Garcia-Molina & Salem 1987, “Sagas”'
const HOHPE = 'Hohpe 2004, “Starbucks Does Not Use Two-Phase Commit”'

/** Terms of two-phase commit and sagas. */
export const glossary = glossaryOf({
  'two-phase commit': {
    forms: ['2PC'],
    says: 'One transaction over several databases: first all vote whether they can commit, then all do what the coordinator decides.',
    source: GRAY,
  },
  coordinator: {
    says: 'The process that collects the votes of two-phase commit and decides. Here it is the desk.',
    source: GRAY,
  },
  participant: {
    forms: ['participants'],
    says: 'A database that takes part in two-phase commit. After its yes it can neither commit nor abort by itself.',
    source: GRAY,
  },
  vote: {
    forms: ['votes', 'voted'],
    says: 'A participant’s yes promises that it can commit, whatever happens to it. It writes its work and locks to disk first.',
    source: 'Gray 1978, §5.8.3',
  },
  'in doubt': {
    says: 'A participant has voted yes and has heard no decision. It keeps its locks and asks.',
    source: 'X/Open XA',
  },
  'presumed abort': {
    says: 'The coordinator logs only commits. A transaction without a record counts as aborted.',
    source: 'Mohan, Lindsay & Obermarck 1986',
  },
  saga: {
    forms: ['sagas'],
    says: 'A chain of local transactions, each committed on its own. If one fails, those before it are compensated, the last first.',
    source: SAGAS,
  },
  compensation: {
    forms: ['compensate', 'compensated', 'compensates'],
    says: 'A transaction that cancels the effect of an earlier one: a refund for a payment. It does not restore the old state.',
    source: SAGAS,
  },
  'idempotency key': {
    forms: ['key', 'keys'],
    says: 'A unique id of a request. A service that has seen it returns the stored answer and does not repeat the work.',
    source: 'Stripe, Idempotent requests',
  },
  outbox: {
    says: 'A table of outgoing messages. Each is written in the same transaction as the change it reports, and resent until acknowledged.',
    source: 'Richardson, Transactional outbox',
  },
  throughput: {
    says: 'The amount of work finished per unit of time. Latency is how long one piece of work takes.',
    source: HOHPE,
  },
  bottleneck: {
    says: 'The slowest of several steps that work at the same time. It alone limits their throughput.',
    source: HOHPE,
  },
  asynchronous: {
    says: 'The sender hands work over, for example to a queue, and goes on without waiting for the result.',
    source: HOHPE,
  },
})
