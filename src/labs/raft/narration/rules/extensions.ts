import { type Algorithm, listing } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'

const NETWORK = 'Messages may be late, lost, repeated or reordered, but not corrupted.'

/** The extensions of the basic algorithm whose pseudocode is an outline. */
export const extensions: readonly Algorithm<Raft>[] = [
  {
    id: 'membership',
    title: 'Membership changes',
    keywords: ['Raft reconfiguration', 'joint consensus'],
    scenario: 'server-joins',
    lessons: ['membership'],
    rules: ['config.'],
    blocks: listing`
      # Changing the configuration
      leader: wait until the last change and an entry of my term are committed
      append the new configuration to the log, and replicate it
      the change is complete when that entry is committed
    `,
    assumes: {
      faults: 'As for Raft. A server that has lost its disk joins as a new member.',
      network: NETWORK,
      clocks: 'None.',
    },
    guarantees:
      'Raft stays safe while the members change. Writes need a running majority of the new members, and in a joint configuration of the old ones too.',
    checks: ['Election Safety', 'Leader Completeness', 'One Change at a Time'],
    why: 'If two configurations differ by one server, every majority of the one meets every majority of the other. So they cannot elect or commit apart. A change waits until the previous one is committed, and until the leader has committed an entry of its own term. A larger change passes through a joint configuration, which needs both majorities.',
    source: 'Ongaro, Consensus: Bridging Theory and Practice (2014), §4.1 and §4.3, with his correction of 2015',
    breaks: [
      {
        text: 'A leader changes the members before its first commit',
        scenario: 'change-before-own-term',
        mistake: 'changeBeforeOwnTerm',
      },
      { text: 'A second change does not wait for the first', mistake: 'overlappingChanges' },
    ],
  },
  {
    id: 'sessions',
    title: 'Client sessions',
    keywords: ['Raft deduplication', 'serial numbers'],
    scenario: 'applied-twice',
    rules: ['request.serial', 'request.logged'],
    blocks: listing`
      # When a command is applied
      if its serial number is applied:
        use the saved answer
      else: run it, and save its serial number
          and its answer in data, for its client
    `,
    assumes: {
      faults: 'As for Raft. A client numbers its commands, sends one at a time, and repeats it under the same number.',
      network: NETWORK,
      clocks: 'None. Sessions never expire here.',
    },
    guarantees: 'A command takes effect at most once, however often its client sends it.',
    checks: ['Applied Once', 'Linearizability'],
    why: 'A repeated command can enter the log twice. But the last serial number of each client is part of the replicated data. So every server, including every later leader, recognises the second copy and skips it.',
    source: 'Ongaro, Consensus: Bridging Theory and Practice (2014), §6.3',
    breaks: [{ text: 'Servers do not recognise a retry', scenario: 'applied-twice', mistake: 'noDeduplication' }],
  },
  {
    id: 'snapshots',
    title: 'Log compaction',
    keywords: ['Raft snapshots', 'InstallSnapshot'],
    scenario: 'snapshot-catches-up',
    lessons: ['compaction'],
    rules: ['snapshot.'],
    assumes: {
      faults: 'As for Raft. A snapshot is on disk before its entries are dropped.',
      network: NETWORK,
      clocks: 'None.',
    },
    guarantees:
      'Raft stays safe while servers drop the start of their logs. A follower that needs a dropped entry still catches up.',
    checks: ['State Machine Safety', 'Equal Stores', 'Monotonic State'],
    why: 'A snapshot covers only applied entries. These are committed, so no leader replaces them. It keeps the index and term of its last entry, which the consistency check and the voters need. A follower ignores a snapshot that ends within what it has committed, so its data never goes back.',
    source: 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), §7',
    breaks: [
      {
        text: 'A follower installs a snapshot that arrives late',
        scenario: 'old-snapshot-installed',
        mistake: 'installOldSnapshot',
      },
    ],
  },
  {
    id: 'pre-vote',
    title: 'Pre-vote',
    keywords: ['PreVote', 'disruptive server'],
    applies: ({ preVote }) => preVote,
    scenario: 'rejoin-with-pre-vote',
    rules: ['election.preVote', 'preVote.'],
    assumes: {
      faults: 'As for Raft.',
      network: NETWORK,
      clocks:
        'A server can tell whether it has heard a leader within the shortest election timeout. Safety needs none.',
    },
    guarantees: 'A server that was cut off does not start a new term while a majority still hears the leader.',
    checks: ['Undisturbed Leader'],
    why: 'A server raises its term only after a majority has said that it would vote for it. A server that hears a leader says no. The question changes no term and no vote, so the proof of Raft stays as it is.',
    source: 'Ongaro, Consensus: Bridging Theory and Practice (2014), §9.6',
    breaks: [{ text: 'A server campaigns without asking first', scenario: 'rejoin-disrupts', mistake: 'skipPreVote' }],
  },
  {
    id: 'check-quorum',
    title: 'Check-quorum',
    keywords: ['CheckQuorum', 'leader stickiness'],
    applies: ({ checkQuorum }) => checkQuorum,
    scenario: 'deaf-leader-check-quorum',
    rules: ['vote.leader', 'leader.quorum'],
    assumes: {
      faults: 'As for Raft.',
      network: 'As for Raft. A link may also fail in one direction only.',
      clocks: 'A round trip takes well under an election timeout. Safety needs none.',
    },
    guarantees: 'A leader that hears no majority steps down, so that the others can elect one that does.',
    checks: ['A Leader Is Elected'],
    why: 'A leader that can send but not receive commits nothing, yet its heartbeats prevent every election. So it steps down after an election timeout without replies from a majority. In return, a server that hears a leader ignores candidates. Raft already survives a lost request and a restarted leader, so neither rule affects safety.',
    source: 'Ongaro, Consensus: Bridging Theory and Practice (2014), §6.2 and §4.2.3',
  },
]
