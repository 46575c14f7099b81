import * as v from 'valibot'
import { TIME_PATTERN } from '../../../base/typed/patterns.ts'
import { parseDuration, SECOND } from '../../../base/units.ts'
import { atMost, MOST_CHARACTERS } from '../limits.ts'

const TIME = 'expected a time with its unit, as in "1.5s" or "20ms"'
export const LONGEST_TIME = 1e9 * 60 * SECOND

export const duration = v.pipe(
  v.string(TIME),
  v.regex(TIME_PATTERN, TIME),
  v.check((said) => (parseDuration(said) ?? Infinity) < LONGEST_TIME, TIME),
  v.description('A simulated time with its unit: us, ms, s, min or h.'),
)

export const finite = v.pipe(v.number(), v.finite('expected a number'), v.minValue(0, 'expected a number from 0 on'))
export const text = v.pipe(v.string(), v.maxLength(MOST_CHARACTERS, atMost(MOST_CHARACTERS, 'characters')))

export const condition = v.pipe(text, v.description('A condition in the predicate language.'))

export const label = v.pipe(text, v.nonEmpty('expected a label'), v.maxLength(40, 'expected at most 40 characters'))

export const described = <const T extends v.GenericSchema>(schema: T, says: string) =>
  v.optional(v.pipe(schema, v.description(says)))

export const seed = v.pipe(
  v.number(),
  v.integer('expected a whole number'),
  v.minValue(0, 'expected a whole number from 0 to 4294967295'),
  v.maxValue(4_294_967_295, 'expected a whole number from 0 to 4294967295'),
)

export const count = v.pipe(v.number(), v.integer('expected a whole number'), v.minValue(1, 'expected at least 1'))

export const sentence = v.pipe(
  v.string('expected a sentence'),
  v.nonEmpty('expected a sentence'),
  v.maxLength(200, 'expected at most 200 characters'),
)
