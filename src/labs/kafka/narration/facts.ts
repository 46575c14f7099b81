import { defineFacts } from '../../../kit/index.ts'
import type { Note } from '../protocol/notes.ts'

export const FACT = defineFacts('expelled')

/** The `details` of an event line. */
export type Details = Note | { readonly type: 'sent' }
