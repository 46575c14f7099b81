import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { calculators as c } from '../index.ts'
import { type Kind, readQuantity, YEAR } from './quantity.ts'

const share = fc.integer({ min: 1, max: 999 }).map((n) => n / 1000)

test('majorities and downtime', () => {
  const sizes = [1, 2, 3, 4, 5, 6, 7]
  expect(sizes.map(c.quorum)).toEqual([1, 2, 2, 3, 3, 4, 4])
  expect(sizes.map(c.tolerated)).toEqual([0, 0, 1, 1, 2, 2, 3])
  expect(sizes.map((n) => Math.round((c.downtime(n, 0.99) * YEAR) / 60))).toEqual([5260, 10467, 157, 311, 5, 10, 0])
  expect([c.downtime(3, 0), c.downtime(3, 0.5), c.downtime(3, 1)]).toEqual([1, 0.5, 0])
  expect(c.downtime(999, 0.5)).toBeCloseTo(0.5, 10)
})

test('an even cluster is down longer than the odd one below it', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 5 }), share, (m, up) => c.downtime(2 * m, up) > c.downtime(2 * m - 1, up)),
  )
})

test('the tail', async () => {
  expect(c.tail(0.01, 100)).toBeCloseTo(0.634, 3)
  expect(c.tail(0.0001, 2000)).toBeCloseTo(0.181, 3)
  expect(c.tailBudget(0.01, 100)).toBeCloseTo(0.0001, 5)
  expect(c.quorumTail(0.01, 3, 2)).toBeCloseTo(0.000298, 9)
  expect([c.kthAnswer(3, 5, 0, 6), c.kthAnswer(5, 5, 0, 6)]).toEqual([3, 5])
  await fc.assert(
    fc.property(share, fc.integer({ min: 0, max: 5000 }), (p, n) => {
      const chance = c.tail(p, n)
      return chance >= 0 && chance <= 1 && c.tail(p, n + 1) >= chance && c.tail(p + 0.0005, n) >= chance
    }),
  )
})

test('capacity, syncs and retries', () => {
  expect([c.machines(10_000, 0.005, 0.7), c.machines(100, 0.07, 1), c.machines(0, 1, 0.5)]).toEqual([72, 7, 0])
  expect([0.5, 0.8, 0.9, 0.95].map((load) => Math.round(c.responseTime(1, load)))).toEqual([2, 5, 10, 20])
  expect(c.storage(1000, 1000, 3, YEAR) / 1e12).toBeCloseTo(94.7, 1)
  expect([c.writeLatency(1, 50), c.writeLatency(1, 50, true), c.writesPerSecond(0.01, 5)]).toEqual([54, 104, 500])
  expect(c.retries(3, 3)).toBe(27)
})

test('roll-out buckets are Unleash’s, and independent between groups', () => {
  expect([c.rolloutBucket('AB12A', '122'), c.rolloutBucket('AB12A', 155)]).toEqual([23, 100])
  const users = Array.from({ length: 20_000 }, (_, i) => i)
  const both = users.filter((user) => c.rolloutBucket('a', user) <= 25 && c.rolloutBucket('b', user) <= 25)
  expect(both.length / users.length).toBeCloseTo(0.0625, 2)
})

test.each([
  ['servers', () => c.downtime(2.5, 0.9)],
  ['availability', () => c.downtime(3, 99)],
  ['share', () => c.tail(Number.NaN, 3)],
  ['requests', () => c.tail(0.1, -1)],
  ['load', () => c.machines(1, 1, 0)],
  ['user', () => c.rolloutBucket('a', undefined as never)],
])('an impossible %s is refused by name', (name, call) => {
  expect(call).toThrow(new RegExp(`^${name}: expected`))
})

test.each<[Kind, number, string[]]>([
  ['share', 0.999, ['99.9%', '0,999', '.999', '99,9 %', '99.9', '99,900%', '９９.９％']],
  ['time', 0.005, ['5 ms', '5', '0,005s', '5000 µs', '5e-3 seconds']],
  ['rate', 10_000, ['10k', '10,000', '10 000/s', '10K rps', '600k/min', '10k requests per second', '0.6M a minute']],
  ['count', 1500, ['1.5k', '1,500', '1,5 k']],
  ['bytes', 2048, ['2 KiB', '2048', '2.048kB']],
  ['time', Number.NaN, ['', 'soon', '5 kB', '1.2.3', '5 ms 3', '5 constructor']],
  ['rate', Number.NaN, ['5/fortnight', '5%']],
])('a %s of %d is read in its spellings', (kind, value, texts) => {
  expect(texts.map((text) => readQuantity(kind, text))).toEqual(texts.map(() => value))
})
