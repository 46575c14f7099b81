import type { Opinion } from '../protocol/byzantine/oral-messages.ts'
import type { Chances } from '../protocol/two-generals/plan.ts'
import type { Micros, ProcessFields, ProcessId } from '../../../kit/index.ts'
import type { GeneralsConfig, Problem, Value } from '../protocol/config.ts'
import type { TacticName } from '../protocol/state.ts'

/** Plain data for the screen, bounded by the number of processes and by the window. */
export interface GeneralsView {
  problem: Problem
  people: readonly PersonView[]
  promise: PromiseView | null
  armies: ArmiesView | null
  wall: WallView | null
  council: CouncilView | null
  log: LogView | null
}

export interface PersonView extends ProcessFields {
  role: 'army' | 'enemy' | 'monitor' | 'machine' | 'commander' | 'lieutenant' | 'replica' | 'client'
  traitor: TacticName | null
  /** It has stopped lying, so `traitor` is null. */
  hasLied: boolean
  /** The word below its mark: `attacks`, `retreat`, `view 2`. */
  standing: string
  /** It has restarted without a disk, and takes no part. */
  hasForgotten: boolean
  /** What an army does at dawn: `open` before it. An army without its memory has none. */
  decision?: 'open' | 'attack' | 'stay'
  /** A traitor's fixed order for each receiver. */
  lines: Readonly<Record<ProcessId, Value>>
}

/** Whether the algorithm's guarantee applies, and why. */
export interface PromiseView {
  holds: boolean
  /** The most liars that it withstands. */
  most: number
  says: string
}

/** One sending of a job by A1: what A2 did with it, and whether A2's answer came back. */
export interface Attempt {
  readonly number: number
  readonly result: 'ran' | 'knew' | null
  readonly isAnswered: boolean
}

/** The latest job, with its last attempts. */
export interface Call {
  readonly deed: string
  readonly attempts: readonly Attempt[]
}

/** What the network does to a call's requests or answers, and how the caller reacts. */
export interface Mishap extends Pick<GeneralsConfig, 'retry'> {
  name: string
  type: 'Deed' | 'Done'
  does: 'drop' | { delay: Micros }
  /** Whether it strikes only the first message of its type. */
  isOnce?: boolean
}

/** The messages of a call, timed from its first request. */
export interface CallTrace {
  legs: { type: Mishap['type']; from: Micros; to: Micros; isLost: boolean }[]
  charges: number
}

export interface Sent {
  type: string
  from: ProcessId
  to: ProcessId
}

export interface Night {
  liar: 'C' | 'L1' | 'L2'
  council: CouncilView
}

export interface ArmiesView {
  /** The latest job, and how often A2 has run it. */
  call: (Call & { times: number }) | null
  words: number
  copies: number
  spare: number
  dawn: number
  /** How many messages have arrived so far, one after the other. */
  arrived: number
  /** The message that was sent and can no longer arrive, or null. */
  lost: number | null
  /** The messengers that the enemy has taken. */
  captives: number
  /** Every run that the loss of a message can lead to, the complete one first. */
  rows: readonly StripRow[]
  /** The chance that a messenger is lost at random. */
  loss: number
  /** How many loss patterns leave one army alone; `patterns` is 0 for more than `most` messengers. */
  tried: { most: number; patterns: number; alone: number }
  /** The outcomes at that loss rate. */
  chances: Chances | null
  /** The same if all messengers carried the order, and nobody answered. */
  asCopies: Chances | null
}
export interface StripRow {
  arrived: number
  first: boolean
  second: boolean
  /** The army that cannot distinguish this row from the next; null for the last. */
  blind: ProcessId | null
}

export interface WallView {
  monitors: readonly ProcessId[]
  machines: readonly { id: ProcessId; zone: string; up: boolean; verdicts: readonly ('up' | 'down' | 'unclear')[] }[]
}

export interface CouncilView {
  commander: ProcessId
  /** The outcome of the order; null while somebody has not decided. */
  outcome: { says: string; good: boolean } | null
  /** Whether a good outcome is guaranteed in this run. */
  isPromised: boolean
  rounds: number
  /** The orders of the first two rounds. */
  told: readonly { from: ProcessId; to: ProcessId; value: Value }[]
  /** For the lieutenant that the window names. */
  tree: { of: ProcessId; root: Opinion } | null
  /** The signed orders that each lieutenant holds. */
  proofs: readonly { id: ProcessId; values: readonly Value[] }[]
  /** What each lieutenant has heard and decided. */
  lieutenants: readonly LieutenantView[]
}
export interface LieutenantView {
  id: ProcessId
  /** Oral: a report per lieutenant, with the commander's order in its own place. Signed: each order that it holds. */
  reports: readonly { from: ProcessId; value: Value | null }[]
  /** Signed: an order that it holds although the commander has not signed it. */
  forged?: Value | undefined
  decided: Value | null
}

/** The replies that have reached a client for the request that was answered last. */
export interface Inbox {
  client: ProcessId
  timestamp: number
  replies: Readonly<Record<ProcessId, string>>
}

/** Two loyal replicas that have executed different requests at one number. */
export interface Split {
  number: number
  /** Each with its request and the votes that prepared it. One that has fetched its request has no votes. */
  sides: readonly { id: ProcessId; digest: string; voters: readonly ProcessId[] }[]
}

export interface LogView {
  replicas: readonly {
    id: ProcessId
    view: number
    active: boolean
    leads: boolean
    executed: number
    stable: number
    /** The latest view that it has entered. */
    begun: number
    /** The executed requests in its log, also while it is down. */
    written: readonly { number: number; digest: string }[]
  }[]
  /** The latest view that has begun. */
  view: number
  /** The view that most replicas ask for, or else the one that began last. Its primary has `received` that many votes. */
  viewChange: { view: number; primary: ProcessId; voters: readonly ProcessId[]; received: number } | null
  quorum: number
  split: Split | null
  /** Requests that clients have made so far. */
  asked: number
  /** The clients that have made a request, each with the one that it is waiting for, since when, and the replica that it asks first. */
  clients: readonly { id: ProcessId; waitsFor: string | null; since: number; asks: ProcessId }[]
  inbox: Inbox | null
  /** The view changes that began the latest view, each with the request that it had prepared at number 1. */
  reports: readonly { from: ProcessId; digest: string; voters: readonly ProcessId[] }[]
  numbers: readonly { number: number; cells: readonly CellView[] }[]
}
/** One number at one replica. */
export interface CellView {
  state: 'empty' | 'proposed' | 'prepared' | 'committed' | 'executed' | 'gone'
  digest: string
  prepares: number
  commits: number
  /** The view in which it accepted the proposal. */
  view: number
  /** The other replicas' answers to its last `Fetch`, for this number. */
  copies: readonly { from: ProcessId; digest: string }[]
  /** The votes that it holds for this number in that view, its own included. */
  votes: readonly { type: 'Prepare' | 'Commit' | 'Checkpoint'; digest: string; by: readonly ProcessId[] }[]
}
