import {
  choice,
  type ConfigOf,
  count,
  defaultsOf,
  duration,
  formatDuration,
  type Micros,
  ms,
  seconds,
  type SettingContext,
  settingsOf,
  toggle,
  wholeNumbers,
} from '../../../kit/index.ts'

export const DETECTORS = ['swim', 'all-to-all', 'ring', 'central', 'gossip'] as const

/** All times are microseconds of a server's own clock. */
export interface GossipConfig extends ConfigOf<Settings> {
  /** The given state, as JSON; empty for none. */
  start: string
  mistakes: Readonly<typeof noMistakes>
}

export const noMistakes = {
  noRefutation: false,
  noIndirectProbes: false,
  raiseOthers: false,
  pushPullKills: false,
  noRetransmitLimit: false,
  probeAtRandom: false,
  believeOldNews: false,
  waitForConfirmation: false,
}

/** The settings that decide how fast a rumour spreads. */
export interface Pace {
  readonly mode: GossipConfig['rumourMode']
  readonly round: Micros
  /** Whether rounds begin at common ticks. Otherwise a round is only a span of time. */
  readonly inStep: boolean
  /** The number of servers that each informed server reaches per round, early in the spread. */
  readonly fanout: number
  /** Whether a rumour gets no messages of its own, and only rides on pings and acks. */
  readonly isOnPings: boolean
}

/** How often a server passes its queued updates on. Without gossip messages, it does so with each probe. */
export const newsInterval = ({ gossipInterval, probeInterval }: GossipConfig): Micros => gossipInterval || probeInterval

/** In each probe interval, a server sends a ping, and on average one ack. */
const PING_AND_ACK = 2

export function paceOf(config: GossipConfig): Pace {
  const { rumourMode: mode, gossipInterval, gossipNodes, rumourInterval, rounds: inStep } = config
  const isOnPings = mode === 'memberlist' && gossipInterval === 0
  return mode === 'memberlist'
    ? { mode, round: newsInterval(config), inStep, fanout: isOnPings ? PING_AND_ACK : gossipNodes, isOnPings }
    : { mode, round: rumourInterval, inStep, fanout: mode === 'push-pull' ? 2 : 1, isOnPings }
}

function intervalRefusal({ gossipInterval, rounds, rumourMode }: GossipConfig): string | null {
  if (gossipInterval > 0) return gossipInterval < ms(1) ? 'It must be 0, or at least 1 ms.' : null
  return rounds && rumourMode === 'memberlist'
    ? 'In rounds, a rumour never rides on a ping. Switch rounds off, or choose an interval above 0.'
    : null
}

/** All-to-all heartbeats go to at most this many others, and a gossiped table has as many rows, because the cost grows with the square. */
export const MAX_WATCHERS = 30

/** Up to this many servers are drawn large, each with what it believes. */
export const FEW = 8

/** `4 s`, `0.5 s`, `35 s`. */
export const secondsText = (time: Micros): string =>
  `${Number((time / 1e6).toFixed(time >= 10e6 ? 0 : time < 1e5 ? 3 : 1))} s`

/** What a server does in one round of a classic protocol. */
export const CLASSIC_RULES = {
  push: 'Each server that knows tells one other',
  pull: 'Each server asks one other for news',
  'push-pull': 'Each server calls one other to swap news',
}

const setting = settingsOf<GossipConfig>()

type Now = SettingContext<GossipConfig>

const HOUR = ms(3_600_000)

const isSwim = ({ detector }: GossipConfig): boolean => detector === 'swim'
const hasCounters = ({ detector }: GossipConfig): boolean => detector === 'gossip'

/** The stage shows how a few servers detect failures, and how news spreads among more. */
const showsSpread = ({ config, world }: Now): boolean =>
  isSwim(config) && world.processes.filter(({ role }) => role === 'server').length > FEW

/** Given routes have their own watchers and timeouts. */
const showsHeartbeats = ({ config }: Now): boolean => !isSwim(config) && !config.start

const HEARTBEAT_SLIDER = {
  type: 'slider',
  before: ['detector', 'loss'],
  shown: showsHeartbeats,
  labels: (time: Micros) => secondsText(time),
} as const

export class Settings {
  probeInterval = setting(duration(ms(10), HOUR)).with({
    default: ms(1000),
    label: 'Ping every',
    says: 'Each server pings another this often, one after the other in a shuffled order.',
    source: 'memberlist ProbeInterval: LAN 1 s, WAN 5 s, local 1 s',
    live: true,
    applies: isSwim,
    refusal: ({ probeInterval, probeTimeout }) =>
      probeInterval <= probeTimeout
        ? `It must be longer than the probe timeout, ${formatDuration(probeTimeout)}.`
        : null,
    random: { later: [seconds(1), seconds(2)] },
  })
  gossipInterval = setting(duration(0, HOUR)).with({
    default: ms(200),
    label: 'Gossip every',
    says: 'Queued updates are sent this often. A server with no updates sends nothing. 0: they ride only on pings and acks, as in plain SWIM.',
    source: 'memberlist GossipInterval: LAN 200 ms, WAN 500 ms, local 100 ms',
    live: true,
    refusal: intervalRefusal,
    warning: ({ gossipInterval, detector }) =>
      gossipInterval === 0 && detector !== 'swim' ? 'only SWIM sends pings, so queued updates are never sent' : null,
    random: { later: [ms(100), ms(500)] },
  })
  gossipNodes = setting(count(1, 20)).with({
    default: 3,
    label: 'Fan-out',
    told: (count) => `set the fan-out to ${count}`,
    says: 'At each tick, a server gossips to this many others, drawn at random.',
    source: 'memberlist GossipNodes: LAN 3, WAN 4, local 3',
    live: true,
    applies: ({ gossipInterval }) => gossipInterval > 0,
    control: {
      type: 'stepper',
      id: 'fan-out',
      before: ['lifeguard'],
      shown: (now) => showsSpread(now) && now.config.rumourMode === 'memberlist',
      values: ({ config }) => wholeNumbers(1, Math.max(6, config.gossipNodes)),
    },
    random: { later: [1, 2, 6] },
  })
  probeTimeout = setting(duration(ms(1), HOUR)).with({
    default: ms(500),
    label: 'Answer within',
    says: 'After this long without an answer, others are asked to ping.',
    source: 'memberlist ProbeTimeout: LAN 500 ms, WAN 3 s, local 200 ms',
    live: true,
    applies: isSwim,
    refusal: ({ probeInterval, probeTimeout }) =>
      probeTimeout >= probeInterval
        ? `It must be shorter than the probe interval, ${formatDuration(probeInterval)}.`
        : null,
    // Each is shorter than each probe interval.
    random: { later: [ms(450), ms(900)] },
  })
  indirectChecks = setting(count(0, 20)).with({
    default: 3,
    label: 'Helpers',
    told: (count) => `set the helpers to ${count}`,
    says: 'This many servers are asked to ping one that gave no answer: an indirect probe.',
    source: 'SWIM §4.1; memberlist IndirectChecks: LAN 3, WAN 3, local 1',
    live: true,
    applies: isSwim,
    random: { later: [0, 1, 3] },
  })
  streamProbe = setting(toggle).with({
    default: true,
    label: 'Reliable channel too',
    says: 'One more ping goes over TCP: lost datagrams alone accuse nobody.',
    source: 'memberlist DisableTcpPings, off',
    live: true,
    applies: isSwim,
    random: { chance: 0.5 },
  })
  suspicionMult = setting(count(1, 100)).with({
    default: 4,
    label: 'Suspicion timeout, multiplier',
    says: 'A suspect has at least this × max(1, log10 n) × the probe interval to refute.',
    source: 'memberlist SuspicionMult: LAN 4, WAN 6, local 3',
    live: true,
    applies: isSwim,
    random: { later: [1, 2, 20] },
  })
  suspicionMaxMult = setting(count(1, 100)).with({
    default: 6,
    label: 'At most, times',
    says: 'While nobody confirms, a suspicion lasts this multiple of the minimum timeout.',
    source: 'Lifeguard §IV-B; memberlist SuspicionMaxTimeoutMult 6',
    live: true,
    applies: (config) => isSwim(config) && config.dynamicSuspicion,
    random: { later: [1, 6] },
  })
  dynamicSuspicion = setting(toggle).with({
    default: true,
    label: 'Lifeguard: shrinking timeout',
    says: 'A suspicion starts with the most time and ends with the least. Off: always the least, as in SWIM.',
    source: 'Lifeguard §IV-B (LHA-Suspicion)',
    live: true,
    applies: isSwim,
  })
  localHealth = setting(toggle).with({
    default: true,
    label: 'Lifeguard: local health',
    says: 'A server whose probes fail, or that is itself accused, waits up to eight times as long before it accuses.',
    source: 'Lifeguard §IV-A (LHA-Probe)',
    live: true,
    applies: isSwim,
  })
  maxHealth = setting(count(1, 64)).with({
    default: 8,
    label: 'Health scores',
    says: 'The score of local health stays below this; the probe interval is multiplied by score + 1.',
    source: 'memberlist AwarenessMaxMultiplier 8',
    live: true,
    applies: (config) => isSwim(config) && config.localHealth,
    random: { later: [1, 8] },
  })
  buddySystem = setting(toggle).with({
    default: true,
    label: 'Lifeguard: tell the suspect',
    says: 'A ping to a suspect carries the suspicion, so that it can refute at once.',
    source: 'Lifeguard §IV-C (Buddy System)',
    live: true,
    applies: isSwim,
  })
  retransmitMult = setting(count(1, 100)).with({
    default: 4,
    label: 'Retransmit multiplier',
    says: 'Each server sends an update at most this × ⌈log10(n + 1)⌉ times.',
    source: 'memberlist RetransmitMult: LAN 4, WAN 4, local 2',
    live: true,
    random: { later: [1, 6] },
  })
  pushPullInterval = setting(duration(0, HOUR)).with({
    default: ms(30_000),
    label: 'Push/pull every',
    says: 'Two servers exchange all they believe this often, more rarely above 32 servers. 0: never.',
    source: 'memberlist PushPullInterval: LAN 30 s, WAN 60 s, local 15 s',
    live: true,
    applies: isSwim,
    // No run starts with 0: only push/pull recovers a missed update after its retransmissions end.
    random: { start: [10, 15, 30].map(seconds), later: [0, 3, 30].map(seconds) },
  })
  pushPullRumours = setting(toggle).with({
    default: false,
    label: 'Anti-entropy',
    says: 'In a push/pull, both servers also send their latest 512 rumours.',
    source: 'Demers et al. 1987 §1.3; Serf does this with user events',
    live: true,
    applies: isSwim,
    random: { chance: 0.5 },
  })
  gossipToTheDead = setting(duration(0, HOUR)).with({
    default: ms(30_000),
    label: 'Gossip to the dead for',
    says: 'Servers believed dead still get gossip for this long, so that they can refute. Then they are forgotten.',
    source: 'memberlist GossipToTheDeadTime: LAN 30 s, WAN 60 s, local 15 s',
    live: true,
    random: { start: [5, 15, 30].map(seconds), later: [0, seconds(30)] },
  })
  packet = setting(count(200, 65_000)).with({
    default: 1400,
    label: 'Bytes of a packet',
    says: 'Updates ride on a message as long as the packet has room.',
    source: 'memberlist UDPBufferSize 1400',
    live: true,
    random: { later: [200, 1400] },
  })
  bootstrap = setting(choice(['formed', 'join'])).with({
    default: 'formed',
    label: 'A run begins',
    says: 'formed: all know each other. join: each knows itself and its seeds alone.',
    applies: isSwim,
    random: { start: ['formed', 'formed', 'join'] },
  })
  seeds = setting(count(1, 20)).with({
    default: 3,
    label: 'Seed servers',
    says: 'How many of the first servers a starting or joining server contacts.',
    source: 'memberlist Join takes a list; three is usual',
    live: true,
    applies: isSwim,
    random: { later: [1, 3] },
  })
  joinRetry = setting(duration(0, HOUR)).with({
    default: ms(30_000),
    label: 'Join again after',
    says: 'If no seed answered. 0: never.',
    source: 'Consul retry_interval 30 s',
    live: true,
    applies: isSwim,
    random: { start: [seconds(5)], later: [0, seconds(2)] },
  })
  leaveTimeout = setting(duration(0, HOUR)).with({
    default: ms(5000),
    label: 'Leave within',
    says: 'A server that leaves stays until it has sent its announcement, but no longer than this.',
    source: 'Serf BroadcastTimeout 5 s',
    live: true,
    applies: isSwim,
    random: { later: [0, seconds(5)] },
  })
  reconnectInterval = setting(duration(0, HOUR)).with({
    default: 0,
    label: 'Call the lost every',
    says: 'Serf tries to reconnect to a lost server this often, so that split clusters merge again. 0: never.',
    source: 'Serf ReconnectInterval 30 s; memberlist alone does not',
    live: true,
    applies: isSwim,
    random: { start: [0, 1, 5].map(seconds), later: [0, 1, 5].map(seconds) },
  })
  rounds = setting(toggle).with({
    default: false,
    label: 'Gossip in rounds',
    says: 'All servers gossip at the same ticks, and a rumour travels one hop in each, never on a ping. Off: each server has its own ticks, as in memberlist.',
    source: 'Demers et al. 1987 (cycles)',
    live: true,
    control: {
      type: 'switch',
      title:
        'On: all servers gossip at the same ticks. Off: memberlist’s timing, where each has its own ticks and news also rides on pings.',
      place: 'named',
      shown: showsSpread,
    },
    random: { chance: 0.3 },
  })
  rumourMode = setting(choice(['memberlist', 'push', 'pull', 'push-pull'])).with({
    default: 'memberlist',
    label: 'Spread by',
    says: 'memberlist: push with fan-out, for a fixed number of copies. Or one of the classic protocols, one partner at a time.',
    source: 'Serf user events; Demers et al. 1987 §1.4',
    live: true,
    control: {
      type: 'menu',
      id: 'mode',
      short: 'Spread by',
      before: ['fan-out', 'lifeguard'],
      shown: showsSpread,
      labels: { memberlist: 'Push with fan-out', push: 'Push', pull: 'Pull', 'push-pull': 'Push-pull' },
      titles: {
        ...CLASSIC_RULES,
        memberlist: 'Each server that knows sends a fixed number of copies, as in memberlist',
        push: `${CLASSIC_RULES.push}, and gives up after a few wasted calls`,
      },
    },
  })
  rumourInterval = setting(duration(ms(1), HOUR)).with({
    default: ms(200),
    label: 'Classic rumours every',
    says: 'One cycle of push, pull or push-pull.',
    source: 'Demers et al. 1987 (a cycle)',
    live: true,
    applies: ({ rumourMode }) => rumourMode !== 'memberlist',
    random: { later: [ms(200), ms(500)] },
  })
  rumourInterest = setting(count(1, 50)).with({
    default: 2,
    label: 'Loses interest after',
    says: 'A classic rumour is dropped after this many partners who knew it already.',
    source: 'Demers et al. 1987 §1.4 (feedback, counter k)',
    live: true,
    applies: ({ rumourMode }) => rumourMode !== 'memberlist',
    random: { later: [1, 4] },
  })
  detector = setting(choice(DETECTORS)).with({
    default: 'swim',
    label: 'Failure detector',
    says: `swim: pings and suspicions. Or plain heartbeats: to all others (at most ${MAX_WATCHERS}), to the next in a ring, or to g1 as the centre. gossip: tables of heartbeat counters.`,
    source: 'SWIM §2; van Renesse et al. 1998',
    control: {
      type: 'select',
      before: ['loss'],
      shown: (now) => showsHeartbeats(now) && now.mayBegin,
      labels: (name) => (name === 'swim' ? 'SWIM' : name),
    },
  })
  heartbeatInterval = setting(duration(ms(10), HOUR)).with({
    default: ms(1000),
    label: 'Heartbeat every',
    says: 'Each server sends its watchers a heartbeat this often, or raises its counter and gossips its table.',
    live: true,
    applies: (config) => !isSwim(config),
    random: { later: [ms(500), ms(1000)] },
  })
  heartbeatTimeout = setting(duration(ms(10), HOUR)).with({
    default: ms(2000),
    label: 'Heartbeat timeout',
    says: 'After a longer silence, a watcher believes the server dead until its next heartbeat.',
    live: true,
    applies: (config) => !isSwim(config) && !hasCounters(config) && !config.start,
    control: {
      ...HEARTBEAT_SLIDER,
      id: 'timeout',
      short: 'Timeout',
      title: 'The longest silence that a watcher allows. It applies from the next heartbeat on.',
      values: ({ config }) =>
        [1, 1.1, 1.2, 1.3, 1.5, 2, 3, 4].map((times) => Math.round(times * config.heartbeatInterval)),
    },
    random: { later: [seconds(2), seconds(4)] },
  })
  failTime = setting(duration(ms(10), HOUR)).with({
    default: ms(10_000),
    label: 'Failure time',
    says: 'A row of a heartbeat table fails when its counter has not risen for this long.',
    source: 'van Renesse et al. 1998, Tfail',
    live: true,
    applies: hasCounters,
    control: {
      ...HEARTBEAT_SLIDER,
      id: 'timeout',
      short: 'Failure',
      title: 'It applies from each row’s next rise on.',
      values: [1, 2, 4, 6, 8, 10, 20].map(seconds),
    },
    random: { later: [seconds(10), seconds(20)] },
  })
  cleanupTime = setting(duration(0, HOUR)).with({
    default: ms(10_000),
    label: 'Cleanup time',
    says: 'A failed row is kept for this much longer, so that old gossip cannot add it again.',
    source: 'van Renesse et al. 1998, Tcleanup − Tfail',
    live: true,
    applies: hasCounters,
    control: {
      ...HEARTBEAT_SLIDER,
      id: 'cleanup',
      short: 'Cleanup',
      title: 'It applies to rows that fail from now on.',
      values: [0, 2, 4, 6, 8, 10, 20].map(seconds),
    },
    random: { later: [seconds(10), seconds(20)] },
  })
  handling = setting(duration(0, ms(10_000))).with({
    default: 0,
    label: 'A message takes',
    says: 'Processing time of each message; a slow server takes a multiple.',
    live: true,
    random: { later: [0, ms(1)] },
  })
}

/** memberlist's DefaultLANConfig (`config.go`). */
export const DEFAULT_CONFIG: GossipConfig = { ...defaultsOf(Settings), start: '', mistakes: noMistakes }
