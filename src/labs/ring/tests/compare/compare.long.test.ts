import { expect, test } from 'vitest'
import { of, OPTIONS, run, servers } from './compare.testing.ts'

test('a ring varies by its tokens: over 40 seeds the mean of the squares is that of theory', () => {
  let squares = 0
  let expected = 0
  for (let seed = 1; seed <= 40; seed++) {
    const { results } = run({
      kinds: ['ring'],
      keys: { type: 'uniform', count: 20_000 },
      options: { ...OPTIONS, seed },
    })
    squares += of(results, 'ring').variation ** 2
    expected += (of(results, 'ring').expectedVariation ?? 0) ** 2
  }
  expect(squares / expected).toBeGreaterThan(0.8)
  expect(squares / expected).toBeLessThan(1.2)
})

test('with weights each load varies around its own share, as theory expects of it', () => {
  const weighted = servers(8).map(({ name }, i) => ({ name, weight: i < 4 ? 1 : 6 }))
  let squares = 0
  let expected = 0
  for (let seed = 1; seed <= 60; seed++) {
    const keys = { type: 'uniform', count: 10_000 } as const
    const { results } = run({ kinds: ['ring'], servers: weighted, keys, options: { ...OPTIONS, tokens: 16, seed } })
    squares += of(results, 'ring').variation ** 2
    expected += (of(results, 'ring').expectedVariation ?? 0) ** 2
  }
  expect(squares / expected).toBeGreaterThan(0.8)
  expect(squares / expected).toBeLessThan(1.2)
})
