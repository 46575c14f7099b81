import { createDraft, type KeyValue } from '../../../ui/write-bar/draft.ts'
import type { ReadMode } from '../protocol/messages.ts'

/** The next request. */
export interface Draft extends KeyValue {
  /** The read mode; null for the configured one. */
  readonly mode: ReadMode | null
  /** The server to ask; null for the leader. */
  readonly via: string | null
  /** Whether the user has typed the value. Otherwise it counts up past the values in the logs. */
  readonly typed: boolean
}

export const {
  current: currentDraft,
  set: setDraft,
  spend,
  use: useDraft,
} = createDraft<Draft>({ key: 'x', value: '1', mode: null, via: null, typed: false })
