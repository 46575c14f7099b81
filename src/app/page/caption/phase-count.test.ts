import { expect, test } from 'vitest'
import { phaseCount } from './phase-count.ts'

test.each([
  [['done', 'done', 'now', 'coming'], 'phase 3 of 4'],
  [['done', 'done', 'failed'], 'phase 3 of 3'],
  [['done', 'failed', 'done'], '1 phase\nfailed'],
  [['failed', 'failed', 'now'], '2 phases\nfailed'],
] as const)('beside the third of %j stands %j', (states, words) => {
  const phases = states.map((state) => ({ state }))
  expect(phaseCount(phases, 2)).toBe(words)
})
