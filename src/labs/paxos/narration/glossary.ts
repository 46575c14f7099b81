import { glossaryOf } from '../../../kit/index.ts'

/** The terms that the lessons use. */
export const glossary = glossaryOf({
  ballot: {
    forms: ['ballots'],
    says: 'A numbered attempt to choose a value, begun by one server. The number has a counter and the server, so that no two servers use the same one.',
    source: 'Lamport 2001 §2.2, “proposal number”',
  },
  promise: {
    forms: ['promises', 'promised'],
    says: 'An acceptor’s word that it votes in no lower ballot, together with the last vote that it has cast.',
    source: 'Lamport 2001 §2.2, phase 1b',
  },
  chosen: {
    says: 'A value is chosen when a quorum has voted for it in one ballot. Nobody needs to know it yet, and it never changes.',
    source: 'Lamport 2001 §2.2',
  },
  vote: {
    forms: ['votes', 'voted'],
    says: 'An acceptor accepts a value in a ballot and keeps that on disk. In a higher ballot it may vote again.',
    source: 'Lamport 2001 §2.2, phase 2b, “accept”',
  },
  majority: {
    forms: ['majorities'],
    says: 'More than half of all servers, those that are down included. Any two majorities share a server.',
    source: 'Lamport 2001 §2.2',
  },
  quorum: {
    forms: ['quorums'],
    says: 'Enough servers to complete a phase, usually a majority. Every quorum of promises shares a server with every quorum of votes.',
    source: 'Howard, Malkhi & Spiegelman 2016',
  },
  proposer: {
    forms: ['proposers'],
    says: 'The part of a server that begins ballots and asks for promises and votes.',
    source: 'Lamport 2001 §2.1',
  },
  acceptor: {
    forms: ['acceptors'],
    says: 'The part of a server that promises and votes, and writes both to its disk before it answers.',
    source: 'Lamport 2001 §2.1',
  },
  learner: {
    forms: ['learners'],
    says: 'The part of a server that finds out what is chosen.',
    source: 'Lamport 2001 §2.3',
  },
  leader: {
    forms: ['leaders'],
    says: 'The server whose ballot has the promises of a quorum, for all slots of the log. It needs one round trip per command.',
    source: 'Lamport 2001 §3',
  },
  slot: {
    forms: ['slots'],
    says: 'A place in the log. Each slot runs its own instance of Paxos.',
    source: 'Lamport 2001 §3, “instance”',
  },
  'no-op': {
    forms: ['no-ops'],
    says: 'A command that does nothing. A new leader fills gaps in the log with it, so that later slots can be executed.',
    source: 'Lamport 2001 §3',
  },
  'lightweight transaction': {
    forms: ['lightweight transactions'],
    says: 'Cassandra’s name for a write with a condition, such as INSERT … IF NOT EXISTS. It runs Paxos for the row’s partition.',
    source: 'Cassandra documentation, “Lightweight transactions”',
  },
  termination: {
    says: 'Every server that does not crash decides in the end.',
    source: 'Cachin, Guerraoui & Rodrigues 2011 §5.1',
  },
  validity: {
    says: 'A server decides only a value that some server has proposed.',
    source: 'Cachin, Guerraoui & Rodrigues 2011 §5.1',
  },
  integrity: {
    says: 'A server decides at most once: it never changes its decision.',
    source: 'Cachin, Guerraoui & Rodrigues 2011 §5.1',
  },
  agreement: {
    says: 'No two servers decide different values.',
    source: 'Cachin, Guerraoui & Rodrigues 2011 §5.1',
  },
  livelock: {
    forms: ['duelling proposers'],
    says: 'Servers keep working but make no progress, as when two proposers keep beating each other’s ballots.',
    source: 'Lamport 2001 §2.4',
  },
  bivalent: {
    forms: ['bivalence', 'bivalent state'],
    says: 'A state of the whole system, with its messages in flight, is bivalent if either of two values can still be decided from it.',
    source: 'Fischer, Lynch and Paterson 1985',
  },
  FLP: {
    forms: ['FLP impossibility'],
    says: 'If messages may take any time and one server may crash, no deterministic protocol can guarantee that consensus is ever reached.',
    source: 'Fischer, Lynch and Paterson 1985',
  },
})
