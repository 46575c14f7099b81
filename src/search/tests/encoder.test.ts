import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Unreadable } from '../../features/run/search-model.ts'
import { Encoder } from '../encoder.ts'

const encoder = new Encoder()
function keyOf(value: unknown, isOrdered = true): string {
  encoder.clear()
  encoder.value(value, isOrdered)
  return encoder.finish().join()
}

test('two values have one key exactly if they are equal', async () => {
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(0, 1, -1, 0.5, 4_294_967_297, '', 'a', '1', null, true, false),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(fc.constantFrom('a', 'b', 'c'), tie('value'), { noNullPrototype: true }),
    ),
  }))
  const values = await fc.sample(value, { numRuns: 3_000 })
  const texts = new Set(values.map((one) => JSON.stringify(one)))
  expect(new Set(values.map((one) => keyOf(one))).size).toBe(texts.size)
  expect(values.every((one) => keyOf(one) === keyOf(JSON.parse(JSON.stringify(one))))).toBe(true)
})

test('the order of fields and entries counts only when asked', () => {
  const one = { a: 1, b: new Set([1, 2]) }
  const other = { b: new Set([2, 1]), a: 1 }
  expect(keyOf(one)).not.toBe(keyOf(other))
  expect(keyOf(one, false)).toBe(keyOf(other, false))
  expect(keyOf({ a: 1, b: 2 }, false)).not.toBe(keyOf({ b: 1, a: 2 }, false))
})

test('what cannot be read is refused', () => {
  expect(() => keyOf({ next: () => 1 })).toThrow(Unreadable)
  expect(() => keyOf([encoder])).toThrow(Unreadable)
})
