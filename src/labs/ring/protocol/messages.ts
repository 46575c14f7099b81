import type { ProcessId } from '../../../kit/index.ts'
import type { Item } from './store/shelf.ts'
import type { Versions, VersionVector } from './store/versions.ts'
import type { RingView } from './store/view.ts'
import type { Unavailable } from './levels.ts'

/** Identifies a request by its coordinator's boot id and a counter. */
export type RequestId = string

/** Messages are immutable. */
export type Message = ClientMessage | ReplicaMessage | RingMessage | SearchMessage

/** A client's search by value, and one server's part of the result. */
export type SearchMessage =
  | { readonly type: 'Find'; readonly operation: string; readonly value: string }
  | { readonly type: 'Found'; readonly operation: string; readonly keys: readonly string[] }

/** Messages between a client and a coordinator. */
type ClientMessage =
  | { readonly type: 'Get'; readonly operation: string; readonly client: ProcessId; readonly key: string }
  | {
      readonly type: 'Put'
      readonly operation: string
      readonly client: ProcessId
      readonly key: string
      /** Null deletes. */
      readonly value: string | null
      /** The client's causal context for this key. */
      readonly context: VersionVector
      /** Whether a non-owner forwarded it. It is not forwarded again. */
      readonly passedOn: boolean
      /** Set if the sender waits for `PutAccepted`. All attempts share one timestamp, so a late one beats no newer write. */
      readonly attempt?: { readonly request: RequestId; readonly stamp: number }
    }
  | {
      readonly type: 'GetReply'
      readonly operation: string
      readonly versions: Versions
      /** The replicas whose answers were merged. */
      readonly from: readonly ProcessId[]
    }
  | {
      readonly type: 'PutReply'
      readonly operation: string
      readonly versions: Versions
      /** The version that this write made. */
      readonly dot: { readonly by: string; readonly n: number }
      readonly acks: readonly ProcessId[]
    }
  /** With `maybe`, the write may have reached a replica and may appear later. */
  | {
      readonly type: 'Refusal'
      readonly operation: string
      readonly why: string
      readonly maybe: boolean
      readonly unavailable?: Unavailable
    }

export type Get = Extract<ClientMessage, { type: 'Get' }>
export type Put = Extract<ClientMessage, { type: 'Put' }>

/** Messages between a coordinator and replicas. */
export type ReplicaMessage =
  /** An owner coordinates the write that was forwarded to it. */
  | { readonly type: 'PutAccepted'; readonly request: RequestId }
  | { readonly type: 'ReadReplica'; readonly request: RequestId; readonly key: string }
  | { readonly type: 'ReplicaValue'; readonly request: RequestId; readonly key: string; readonly versions: Versions }
  | {
      readonly type: 'WriteReplica'
      readonly request: RequestId
      readonly key: string
      readonly versions: Versions
      /** The owner that the receiver stands in for, if any. */
      readonly hintFor: ProcessId | null
      /** Whether this is a read repair. */
      readonly repair: boolean
      /** Deletes the key without a tombstone. */
      readonly erase: boolean
      /** A digest of the ring that the coordinator uses. */
      readonly ring: number
      /** Set in a read repair that the read waits for. Other repairs are not confirmed. */
      readonly mustAnswer?: boolean
    }
  /** `view` is the replica's ring view, if it differs from the coordinator's. */
  | {
      readonly type: 'ReplicaStored'
      readonly request: RequestId
      readonly hintFor: ProcessId | null
      readonly view: RingView | null
    }
  /** Transfers hints, or keys for a new owner. The receiver stores and acknowledges the items. */
  | {
      readonly type: 'HandOff'
      readonly request: RequestId
      readonly why: 'hint' | Transfer
      readonly items: readonly Item[]
      readonly last: boolean
      /** The receiver keeps the items as hints for this server, because the sender is leaving. */
      readonly hintFor?: ProcessId
    }
  | { readonly type: 'HandOffStored'; readonly request: RequestId }

/**
 * Why keys go to a new owner: it fetches them (`join`), their owner gives them up (`leave`), N has risen (`copies`), or a
 * former owner wants to drop them (`leftover`). A server that moves its token does the first two.
 */
export type Transfer = 'join' | 'leave' | 'copies' | 'leftover'

/** With `downAfter`: the latest heartbeat of each server. A server's heartbeat only ever rises. */
export type Heartbeats = Readonly<Record<ProcessId, number>>

/** Membership and anti-entropy messages. */
export type RingMessage =
  /** The sender's ring view. Requests a reply unless `answer` is set. */
  | { readonly type: 'Gossip'; readonly view: RingView; readonly answer: boolean; readonly heartbeats?: Heartbeats }
  /** A joining server requests its future ranges. It adds its ring view if a member was lost, as that changes who sends. */
  | { readonly type: 'StreamRequest'; readonly request: RequestId; readonly view?: RingView }
  /** A former owner asks whether the receiver has seen all that its copies have. */
  | {
      readonly type: 'CheckCopies'
      readonly request: RequestId
      readonly copies: readonly { readonly key: string; readonly clock: VersionVector }[]
    }
  /** A key that the sender does not own is in neither list. */
  | {
      readonly type: 'CopiesChecked'
      readonly request: RequestId
      readonly held: readonly string[]
      readonly missing: readonly string[]
    }
  /** The hashes of `nodes`, on one level of the Merkle tree over both servers' shared keys. */
  | {
      readonly type: 'Tree'
      readonly request: RequestId
      readonly depth: number
      readonly nodes: readonly number[]
      readonly hashes: readonly number[]
      /** Set in an operator's repair, whose comparisons end with an `Exchange` even if nothing differs. */
      readonly mustAnswer?: boolean
    }
  /** Sends the items of differing leaves and requests the receiver's. */
  | {
      readonly type: 'Exchange'
      readonly request: RequestId
      readonly leaves: readonly number[]
      readonly items: readonly Item[]
      readonly answer: boolean
    }
