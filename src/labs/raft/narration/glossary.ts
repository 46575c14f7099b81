import { glossaryOf } from '../../../kit/index.ts'

/** The terms of the paper that lessons use. */
export const glossary = glossaryOf({
  term: {
    forms: ['terms'],
    says: 'A stretch of logical time with at most one leader. Terms are numbered and only grow; each begins with an election.',
    source: 'Raft paper §5.1',
  },
  follower: {
    forms: ['followers'],
    says: 'A server that answers leaders and candidates and sends nothing by itself.',
    source: 'Raft paper §5.1',
  },
  candidate: {
    forms: ['candidates'],
    says: 'A server that has begun a new term, voted for itself and asks the others for their votes.',
    source: 'Raft paper §5.2',
  },
  leader: {
    forms: ['leaders'],
    says: 'The one server of a term that takes in requests and tells the others what is in the log.',
    source: 'Raft paper §5.1',
  },
  'stale leader': {
    says: 'A leader that another of a later term has replaced, and that has not heard of it yet.',
    source: 'Raft paper §8',
  },
  'election timeout': {
    forms: ['election timeouts'],
    says: 'How long a follower waits to hear from the leader before it campaigns; picked again at random each time.',
    source: 'Raft paper §5.2: 150 to 300 ms',
  },
  heartbeat: {
    forms: ['heartbeats'],
    says: 'An AppendEntries without entries, sent by the leader at a fixed beat so that nobody campaigns.',
    source: 'Raft paper §5.2',
  },
  majority: {
    forms: ['majorities'],
    says: 'More than half of all voters, those that are down included. Any two majorities share a server.',
    source: 'Raft paper §5.2',
  },
  quorum: {
    forms: ['quorums'],
    says: 'A set of servers large enough to decide. In Raft that is a majority of the voters.',
    source: 'Raft thesis §3.8',
  },
  'split vote': {
    forms: ['split votes'],
    says: 'An election in which nobody gets a majority. The term ends without a leader.',
    source: 'Raft paper §5.2',
  },
  log: {
    forms: ['logs', 'replicated log'],
    says: 'The list of commands that every server keeps on disk, in one order. Entries are numbered from 1.',
    source: 'Raft paper §2, §5.3',
  },
  entry: {
    forms: ['entries'],
    says: 'A command in the log, with its number and the term of the leader that took it in.',
    source: 'Raft paper §5.3',
  },
  committed: {
    forms: ['commit', 'commits'],
    says: 'Safe for ever: every later leader has the entry. A leader commits an entry of its own term once a majority has it.',
    source: 'Raft paper §5.3, §5.4.2',
  },
  commitIndex: {
    says: 'The number of the last entry that a server knows to be committed.',
    source: 'Raft paper, Figure 2',
  },
  applied: {
    forms: ['apply', 'applies', 'lastApplied'],
    says: 'Carried out by a server on its own copy of the data, after it was committed.',
    source: 'Raft paper, Figure 2',
  },
  'consistency check': {
    says: 'AppendEntries names the entry before the new ones by number and term; a follower without it refuses.',
    source: 'Raft paper §5.3',
  },
  nextIndex: {
    forms: ['next index'],
    says: 'For each follower, the number of the entry that the leader will send it next.',
    source: 'Raft paper, Figure 2',
  },
  prevLogIndex: {
    forms: ['prevLogTerm'],
    says: 'In AppendEntries: the index and the term of the entry just before the new ones.',
    source: 'Raft paper, Figure 2',
  },
  leaderCommit: {
    says: 'In AppendEntries: the leader’s commitIndex, from which followers learn what is committed.',
    source: 'Raft paper, Figure 2',
  },
  'Log Matching': {
    says: 'If two logs have the same term at one index, they are equal up to that index.',
    source: 'Raft paper, Figure 3',
  },
  'check-quorum': {
    says: 'A leader steps down if no majority has answered it for an election timeout.',
    source: 'Raft thesis §6.2',
  },
  'up-to-date': {
    says: 'Of two logs, the one whose last entry has the later term; if the terms are equal, the longer one.',
    source: 'Raft paper §5.4.1',
  },
  'no-op': {
    says: 'An entry that does nothing. A new leader writes one, to commit something of its own term at once.',
    source: 'Raft paper §8',
  },
  'Leader Completeness': {
    says: 'What was committed in a term is in the log of the leader of every later term.',
    source: 'Raft paper, Figure 3',
  },
  'Election Safety': {
    says: 'At most one leader in a term.',
    source: 'Raft paper, Figure 3',
  },
  unknown: {
    says: 'The client was told neither yes nor no: its operation may have been carried out, may be yet, or never.',
    source: 'Raft thesis §6.3',
  },
  linearizable: {
    forms: ['linearizability'],
    says: 'Each operation seems to happen at one instant between its call and its return, as on a single copy.',
    source: 'Herlihy and Wing 1990',
  },
  ReadIndex: {
    says: 'A read without a log entry: the leader notes its commitIndex, asks a majority whether it still leads, and answers.',
    source: 'Raft thesis §6.4',
  },
  lease: {
    forms: ['leases'],
    says: 'A time for which a leader may answer alone, because nobody else can be elected before it is over.',
    source: 'Raft thesis §6.4.1',
  },
  learner: {
    forms: ['learners'],
    says: 'A server that gets the log and has no vote, so that it can catch up without counting.',
    source: 'Raft thesis §4.2.1',
  },
  voter: {
    forms: ['voters'],
    says: 'A server that the configuration counts: it votes, and majorities are majorities of the voters.',
    source: 'Raft thesis §4.2.1',
  },
  configuration: {
    forms: ['configurations'],
    says: 'Which servers are voters and which are learners. It is an entry of the log, in force as soon as a server has it.',
    source: 'Raft thesis §4.1',
  },
  'joint consensus': {
    forms: ['joint configuration'],
    says: 'A configuration of two sets of voters: what is decided needs a majority of both.',
    source: 'Raft paper §6',
  },
  'pre-vote': {
    says: 'Before it begins a term, a server asks whether a majority would vote for it.',
    source: 'Raft thesis §9.6',
  },
  snapshot: {
    forms: ['snapshots'],
    says: 'The state after a number of entries, in place of those entries.',
    source: 'Raft paper §7',
  },
  RequestVote: {
    says: 'The message by which a candidate asks for a vote. It carries its term and its last entry.',
    source: 'Raft paper, Figure 2',
  },
  AppendEntries: {
    says: 'The message by which a leader sends entries and, empty, heartbeats.',
    source: 'Raft paper, Figure 2',
  },
  'match index': {
    forms: ['matchIndex'],
    says: 'The last entry that the leader knows to be on a follower’s disk. It commits an entry of its own term once a majority matches it.',
    source: 'Raft paper, Figure 2',
  },
  InstallSnapshot: {
    says: 'The leader sends its snapshot to a follower that needs entries which the leader has dropped.',
    source: 'Raft paper §7',
  },
  schema: {
    says: 'The list of a message’s fields, each with a name, a number and a type. Sender and receiver each hold a copy.',
    source: 'protobuf.dev, Language Guide',
  },
  TLV: {
    says: 'Type, length, value: a binary format in which each field begins with its number and its length in bytes.',
    source: 'RFC 4960 §3.2.1',
  },
  'rolling upgrade': {
    says: 'Restarting the servers in a new version one at a time, so that the service keeps running.',
    source: 'Kleppmann, Designing Data-Intensive Applications (2017), chapter 4',
  },
  'state machine': {
    forms: ['state machines'],
    says: 'The code that applies committed entries to a server’s data. The same entries must give the same data on every server.',
    source: 'Raft paper §2',
  },
  'dirty read': {
    forms: ['dirty reads'],
    says: 'In Raft: a read that a server answers from its own data, without checking that the data is current.',
    source: 'Raft thesis §6.4',
  },
  Barrier: {
    says: 'In hashicorp/raft: a call that returns when all earlier entries have been applied.',
    source: 'hashicorp/raft, Raft.Barrier',
  },
  Propose: {
    forms: ['proposal'],
    says: 'In etcd’s library: handing a command to Raft. It may be lost without notice.',
    source: 'etcd-io/raft, Node.Propose',
  },
  latency: {
    says: 'The time from a request to its answer.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 6',
  },
  'round trip': {
    forms: ['round trips'],
    says: 'The time that the network takes for a message and its answer.',
    source: 'etcd manual, Tuning',
  },
  site: {
    forms: ['sites'],
    says: 'A place whose servers can fail together, such as a rack, an availability zone or a region. Also called a failure domain.',
    source: 'etcd manual, FAQ',
  },
  metric: {
    forms: ['metrics'],
    says: 'A number that sums up many events over time, such as requests per second.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 6',
  },
  percentile: {
    forms: ['percentiles', 'p50', 'p99'],
    says: 'p99 is the time within which 99 of 100 requests were answered. p50 is the median.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 6',
  },
  'event log': {
    forms: ['event logs'],
    says: 'A line of text for each event, written for people. It is not Raft’s log.',
    source: 'Beyer et al., Site Reliability Engineering (2016), chapter 6',
  },
})
