import type { ProcessId } from '../../../kit/index.ts'
import type { ReadMode, Served } from './messages.ts'
import type { Command, Result } from './store.ts'

/** A client operation: a command and the server to ask first, by default the one beside the client. */
export interface Operation {
  readonly command: Command
  readonly via?: ProcessId
  /** Sends the request once, as HTTP does: no retry, and a redirect ends the operation. */
  readonly direct?: boolean
  /** Overrides the configured read mode. */
  readonly read?: ReadMode
}

/** The result for the client. With `unknown`, the operation may have taken effect, may do so later, or never. */
export type Outcome =
  /** `cluster` is the id of the forced cluster that answered. */
  | {
      readonly type: 'ok'
      readonly result: Result
      readonly from: ProcessId
      readonly served: Served
      readonly cluster?: number
    }
  /**
   * Definitely had no effect: a read that every contacted server refused, a request that a learner refused, or a direct
   * request that was redirected to `leader`.
   * Not used for other writes, because an earlier copy could still reach a server that has become leader.
   */
  | { readonly type: 'failed'; readonly why: string; readonly leader?: ProcessId | null; readonly byLearner?: true }
  | { readonly type: 'unknown'; readonly why: string }
