import { glossaryOf } from '../../../kit/index.ts'

const SHAPIRO = 'Shapiro et al. 2011'
const ROH = 'Roh et al. 2011'

/** The terms that the lessons use. */
export const glossary = glossaryOf({
  CRDT: {
    forms: ['CRDTs'],
    says: 'A conflict-free replicated data type: every replica takes updates by itself, and replicas with the same updates hold the same value.',
    source: SHAPIRO,
  },
  replica: { forms: ['replicas'], says: 'One device’s own copy of the shared data.', source: SHAPIRO },
  merge: {
    forms: ['merges', 'merged', 'merging'],
    says: 'Combining another replica’s updates with one’s own, by a rule that needs no further messages.',
    source: SHAPIRO,
  },
  concurrent: {
    says: 'Neither of two updates was made knowing of the other. They need not happen at the same time.',
    source: 'Lamport 1978',
  },
  'strong eventual consistency': {
    says: 'Replicas that have seen the same updates hold the same value, whatever the order of arrival.',
    source: SHAPIRO,
  },
  commutative: { says: 'Merging a with b gives the same as merging b with a.', source: SHAPIRO },
  associative: {
    says: 'When three states are merged, it does not matter which two are merged first.',
    source: SHAPIRO,
  },
  'state-based': {
    says: 'A replica sends its whole state, and the receiver merges it into its own.',
    source: SHAPIRO,
  },
  'operation-based': {
    says: 'A replica sends each change. Every receiver applies it once, after its causes.',
    source: SHAPIRO,
  },
  'two-phase set': {
    says: 'A set in which an item is added, then perhaps removed, and never added again.',
    source: SHAPIRO,
  },
  idempotent: { says: 'Doing it twice has the same effect as doing it once.', source: SHAPIRO },
  'PN-counter': {
    says: 'A counter with two growing totals for each replica: what it added and what it subtracted.',
    source: SHAPIRO,
  },
  invariant: {
    forms: ['invariants'],
    says: 'A rule that must always hold, such as “never below zero”.',
    source: SHAPIRO,
  },
  tag: {
    forms: ['tags'],
    says: 'The unique id of one add to a set. Here 2B is Ben’s second update.',
    source: SHAPIRO,
  },
  'observed-remove set': {
    forms: ['OR-set'],
    says: 'A set in which a remove cancels only the adds that it has seen, so that a concurrent add wins.',
    source: SHAPIRO,
  },
  tombstone: {
    forms: ['tombstones'],
    says: 'The mark that stays where something was deleted, so that late messages can still refer to it.',
    source: ROH,
  },
  id: {
    forms: ['ids'],
    says: 'An operation’s counter and its author, such as 3A for Ada. The counter is one more than the highest that the author had seen.',
    source: ROH,
  },
  operation: {
    forms: ['operations'],
    says: 'One change, sent by itself instead of the whole state: a write, or one inserted or deleted character.',
    source: SHAPIRO,
  },
  conflict: {
    forms: ['conflicts'],
    says: 'A concurrent write to the same key that is not shown. It is kept until a later write replaces it.',
    source: 'Automerge',
  },
  'causal consistency': {
    forms: ['causally consistent'],
    says: 'Nobody sees a write before the writes that its author had seen.',
    source: 'Ahamad et al. 1995',
  },
  'version vector': {
    forms: ['version vectors'],
    says: 'For each replica, the latest of its updates that has been applied here.',
    source: 'Parker et al. 1983',
  },
  RGA: {
    says: 'The replicated growable array: a list in which each element has an id and names the one that it was inserted after.',
    source: ROH,
  },
  'operational transformation': {
    says: 'Another way to share a text: edits name positions, which are corrected for each concurrent edit.',
    source: 'Ellis and Gibbs 1989',
  },
})
