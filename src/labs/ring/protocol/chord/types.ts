import type { Micros } from '../../../../kit/index.ts'

/** A search for the successor of `id`. */
export interface Query {
  readonly id: number
  /** A user's lookup, a node's search for its own successor, or the refresh of the finger that aims at `id`. */
  readonly purpose: 'lookup' | 'join' | 'check' | 'finger'
  /** The nodes that have handled it. The first one gets the answer. */
  readonly path: readonly number[]
}

export type ChordMessage =
  | { readonly type: 'FindSuccessor'; readonly call: number; readonly query: Query }
  | { readonly type: 'FoundSuccessor'; readonly query: Query; readonly successor: number }
  | { readonly type: 'GetPredecessor'; readonly call: number }
  | {
      readonly type: 'Predecessor'
      readonly call: number
      readonly predecessor: number | null
      readonly successors: readonly number[]
    }
  | { readonly type: 'Notify' }
  | { readonly type: 'Ping'; readonly call: number }
  | { readonly type: 'Ack'; readonly call: number }

export type ChordTimer = 'stabilize' | 'join' | `call ${number}`

export type ChordAction =
  { readonly type: 'lookup'; readonly id: number } | { readonly type: 'stabilize' } | { readonly type: 'fixFingers' }

export type ChordNote =
  | { readonly type: 'forwarded'; readonly id: number; readonly to: number }
  | { readonly type: 'lookedUp'; readonly query: Query; readonly successor: number }
  | { readonly type: 'newSuccessor' | 'newPredecessor' | 'forgot'; readonly node: number }
  | { readonly type: 'newFinger'; readonly start: number; readonly node: number }

/** A node keeps nothing on disk. Its lists are replaced, never changed. */
export interface ChordState {
  kind: 'chord'
  id: number
  predecessor: number | null
  /** The successor list, nearest first. Empty until the node has joined. */
  successors: readonly number[]
  /** The first finger is the successor. */
  fingers: readonly (number | null)[]
  rounds: number
  joinAttempts: number
  lastCall: number
  /** The messages that wait for an answer. */
  calls: readonly { call: number; to: number; query: Query | null }[]
  /** The latest lookup that it handled, for the picture: where it sent it, or the answer that it gave or got. */
  handled: { query: Query; next: number | null; successor: number | null; isDone: boolean; at: Micros } | null
}
