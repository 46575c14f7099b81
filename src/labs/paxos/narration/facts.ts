import { defineFacts } from '../../../kit/index.ts'

/** A line's fact is the type of its note, and its `details` are that note. */
export const FACT = defineFacts('asks', 'began', 'leads', 'learned', 'voted')
