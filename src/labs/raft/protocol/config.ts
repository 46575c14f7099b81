import {
  choice,
  type ConfigOf,
  configures,
  count,
  defaultsOf,
  duration,
  type Effect,
  formatDuration,
  type Micros,
  ms,
  type SettingContext,
  settingsOf,
  text,
  toggle,
} from '../../../kit/index.ts'
import { BACKTRACKING } from './log/backtracking.ts'
import { READ_MODES, type ReadMode } from './messages.ts'
import { changeProblem, FORMATS } from '../../../kit/wire.ts'
import { schema } from '../wire/schema.ts'

/** All times are microseconds of a server's own clock. */
export interface RaftConfig extends ConfigOf<Settings> {
  /** The edits of this server's version, and the simulated time of its installation. An upgrade sets both. */
  installed: string
  installedAt: Micros
  /** The given state from which the run starts; empty for none. */
  start: string
  mistakes: Readonly<Record<MistakeName, boolean>>
}

/** Whether any server takes any request. A client then uses one at its site, and the next after a request has failed. */
export const keepsToItsSite = ({ waitForLeader, notLeader }: RaftConfig): boolean =>
  waitForLeader && notLeader === 'forward'

/** Deliberate bugs. `checks/mistakes.ts` describes each one and names the monitor that catches it. */
export const MISTAKES = [
  'voteTwice',
  'leaderOverwrites',
  'skipConsistencyCheck',
  'ignoreUpToDate',
  'applyUncommitted',
  'voteBeforeSync',
  'acknowledgeBeforeSync',
  'countBeforeSync',
  'commitEarlierTerms',
  'halfQuorum',
  'emptyDisk',
  'adoptOlderTerm',
  'answerBeforeCommit',
  'leaseIgnoresDrift',
  'readIndexTooEarly',
  'noDeduplication',
  'readLocalClock',
  'identicalTimeouts',
  'skipPreVote',
  'changeBeforeOwnTerm',
  'overlappingChanges',
  'installOldSnapshot',
] as const
export type MistakeName = (typeof MISTAKES)[number]

export const noMistakes = Object.fromEntries(MISTAKES.map((name) => [name, false])) as Record<MistakeName, boolean>

export const READS: Readonly<Record<ReadMode, readonly [name: string, says: string]>> = {
  log: ['through the log', 'The leader commits the read like a write.'],
  readIndex: ['by ReadIndex', 'The leader first asks a majority whether it still leads.'],
  followerRead: ['at a follower', 'Any server answers, once it has caught up with the leader’s ReadIndex.'],
  lease: ['by lease', 'The leader answers alone while its lease lasts. Switches check-quorum on.'],
  dirty: ['unchecked', 'A dirty read: any server answers at once from its own copy, which may be stale.'],
}

export const MAX_CHANGE = 400

/** By the rules that decide its outages. Another read mode, say, leaves it an etcd. */
export const isEtcd = (config: RaftConfig): boolean => config.preVote && config.checkQuorum && keepsToItsSite(config)

/** What etcd derives from `--election-timeout`. A request fails after `ReqTimeout`, and its client does not repeat it. */
export function etcdTimeouts(election = ms(1_000)) {
  const request = ms(5_000) + 2 * election
  return {
    electionTimeoutMin: election,
    electionTimeoutMax: 2 * election,
    heartbeatInterval: ms(100),
    clientRetry: request,
    clientTimeout: request,
  }
}

/** etcd's `Config.Validate`. */
export const etcdWarning = ({ electionTimeoutMin, heartbeatInterval }: RaftConfig): string | null =>
  electionTimeoutMin < 5 * heartbeatInterval
    ? 'etcd does not start unless the election timeout is at least five heartbeats'
    : null

/** For a request timeout that has stayed at etcd's default, while the election timeout has not. */
export function requestWarning({ electionTimeoutMin, clientTimeout }: RaftConfig): string | null {
  const derived = etcdTimeouts(electionTimeoutMin).clientTimeout
  return clientTimeout === etcdTimeouts().clientTimeout && clientTimeout !== derived
    ? `with this election timeout, etcd fails a request after ${formatDuration(derived)}, not ${formatDuration(clientTimeout)}; set this and the client’s retry to that time`
    : null
}

const setting = settingsOf<RaftConfig>()

type Now = SettingContext<RaftConfig>

const hasChange = ({ schemaChange }: RaftConfig): boolean => schemaChange !== ''

/** A lease needs check-quorum, so the two come and go together, except that etcd always has it. */
function withReadMode(change: Partial<RaftConfig>, { config }: Now): Effect {
  const isLease = change.readMode === 'lease'
  const endsLease = config.readMode === 'lease' && !config.strictReconfigCheck
  return configures({ ...change, ...((isLease || endsLease) && { checkQuorum: isLease }) })
}

export class Settings {
  electionTimeoutMin = setting(duration(ms(1), ms(60_000))).with({
    default: ms(150),
    label: 'Election timeout, at least',
    says: 'A follower that hears nothing for a time between this and the next starts an election.',
    source: 'Raft paper §5.2; 150–300 ms',
    live: true,
    refusal: ({ electionTimeoutMin: min, electionTimeoutMax: max }) =>
      min > max ? `The least must not be above the most, ${formatDuration(max)}.` : null,
    random: { later: [100, 150, 250].map(ms) },
  })
  electionTimeoutMax = setting(duration(ms(1), ms(60_000))).with({
    default: ms(300),
    label: 'Election timeout, at most',
    says: 'The spread keeps two servers from campaigning at once.',
    source: 'Raft paper §5.2, §9.3',
    live: true,
    refusal: ({ electionTimeoutMin: min, electionTimeoutMax: max }) =>
      max < min ? `The most must not be below the least, ${formatDuration(min)}.` : null,
    random: { later: [ms(300), ms(600)] },
  })
  heartbeatInterval = setting(duration(ms(1), ms(60_000))).with({
    default: ms(60),
    label: 'Heartbeat every',
    says: 'The leader sends AppendEntries this often, with or without entries.',
    source: 'Raft paper §5.2',
    live: true,
    warning: (config) => (isEtcd(config) ? etcdWarning(config) : null),
    random: { later: [30, 60, 90].map(ms) },
  })
  maxEntriesPerMessage = setting(count(1, 1_000)).with({
    default: 64,
    label: 'Entries per message',
    says: 'The maximum number of entries in one AppendEntries.',
    source: 'Raft paper §5.3 (“may send more than one for efficiency”)',
    live: true,
    random: { start: [1, 64], later: [1, 3, 64] },
  })
  maxBytesPerMessage = setting(count(1, 67_108_864)).with({
    default: 1_048_576,
    label: 'Bytes per message',
    says: 'The maximum size of the entries in one AppendEntries. A single entry may exceed it. Default 1 MiB.',
    source: 'etcd raft, MaxSizePerMsg (1 MiB in etcd)',
    live: true,
    random: { start: [60, 1_048_576], later: [60, 1_048_576] },
  })
  maxInFlight = setting(count(1, 1_024)).with({
    default: 256,
    label: 'Messages in flight',
    says: 'The maximum number of unacknowledged messages with entries per follower. 1 turns pipelining off.',
    source: 'etcd raft, MaxInflightMsgs (256 in its example); pipelining: thesis §10.2.1',
    live: true,
    random: { start: [1, 4, 256], later: [1, 4, 256] },
  })
  backtracking = setting(choice(BACKTRACKING)).with({
    default: 'conflict-term',
    label: 'Backtracking',
    says: 'How the leader finds where a follower’s log agrees: an entry at a time, by the conflicting term, or by the follower’s hint.',
    source: 'Paper §5.3 (decrement); MIT 6.5840 (conflict-term); etcd raft, findConflictByTerm (hint)',
    live: true,
    random: { start: BACKTRACKING },
  })
  snapshotThreshold = setting(count(0, 1_000_000)).with({
    default: 0,
    label: 'Snapshot after this many entries',
    says: 'After this many applied entries since the last snapshot a server takes another and shortens its log. 0: it never does.',
    source: 'Raft paper §7; 10,000 in etcd, 8,192 in hashicorp/raft',
    live: true,
    random: { start: [0, 6, 12, 30], later: [0, 1, 3, 30] },
  })
  trailingEntries = setting(count(0, 1_000_000)).with({
    default: 0,
    label: 'Entries kept before a snapshot',
    says: 'A follower that is at most this far behind the snapshot gets entries instead.',
    source: 'hashicorp/raft, TrailingLogs (10,240); etcd, 5,000',
    live: true,
    applies: ({ snapshotThreshold }) => snapshotThreshold > 0,
    random: { start: [0, 0, 3, 10], later: [0, 3, 10] },
  })
  snapshotChunkBytes = setting(count(16, 1_048_576)).with({
    default: 4_096,
    label: 'Bytes per chunk of a snapshot',
    says: 'The maximum size of one InstallSnapshot. The leader waits for a reply after each chunk.',
    source: 'Raft paper §7, Figure 13',
    live: true,
    applies: ({ snapshotThreshold }) => snapshotThreshold > 0,
    random: { start: [60, 250, 4_096], later: [60, 4_096] },
  })
  leaderNoop = setting(toggle).with({
    default: true,
    label: 'A new leader logs a no-op',
    says: 'Off, as in Figure 2 of the paper: entries of earlier terms stay uncommitted until the leader logs a client’s command. Until that is committed, reads by ReadIndex or lease wait, and the leader changes no members.',
    source: 'Raft paper §8; Figure 2 has no no-op',
    random: { chance: 0.85 },
  })
  initialVoters = setting(count(0, 9)).with({
    default: 0,
    label: 'Servers in the first configuration',
    says: 'This many of the first servers begin as voters; the others wait to join. 0 for all of them.',
    source: 'Raft thesis §4.1',
  })
  configTakesEffect = setting(choice(['append', 'apply'])).with({
    default: 'append',
    label: 'A configuration takes effect',
    says: 'When it is appended to a server’s log, or when it is applied.',
    source: 'Raft thesis §4.1 (append); etcd raft (apply)',
    random: { start: ['append', 'apply'] },
  })
  catchUpFirst = setting(toggle).with({
    default: true,
    label: 'New voters catch up first',
    says: 'A server that is added as a voter is a learner until it holds all that is committed.',
    source: 'Raft thesis §4.2.1; learners: etcd raft',
    live: true,
    random: { chance: 0.5 },
  })
  strictReconfigCheck = setting(toggle).with({
    default: false,
    label: 'Refuse risky changes of members',
    says: 'While a voter is silent, the leader adds no member, and removes none that the majority needs.',
    source: 'etcd, --strict-reconfig-check',
    live: true,
  })
  strictMembers = setting(toggle).with({
    default: false,
    label: 'Learners and wiped members as in etcd',
    says: 'A learner serves only dirty reads, and cannot be forced into a new cluster. A member with a wiped disk exits.',
    source: 'etcd, isRPCSupportedForLearner and isMemberBootstrapped',
  })
  leaderSendsBeforeSync = setting(toggle).with({
    default: true,
    label: 'Leader sends before its own sync',
    says: 'Its disk works while the messages fly; it counts itself only when its disk is done.',
    source: 'Raft thesis §10.2.1',
    live: true,
    random: { chance: 0.7 },
  })
  leaderWaitsForDisk = setting(toggle).with({
    default: false,
    label: 'A slow disk holds up heartbeats',
    says: 'The leader sends a new entry at once, but nothing else until that entry is on its disk.',
    source: 'etcd, raftNode.start',
    live: true,
    applies: ({ leaderSendsBeforeSync }) => leaderSendsBeforeSync,
    random: { chance: 0.3 },
  })
  preVote = setting(toggle).with({
    default: false,
    label: 'Pre-vote',
    says: 'Before it raises its term, a server asks whether a majority would vote for it.',
    source: 'Raft thesis §9.6',
    live: true,
    random: { chance: 0.5 },
  })
  checkQuorum = setting(toggle).with({
    default: false,
    label: 'Check-quorum',
    says: 'A leader that hears from no majority steps down; servers that hear a leader vote for no other.',
    source: 'Raft thesis §6.2, §4.2.3; etcd-io/raft CheckQuorum',
    live: true,
    random: { chance: 0.5 },
  })
  periodicQuorumCheck = setting(toggle).with({
    default: false,
    label: 'Check the quorum periodically',
    says: 'The leader checks once in each minimum election timeout, so it steps down after one to two of them. Only the read mode lease then gives leases.',
    source: 'etcd raft, tickHeartbeat',
    live: true,
    applies: ({ checkQuorum }) => checkQuorum,
  })
  readMode = setting(choice(READ_MODES)).with({
    default: 'log',
    label: 'Reads are answered',
    told: (mode) => `chose to answer reads ${READS[mode][0]}`,
    says: 'Through the log, by ReadIndex, by a lease (with check-quorum; else as ReadIndex), by a follower, or at once by any server (dirty).',
    source: 'Raft thesis §6.4',
    perRequest: { field: 'read', option: 'mode' },
    live: true,
    ofClients: true,
    control: {
      type: 'menu',
      id: 'reads',
      label: 'Read mode',
      short: 'Reads',
      place: ({ config }) => (hasChange(config) ? 'more' : undefined),
      before: ['via'],
      values: Object.keys(READS) as ReadMode[],
      labels: (mode) => READS[mode][0],
      titles: (mode) => READS[mode][1],
      effect: withReadMode,
    },
    random: { start: ['log', 'log', 'readIndex', 'followerRead', 'lease'] },
  })
  clockDriftBound = setting(count(0, 1_000)).with({
    default: 10,
    label: 'Clock drift allowed, in per cent',
    says: 'A lease is this much shorter than the minimum election timeout. Leases need check-quorum.',
    source: 'Raft thesis §6.4.1',
    live: true,
    applies: ({ checkQuorum }) => checkQuorum,
    random: { later: [10, 50] },
  })
  notLeader = setting(choice(['redirect', 'forward'])).with({
    default: 'redirect',
    label: 'A server that does not lead',
    says: 'It names the leader that it knows, or forwards the request to it and answers itself.',
    source: 'Raft thesis §6.2',
    live: true,
    random: { start: ['redirect', 'redirect', 'forward'] },
  })
  waitForLeader = setting(toggle).with({
    default: false,
    label: 'Requests wait for a leader',
    says: 'A server that knows no leader keeps a request until it knows one, or until the client gives up.',
    source: 'etcd raft, Node.Propose',
    live: true,
  })
  clientRetry = setting(duration(ms(1), ms(600_000))).with({
    default: ms(250),
    label: 'Client asks again after',
    says: 'Without an answer the client tries the next server, with the same serial number.',
    source: 'Raft thesis §6.2, §6.3',
    live: true,
    ofClients: true,
    random: { later: [ms(120), ms(250)] },
  })
  clientTimeout = setting(duration(ms(1), ms(600_000))).with({
    default: ms(600),
    label: 'Client gives up after',
    says: 'The operation may or may not have happened: its outcome is unknown.',
    source: 'Raft thesis §6.3',
    live: true,
    ofClients: true,
    warning: (config) => (isEtcd(config) ? requestWarning(config) : null),
    random: { later: [ms(300), ms(800)] },
  })
  schemaChange = setting(text(MAX_CHANGE)).with({
    default: '',
    label: 'Schema change',
    says: 'The edits that `upgrade` installs, such as `rename AppendEntries.term to epoch`. See docs/WIRE.md.',
    source: 'protobuf.dev, Updating a Message Type',
    live: true,
    refusal: ({ schemaChange }) => changeProblem(schema, schemaChange),
    random: { later: ['nothing'] },
  })
  wireFormat = setting(choice(FORMATS)).with({
    default: 'protobuf',
    label: 'Message format',
    says: 'The encoding of messages between different versions of the schema.',
    source: 'RFC 8259 (JSON); protobuf.dev, Encoding',
    live: true,
    applies: hasChange,
    control: {
      type: 'menu',
      id: 'format',
      short: 'Format',
      before: ['via'],
      labels: { json: 'JSON', tlv: 'TLV', protobuf: 'Protocol Buffers' },
    },
  })
  wireReader = setting(choice(['tolerant', 'strict'])).with({
    default: 'tolerant',
    label: 'Reader',
    says: 'A strict reader refuses a message with an unknown JSON name, or an unknown TLV type from 128 up.',
    source: 'protobuf.dev, ProtoJSON Format; RFC 4960 §3.2',
    live: true,
    applies: (config) => hasChange(config) && config.wireFormat !== 'protobuf',
  })
  unknownFields = setting(choice(['keep', 'drop'])).with({
    default: 'keep',
    label: 'Unknown fields',
    says: 'Whether a server that forwards a request passes on the fields that it does not know.',
    source: 'protobuf.dev, Unknown Fields',
    live: true,
    applies: (config) => hasChange(config) && config.wireFormat !== 'json' && config.notLeader === 'forward',
  })
}

export const DEFAULT_CONFIG: RaftConfig = {
  ...defaultsOf(Settings),
  installed: '',
  installedAt: 0,
  start: '',
  mistakes: noMistakes,
}
