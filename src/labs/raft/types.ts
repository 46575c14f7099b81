import type { Micros, ProcessId } from '../../kit/index.ts'
import type { RaftConfig } from './protocol/config.ts'
import type { ConfigRequest, JoinAs } from './protocol/membership/conf-change.ts'
import type { Identity } from './protocol/membership/identity.ts'
import type { Message } from './protocol/messages.ts'
import type { Rules } from './protocol/rules.ts'
import type { Note } from './protocol/notes.ts'
import type { Operation, Outcome } from './protocol/operations.ts'
import type { ClientState, ServerState, Stable } from './protocol/state.ts'
import type { Command } from './protocol/store.ts'
import type { Decision, RaftView } from './view-model/view-types.ts'

export type Timer =
  'election' | 'heartbeat' | 'quorum' | 'transfer' | 'retry' | 'timeout' | 'join' | 'stop' | 'bootstrap'

/** A user or script action on a server. */
export type Action =
  /** Hands a command straight to a leader, as a test or a script does. */
  | { type: 'propose'; command: Command; client: ProcessId; serial: number }
  /** Resets the election timer to expire after this delay on the server's clock. `so` is the purpose. */
  | { type: 'setElectionTimer'; after: Micros; so: 'aligned' | 'spread' | 'given' }
  /** A fault that Raft does not survive: the disk keeps only so many entries or, for null, loses the vote. */
  | { type: 'damageDisk'; keeps: number | null }
  /** Campaigns now, as if its election timer had expired. */
  | { type: 'campaign' }
  /** A leader hands over to this follower. */
  | { type: 'transfer'; to: ProcessId }
  /** Shuts down in an orderly way. A leader hands over first. */
  | { type: 'stop' }
  /** A change of the configuration, asked of a leader. */
  | ({ type: 'changeConfig' } & ConfigRequest)
  /** A server that is not in the configuration asks to join. */
  | { type: 'askToJoin'; as: JoinAs }
  /** Makes this server the only voter, and gives up what it does not know to be committed. */
  | { type: 'forceNewCluster' }

/** The types of this lab, under one name. */
export type Raft = {
  config: RaftConfig
  state: ServerState | ClientState
  durable: Stable
  message: Message
  timer: Timer
  operation: Operation
  outcome: Outcome
  action: Action
  note: Note
  view: RaftView
  rules: Rules
  decision: Decision
  flags: Identity | null
}
