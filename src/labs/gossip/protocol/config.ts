import { type Micros, ms } from '../../../kit/index.ts'

export const DETECTORS = ['swim', 'all-to-all', 'ring', 'central', 'gossip'] as const

/** All times are microseconds of a server's own clock. */
export interface GossipConfig {
  /** SWIM's probes, plain heartbeats that go to all, to the next server or to the first, or gossiped counters. */
  detector: (typeof DETECTORS)[number]
  heartbeatInterval: Micros
  heartbeatTimeout: Micros
  /** A gossiped counter that has not risen for `failTime` fails. Its row is removed `cleanupTime` after that. */
  failTime: Micros
  cleanupTime: Micros
  probeInterval: Micros
  probeTimeout: Micros
  /** The number of servers asked for an indirect ping. */
  indirectChecks: number
  /** At the same time, ask once over the reliable channel. */
  streamProbe: boolean
  gossipInterval: Micros
  gossipNodes: number
  /** All servers gossip at the same ticks, and a rumour travels one hop in each. */
  rounds: boolean
  retransmitMult: number
  suspicionMult: number
  suspicionMaxMult: number
  /** 0 for never. */
  pushPullInterval: Micros
  pushPullRumours: boolean
  gossipToTheDead: Micros
  /** Lifeguard's three parts. */
  localHealth: boolean
  dynamicSuspicion: boolean
  buddySystem: boolean
  maxHealth: number
  /** Bytes of a packet. */
  packet: number
  /** How a run begins. */
  bootstrap: 'formed' | 'join'
  seeds: number
  /** 0 for never. */
  joinRetry: Micros
  leaveTimeout: Micros
  /** 0 for never. */
  reconnectInterval: Micros
  rumourMode: 'memberlist' | 'push' | 'pull' | 'push-pull'
  rumourInterval: Micros
  rumourInterest: number
  /** The processing time of a message. A slowed server takes longer. */
  handling: Micros
  /** The given state, as JSON; empty for none. */
  start: string
  mistakes: Readonly<Record<MistakeName, boolean>>
}

export const MISTAKES = [
  'noRefutation',
  'noIndirectProbes',
  'raiseOthers',
  'pushPullKills',
  'noRetransmitLimit',
  'probeAtRandom',
  'believeOldNews',
  'waitForConfirmation',
] as const
export type MistakeName = (typeof MISTAKES)[number]

export const noMistakes = Object.fromEntries(MISTAKES.map((name) => [name, false])) as Record<MistakeName, boolean>

/** memberlist's DefaultLANConfig (`config.go`). */
export const DEFAULT_CONFIG: GossipConfig = {
  detector: 'swim',
  heartbeatInterval: ms(1000),
  heartbeatTimeout: ms(2000),
  failTime: ms(10_000),
  cleanupTime: ms(10_000),
  probeInterval: ms(1000),
  probeTimeout: ms(500),
  indirectChecks: 3,
  streamProbe: true,
  gossipInterval: ms(200),
  gossipNodes: 3,
  rounds: false,
  retransmitMult: 4,
  suspicionMult: 4,
  suspicionMaxMult: 6,
  pushPullInterval: ms(30_000),
  pushPullRumours: false,
  gossipToTheDead: ms(30_000),
  localHealth: true,
  dynamicSuspicion: true,
  buddySystem: true,
  maxHealth: 8,
  packet: 1400,
  bootstrap: 'formed',
  seeds: 3,
  joinRetry: ms(30_000),
  leaveTimeout: ms(5000),
  reconnectInterval: 0,
  rumourMode: 'memberlist',
  rumourInterval: ms(200),
  rumourInterest: 2,
  handling: 0,
  start: '',
  mistakes: noMistakes,
}

/** The settings that decide how fast a rumour spreads. */
export interface Pace {
  readonly mode: GossipConfig['rumourMode']
  readonly round: Micros
  /** Whether rounds begin at common ticks. Otherwise a round is only a span of time. */
  readonly inStep: boolean
  /** The number of servers that each informed server reaches per round, early in the spread. */
  readonly fanout: number
}

export const paceOf = ({
  rumourMode: mode,
  gossipInterval,
  gossipNodes,
  rumourInterval,
  rounds,
}: GossipConfig): Pace =>
  mode === 'memberlist'
    ? { mode, round: gossipInterval, inStep: rounds, fanout: gossipNodes }
    : { mode, round: rumourInterval, inStep: rounds, fanout: mode === 'push-pull' ? 2 : 1 }
