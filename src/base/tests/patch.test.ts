import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { applyPatch, patcher } from '../patch.ts'

/** Few keys and values, so that neighbours in a sequence have much in common. */
const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<unknown>(0, -0, NaN, 'a', null, undefined, new Map([[1, 2]]), Uint16Array.of(1)),
    fc.array(tie('value'), { maxLength: 3 }),
    fc
      .array(fc.tuple(fc.constantFrom('a', 'length', '__proto__'), tie('value')), { maxLength: 2 })
      .map((entries) => Object.fromEntries(entries)),
  ),
}))

test('any sequence of values arrives as it was sent, and earlier ones stay as they were', async () => {
  const arrives = (values: object[]): void => {
    const patchTo = patcher()
    const heard: unknown[] = []
    for (const now of values) heard.push(applyPatch(heard.at(-1), structuredClone(patchTo(now))))
    expect(heard).toEqual(values)
    expect(JSON.stringify(heard)).toBe(JSON.stringify(values))
  }
  await fc.assert(fc.property(fc.array(fc.record({ value })), arrives), { numRuns: 1_000 })
})

const crowd = (down: number) => ({ servers: Array.from({ length: 1_000 }, (_, id) => ({ id, up: id !== down })) })

test('of a thousand servers only the changed field is sent', () => {
  const patchTo = patcher()
  patchTo(crowd(-1))
  expect(patchTo(crowd(7))).toEqual({ servers: { 7: { up: false } } })
})

test('a record that the engine changes in place is sent again', () => {
  const patchTo = patcher()
  const view = { server: { count: 0 } }
  patchTo(view)
  view.server.count++
  expect(patchTo(view)).toEqual({ server: { count: 1 } })
})
