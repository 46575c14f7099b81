import type { ProcessId } from '../../../kit/index.ts'
import type { Transfer } from './messages.ts'
import type { Version, VersionVector } from './store/versions.ts'

/** Events that servers report. `narration/story.ts` turns them into sentences. */
export type Note =
  | {
      readonly type: 'wrote'
      readonly key: string
      readonly version: Version
      /** The client's causal context. */
      readonly context: VersionVector
      readonly owners: readonly ProcessId[]
      readonly beside: number
      readonly strict: boolean
    }
  | { readonly type: 'passedOn'; readonly key: string; readonly to: ProcessId }
  | { readonly type: 'suspects'; readonly server: ProcessId }
  | { readonly type: 'keepsHint'; readonly key: string; readonly server: ProcessId }
  | { readonly type: 'handedBack'; readonly to: ProcessId; readonly keys: readonly string[] }
  /** A leaving server has passed its hints for `server` to another member. */
  | {
      readonly type: 'passedHints'
      readonly to: ProcessId
      readonly server: ProcessId
      readonly keys: readonly string[]
    }
  /** A batch of a range reached its new owner. */
  | { readonly type: 'streamed'; readonly to: ProcessId; readonly keys: readonly string[]; readonly why?: Transfer }
  /** A former owner has dropped these keys, because all their owners hold them. */
  | { readonly type: 'droppedCopies'; readonly keys: readonly string[] }
  | { readonly type: 'repaired'; readonly key: string; readonly servers: readonly ProcessId[] }
  | { readonly type: 'healed'; readonly from: ProcessId; readonly keys: readonly string[] }
  /** An operator's repair has ended, or has stopped at a server that does not answer. */
  | { readonly type: 'repairDone' }
  | { readonly type: 'repairFailed'; readonly server: ProcessId }
  /**
   * A version lost to a concurrent one with a later timestamp. `seen`: a write lost immediately to its coordinator's
   * existing version.
   */
  | {
      readonly type: 'overruled'
      readonly key: string
      readonly lost: Version
      readonly by: Version
      readonly seen?: boolean
    }
  /** After a change of the ring, an open write goes to further servers. */
  | { readonly type: 'replanned'; readonly key: string; readonly servers: readonly ProcessId[] }
  /** The keys of a moved token have reached their new owners. */
  | { readonly type: 'moved' }
  | { readonly type: 'joining' }
  | { readonly type: 'joined'; readonly keys: number }
  | { readonly type: 'waitsFor'; readonly servers: readonly ProcessId[] }
  | { readonly type: 'leaving' }
  | { readonly type: 'left' }
  | { readonly type: 'removed'; readonly server: ProcessId }
  /** A server has heard that it was removed. */
  | { readonly type: 'shutOut' }
  /** A server with an empty disk has heard that a member has its address, and exits. */
  | { readonly type: 'refusesToStart'; readonly by: ProcessId }
  | { readonly type: 'movedToken'; readonly from: number; readonly to: number }
