import type { Micros, ProcessId } from '../../kit/index.ts'
import type { GossipConfig } from './protocol/config.ts'
import type { Message } from './protocol/messages.ts'
import type { Rules } from './protocol/rules.ts'
import type { GossipView } from './view-model/view-types.ts'
import type { Standing } from './protocol/roster.ts'
import type { ServerState } from './protocol/state.ts'

/** The types of this lab, under one name. */
export type Gossip = {
  config: GossipConfig
  state: ServerState
  /** The disk only says that a server has left. A restarted server knows only its name and its seeds. */
  durable: { readonly hasLeft: boolean }
  message: Message
  timer: Timer
  operation: Operation
  outcome: Outcome
  action: Action
  note: Note
  view: GossipView
  rules: Rules
}

export type Timer =
  | 'probe'
  | 'gossip'
  | 'pushPull'
  | 'join'
  | 'leave'
  | 'reconnect'
  | 'rumour'
  /** Never set. It fires when the rumour mode changes to one that pulls. */
  | 'pull'
  | 'heartbeat'
  | `silence ${ProcessId}`
  | `row ${ProcessId}`
  | `suspect ${ProcessId}`
  | `relay ${number}`

/** A user event, given to one server to spread. */
export interface Operation {
  readonly type: 'tell'
  readonly rumour: string
}
export interface Outcome {
  readonly type: 'told' | 'known'
}

/** An action on a server. */
export type Action =
  | { readonly type: 'tell'; readonly rumour: string }
  /** Starts a rumour with a timestamp. `client` says who asks, for the page. */
  | { readonly type: 'write'; readonly value: string; readonly client?: string }
  /** Asks for the newest rumour that it knows. */
  | { readonly type: 'read'; readonly client?: string }
  | { readonly type: 'leave' }
  /** Does a push/pull with the seeds or with `via`. A server that has left rejoins. */
  | { readonly type: 'join'; readonly via?: ProcessId }
  | { readonly type: 'probeNow' }
  /** Sends its heartbeat table as it stands. */
  | { readonly type: 'sendTable'; readonly to: ProcessId }

/** Events that the protocol reports. `narration/story.ts` puts them into words. */
export type Note =
  /** Its own probe failed, with this many indirect pings and nacks. */
  | {
      readonly type: 'probeFailed'
      readonly node: ProcessId
      readonly helpers: number
      readonly nacks: number
      readonly score: number
    }
  /** It suspects `node`, after its own probe (`by` is itself) or after gossip. */
  | { readonly type: 'suspects'; readonly node: ProcessId; readonly incarnation: number; readonly by: ProcessId }
  | { readonly type: 'confirms'; readonly node: ProcessId; readonly by: ProcessId; readonly confirmations: number }
  /** Its suspicion timer expired. */
  | {
      readonly type: 'declares'
      readonly node: ProcessId
      readonly incarnation: number
      readonly confirmations: number
      /** When it began to suspect it, on its own clock. */
      readonly since: Micros
    }
  /** No heartbeat has come from `node` in time, or its counter has not risen. */
  | { readonly type: 'misses'; readonly node: ProcessId }
  /** Its belief about `node` changed. */
  | {
      readonly type: 'believes'
      readonly node: ProcessId
      readonly standing: Standing
      readonly incarnation: number
      readonly before: Standing | 'unknown'
    }
  | {
      readonly type: 'refutes'
      readonly incarnation: number
      readonly accused: 'suspect' | 'dead' | 'alive'
      readonly by: ProcessId
    }
  | { readonly type: 'forgets'; readonly nodes: readonly ProcessId[] }
  | { readonly type: 'joins'; readonly seeds: readonly ProcessId[] }
  | { readonly type: 'joined'; readonly via: ProcessId; readonly known: number }
  | { readonly type: 'reconnects'; readonly to: ProcessId }
  | { readonly type: 'leaves' }
  | { readonly type: 'gone' }
  | { readonly type: 'answers' }
  | { readonly type: 'tells'; readonly rumour: string }
  | { readonly type: 'hears'; readonly rumour: string; readonly from: ProcessId }
  | { readonly type: 'losesInterest'; readonly rumour: string }
