import type { Micros } from '../../../base/units.ts'
import type { ProcessId, Status } from '../../../kernel/types.ts'
import type { Standing } from '../protocol/roster.ts'
import type { ServerState } from '../protocol/state.ts'

/** The view data: a summary of each server, and details of the selected one. */
export interface GossipView {
  servers: readonly ServerView[]
  /** The server whose beliefs are shown. Null if none is selected, or if it is down or has left. */
  focus: ProcessId | null
  focused: FocusView | null
  /** The belief matrix: a row per observer and a letter per subject. Null above `MAX_MATRIX` servers. */
  matrix: readonly string[] | null
  rumours: readonly SpreadView[]
  /** The latest belief about a server that is still spreading or has spread last. */
  news: NewsView | null
  /** The running server that heard the latest rumour from nobody, or null. */
  origin: ProcessId | null
  /** Beliefs that are not true, and how many beliefs there are; null above `MAX_MATRIX`. */
  wrong: { beliefs: number; of: number } | null
  totals: { suspicions: number; deaths: number; refutations: number; probes: number; failedProbes: number }
  traffic: Traffic
  settings: { probeInterval: Micros; gossipInterval: Micros; gossipNodes: number; mode: string; rumourInterval: Micros }
}
export interface ServerView {
  id: ProcessId
  status: Status
  phase: ServerState['phase'] | 'down'
  /** 0 while the server is down. */
  incarnation: number
  /** The focused server's belief about it or, without a focus, the most common belief. */
  believed: Standing | 'unknown'
  /** Whether it knows the latest rumour. */
  knows: boolean
  /** When it heard that rumour, and from whom: from itself if it began there. Null above `MAX_MATRIX` servers. */
  heard: { from: ProcessId; at: Micros } | null
  /** How many suspect it, and how many believe it dead. */
  suspectedBy: number
  deadTo: number
  /** The suspicion against it that expires first. Set only when there is no focus. */
  patience: { dueAt: Micros; full: Micros } | null
  /** How many it suspects itself. */
  suspects: number
  score: number
}
export interface SuspicionView {
  node: ProcessId
  startedAt: Micros
  dueAt: Micros | null
  confirmations: number
  hopedFor: number
}
/** Details of the focused server. */
export interface FocusView {
  id: ProcessId
  incarnation: number
  score: number
  maxHealth: number
  known: number
  members: readonly { id: ProcessId; standing: Standing; incarnation: number; since: Micros }[]
  queue: readonly { text: string; times: number }[]
  limit: number
  suspicions: readonly SuspicionView[]
  probe: { target: ProcessId; stage: string; deadline: Micros } | null
  probes: number
  failedProbes: number
  sent: Sent
}
/** The times at which servers learned something, in order. */
export interface SpreadView {
  text: string
  at: readonly Micros[]
  /** Servers that could know it. */
  of: number
}
export interface NewsView extends SpreadView {
  about: ProcessId
  standing: Standing
  /** The servers that believe it. */
  holders: readonly ProcessId[]
}
/** In the last full second of a server's clock. */
export interface Sent {
  messages: number
  bytes: number
}
/** Traffic per second of running servers: the means, and the maximum bytes. */
export interface Traffic extends Sent {
  mostBytes: number
}
