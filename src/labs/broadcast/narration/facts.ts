import { defineFacts } from '../../../kit/index.ts'

/** A line's fact is the type of its note. If that note is about a message of the chat, it is the line's `details`. */
export const FACT = defineFacts('arrived', 'closed', 'numbered', 'posted', 'recorded', 'shown')
