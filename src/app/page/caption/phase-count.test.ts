import { expect, test } from 'vitest'
import { phaseCount } from './phase-count.ts'

test.each([
  [['ask', 'copy', 'commit', 'answer'], 2, 'phase 3 of 4'],
  [['action', 'ask', 'answer'], 2, 'phase 2 of 2'],
  [['action', 'ask', 'answer'], 0, 'phase 1 of 3'],
])('among %j, phase %i is counted as %j', (ids, present, words) => {
  const phases = ids.map((id) => ({ id }))
  expect(phaseCount(phases, present)).toBe(words)
})

test('a read that succeeds at the second server is not called failed', () => {
  const phases = [
    { id: 'ask', state: 'failed' },
    { id: 'answer', state: 'done' },
  ]
  expect(phaseCount(phases, 1)).toBe('phase 2 of 2')
})
