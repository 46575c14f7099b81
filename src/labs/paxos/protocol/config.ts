import { choice, type ConfigOf, count, defaultsOf, duration, ms, settingsOf } from '../../../kit/index.ts'

/** The servers agree on one value, a log of commands, or a register for each key. */
export const MODES = ['value', 'log', 'keys'] as const
export type Mode = (typeof MODES)[number]

/** All times are microseconds of a server's own clock. */
export interface PaxosConfig extends ConfigOf<Settings> {
  /** One value: the given state, as JSON; empty for none. */
  start: string
  mistakes: Readonly<typeof noMistakes>
}

/** Deliberate bugs, described in `checks/mistakes.ts`. */
export const noMistakes = {
  promiseWithoutVote: false,
  anyReportedVote: false,
  noVoteIsAValue: false,
  voteBelowPromise: false,
  keepLowPromise: false,
  smallQuorums: false,
  answerBeforeSync: false,
  emptyDisk: false,
  forgetBallot: false,
  countEqualValues: false,
  leaveGaps: false,
  ballotsAsText: false,
  readsDoNotPropose: false,
  readWithPromises: false,
  plainWrite: false,
}

const setting = settingsOf<PaxosConfig>()

const isValue = ({ mode }: PaxosConfig): boolean => mode === 'value'
const isLog = ({ mode }: PaxosConfig): boolean => mode === 'log'
const hasLeader = ({ mode, retry }: PaxosConfig): boolean =>
  mode === 'log' || (mode === 'value' && retry === 'leader only')

export class Settings {
  mode = setting(choice(MODES)).with({
    default: 'value',
    label: 'Agree on',
    says: 'One value for ever (single-decree Paxos), a log of commands with a leader (Multi-Paxos), or a register for each key, as Cassandra’s lightweight transactions.',
    source: 'Lamport 2001, “Paxos Made Simple” §2 and §3; Cassandra, Paxos.md',
    random: { start: MODES },
  })
  acceptQuorum = setting(count(0, 9)).with({
    default: 0,
    label: 'Votes to choose',
    says: 'How many votes in one ballot choose a value; 0 for a majority, and at most all servers. A ballot then needs enough promises to include one of any such group of voters.',
    source: 'Howard, Malkhi & Spiegelman 2016, “Flexible Paxos”',
    random: { start: [0, 0, 0, 2] },
  })
  retry = setting(choice(['backoff', 'at once', 'leader only'])).with({
    default: 'backoff',
    label: 'When beaten, retry',
    told: (retry) =>
      retry === 'leader only'
        ? 'let only the leader retry'
        : `let beaten proposers retry ${retry === 'backoff' ? 'after a random wait' : retry}`,
    says: 'What a proposer does when somebody promised a higher ballot: wait for a random time; begin a still higher ballot at once; or leave it to the leader, the proposer of that ballot, and begin again only when nothing is chosen within the leader timeout.',
    source: 'Lamport 2001 §2.4: the duel of two proposers',
    live: true,
    applies: isValue,
    control: {
      type: 'switch',
      id: 'random-wait',
      label: 'Random wait',
      title: 'Whether a proposer that is overtaken waits for a random time before it tries again',
      before: ['table'],
      values: ['at once', 'backoff'],
    },
    random: { start: ['backoff', 'backoff', 'leader only'] },
  })
  learners = setting(choice(['proposer', 'acceptors'])).with({
    default: 'proposer',
    label: 'Who announces the chosen value',
    says: 'The proposer tells the others once it knows; or every acceptor sends its vote to all, which takes one delay less and many more messages.',
    source: 'Lamport 2001 §2.3, “Learning a Chosen Value”',
    applies: ({ mode }) => mode !== 'keys',
    random: { start: ['proposer', 'acceptors'] },
  })
  ownValues = setting(count(0, 9)).with({
    default: 2,
    label: 'Own values',
    says: 'One value: this many servers propose a value of their own when the run begins.',
    applies: isValue,
    random: { start: [0, 2, 3] },
  })
  resend = setting(duration(ms(1), ms(60_000))).with({
    default: ms(150),
    label: 'Ask again after',
    says: 'A proposer that has too few answers asks the silent servers again, in the same ballot.',
    live: true,
    applies: isValue,
  })
  clientRetry = setting(duration(ms(1), ms(60_000))).with({
    default: ms(250),
    label: 'Client asks again after',
    says: 'Without an answer for this long, a client asks again. A conditional write is asked for once.',
    live: true,
    applies: ({ mode }) => mode !== 'keys',
    ofClients: true,
  })
  clientTimeout = setting(duration(ms(1), ms(60_000))).with({
    default: ms(2000),
    label: 'Client gives up after',
    says: 'Then it does not know whether its request took effect.',
    live: true,
    ofClients: true,
  })
  backoff = setting(duration(0, ms(60_000))).with({
    default: ms(100),
    label: 'Longest pause',
    says: 'A proposer that was beaten waits for a random time below this. Short pauses lead to more duels.',
    source: 'Cassandra: StorageProxy.beginAndRepairPaxos sleeps up to 100 ms',
    live: true,
    applies: ({ mode, retry }) => mode === 'keys' || (mode === 'value' && retry === 'backoff'),
    random: { start: [ms(100), ms(200)] },
  })
  electionTimeoutMin = setting(duration(ms(1), ms(60_000))).with({
    default: ms(150),
    label: 'Leader timeout, minimum',
    says: 'Log, and one value with “leader only”: a server begins its own ballot after a random time without a leader. This is the shortest time.',
    source: 'the Raft paper’s times, so that both labs compare',
    live: true,
    applies: hasLeader,
    refusal: ({ electionTimeoutMin: min, electionTimeoutMax: max }) =>
      min <= max ? null : 'The minimum leader timeout must not be above the maximum.',
  })
  electionTimeoutMax = setting(duration(ms(1), ms(60_000))).with({
    default: ms(300),
    label: 'Leader timeout, maximum',
    says: 'The longest time that a server waits for a leader.',
    source: 'the Raft paper’s times, so that both labs compare',
    live: true,
    applies: hasLeader,
  })
  heartbeatInterval = setting(duration(ms(1), ms(60_000))).with({
    default: ms(60),
    label: 'Heartbeat every',
    says: 'Log: the leader tells the others this often that it is there.',
    source: 'the Raft lab, so that both compare',
    live: true,
    applies: isLog,
  })
  window = setting(count(1, 1000)).with({
    default: 8,
    label: 'Slots ahead',
    says: 'Log: the leader asks for votes at most this many slots ahead of what it has executed.',
    source: 'Lamport 2001 §3: α',
    live: true,
    applies: isLog,
    random: { start: [1, 4, 8] },
  })
  casTimeout = setting(duration(ms(1), ms(60_000))).with({
    default: ms(1000),
    label: 'Coordinator gives up after',
    says: 'Keys: without an answer by then the client hears “unknown”: the write may still happen.',
    source: 'Cassandra: `cas_contention_timeout`, 1 s',
    live: true,
    applies: ({ mode }) => mode === 'keys',
  })
}

export const DEFAULT_CONFIG: PaxosConfig = { ...defaultsOf(Settings), start: '', mistakes: noMistakes }
