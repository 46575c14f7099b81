import type { ProcessId } from '../../kit/index.ts'
import type { Level, RingConfig } from './protocol/config.ts'
import type { Message, RequestId } from './protocol/messages.ts'
import type { Rules } from './protocol/rules.ts'
import type { Note } from './protocol/notes.ts'
import type { Operation, Outcome } from './protocol/operations.ts'
import type { ClientState, Durable, ServerState } from './protocol/state.ts'
import type { RingLabView } from './view-model/view-types.ts'
import type { ChordAction, ChordMessage, ChordNote, ChordState, ChordTimer } from './protocol/chord/types.ts'
import type { ChordView } from './view-model/chord/view-types.ts'

/** The types of this lab, under one name. */
export type Ring = {
  config: RingConfig
  words: Record<'w' | 'r', number | Level | Lowercase<Level>>
  state: ServerState | ClientState | ChordState
  durable: Durable
  message: Message | ChordMessage
  timer: Timer | ChordTimer
  operation: Operation
  outcome: Outcome
  action: Action | ChordAction
  note: Note | ChordNote
  view: RingLabView | ChordView
  rules: Rules
}

/** The types that Chord's handlers see. */
export type Chord = Omit<Ring, 'message' | 'timer' | 'action'> & {
  message: ChordMessage
  timer: ChordTimer
  action: ChordAction
}

export type Timer =
  | 'gossip'
  | 'gossipAnswer'
  | 'handoff'
  | 'antiEntropy'
  /** The wait for one comparison of an operator's repair. */
  | 'repair'
  /** Delays streaming until a join or leave announcement has spread, then drives retries. */
  | 'settle'
  /** The wait of a server that has just started for its peers' answers. */
  | 'startup'
  /** The replica timeout and the overall request timeout. */
  | `replica ${RequestId}`
  | `request ${RequestId}`
  /** The wait for an owner to accept a forwarded write. */
  | `forward ${RequestId}`
  /** The client timeout. */
  | `patience ${string}`

/** An action on a server. */
export type Action =
  | { readonly type: 'leave' }
  /** Takes a server that is down out of the ring, as an operator does. */
  | { readonly type: 'remove'; readonly server: ProcessId }
  /** Puts one of its tokens elsewhere on the circle. */
  | { readonly type: 'moveToken'; readonly token: number; readonly to: number }
  /** Compares its Merkle trees with this server's now. */
  | { readonly type: 'compareWith'; readonly server: ProcessId }
  /** Makes all copies of its keys alike, as `nodetool repair --full` does. */
  | { readonly type: 'repair' }
