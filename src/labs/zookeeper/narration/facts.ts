import { defineFacts } from '../../../kit/index.ts'

/** A line's fact is the type of its note. The `details` of `acquired` say whether it was a `lock` or the `lead`. */
export const FACT = defineFacts(
  'acquired',
  'committed',
  'elected',
  'leading',
  'looking',
  'notified',
  'released',
  'sessionExpired',
  'stored',
  'truncated',
)
