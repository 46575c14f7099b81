import type { ProcessId } from '../../../kit/index.ts'
import type { Dot, Versions } from './store/versions.ts'
import type { Unavailable } from './levels.ts'

/** A client operation. `via` overrides the server to ask. */
export type Operation =
  | { readonly type: 'get'; readonly key: string; readonly via?: ProcessId }
  | {
      readonly type: 'put'
      readonly key: string
      readonly value: string
      readonly via?: ProcessId
      /** Writes without a causal context. */
      readonly blind?: boolean
    }
  | { readonly type: 'delete'; readonly key: string; readonly via?: ProcessId; readonly blind?: boolean }
  /** Asks for all keys that have this value. It names no key, so every shard must answer. */
  | { readonly type: 'find'; readonly value: string; readonly via?: ProcessId }

export type KeyOperation = Exclude<Operation, { type: 'find' }>

/** The result for the client. */
export type Outcome =
  | {
      readonly type: 'read'
      /** Several values are siblings. Empty if the key does not exist. */
      readonly values: readonly string[]
      readonly versions: Versions
      readonly via: ProcessId
      readonly from: readonly ProcessId[]
    }
  | {
      readonly type: 'written'
      readonly dot: Dot
      readonly values: readonly string[]
      readonly via: ProcessId
      readonly acks: readonly ProcessId[]
    }
  | { readonly type: 'found'; readonly keys: readonly string[]; readonly from: readonly ProcessId[] }
  | { readonly type: 'failed'; readonly why: string; readonly unavailable?: Unavailable }
  /** The operation may have taken effect, may do so later, or never. */
  | { readonly type: 'unknown'; readonly why: string }
