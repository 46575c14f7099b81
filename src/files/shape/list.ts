import * as v from 'valibot'
import { atMost } from '../scenario/limits.ts'

/**
 * The lists and mappings of every file format. Valibot's own check all items before their number, and keep an issue
 * for each bad one, which takes gigabytes for a long list.
 */

/** A list of at most `most` items. `what` names them in the error. */
export const list = <const T extends v.GenericSchema>(item: T, most: number, what = 'items') =>
  counted(item, v.maxLength(most, atMost(most, what)), 'expected a list')

/** A list of exactly two items. `notList` is the error for any other kind of value. */
export const pair = <const T extends v.GenericSchema>(item: T, what: string, notList: string) =>
  counted(
    item,
    v.length(2, ({ received }) => `expected two ${what}, found ${received}`),
    notList,
  )

/** An object with any keys. */
export const mapping = <const T extends v.GenericSchema>(key: v.GenericSchema<string>, value: T, message?: string) =>
  untilFirstBad(v.record(key, inFull(value), message))

function counted<const T extends v.GenericSchema>(
  item: T,
  length: v.GenericValidation<unknown[]>,
  notList: string,
): v.GenericSchema<v.InferInput<T>[], v.InferOutput<T>[]> {
  const items = untilFirstBad(v.array(inFull(item)))
  return v.pipe(v.array(v.unknown(), notList), length, items as never) as never
}

const untilFirstBad = <const T extends v.GenericSchema>(schema: T): T => v.config(schema, { abortEarly: true })

/** An error message may need all issues of one item, for example to name a misspelt field. */
const inFull = <const T extends v.GenericSchema>(schema: T): T => v.config(schema, { abortEarly: false })
