import type { ProcessId } from '../../../kit/index.ts'

/** A client's operation. `via` is the first server to ask, by default the one beside the client. */
export type Operation = Request & { readonly via?: ProcessId }

export type Request =
  /** One value: choose this, unless another is chosen already. */
  | { readonly type: 'propose'; readonly value: string }
  /** One value: is one chosen? Asks the acceptors for their votes and changes nothing. */
  | { readonly type: 'look' }
  /** Log and keys: sets the key, whatever it holds. */
  | { readonly type: 'write'; readonly key: string; readonly value: string }
  | { readonly type: 'read'; readonly key: string }
  /** Keys: sets the key if it holds what is expected; null for nothing. */
  | { readonly type: 'cas'; readonly key: string; readonly expected: string | null; readonly value: string }
  | { readonly type: 'serialRead'; readonly key: string }

/** Makes a server begin a ballot now. It proposes `value` if it is free to choose. */
export type Action = { readonly type: 'begin'; readonly value?: string }

export type Outcome =
  /** The value that is chosen, which may be somebody else's. */
  | { readonly type: 'chosen'; readonly value: string }
  /** The votes that were seen do not show a chosen value. */
  | { readonly type: 'cannotTell'; readonly votes: readonly (string | null)[] }
  | { readonly type: 'written' }
  | { readonly type: 'read'; readonly value: string | null }
  | { readonly type: 'applied' }
  /** The condition was false. `value` is the key's current value. */
  | { readonly type: 'notApplied'; readonly value: string | null }
  /** It may still happen. */
  | { readonly type: 'unknown'; readonly why: string }
  /** It did not happen and never will. */
  | { readonly type: 'failed'; readonly why: string }

/** How the reason of an unknown outcome begins, by whose timer expired. */
export const TIMED_OUT = { client: 'no answer in time', coordinator: 'no quorum answered in time' }
