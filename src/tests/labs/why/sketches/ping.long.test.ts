import { expect, it } from 'vitest'
import { askHeadline } from '../asked.testing.ts'
import { linesOf, played, SEEDS } from '../played.testing.ts'

it.each(SEEDS)('explains the missed answer by the fault behind it, with seed %i', async (seed) => {
  for (const [type, deed] of [
    ['crash', 'You crashed a2.'],
    ['pause', 'You paused a2.'],
  ] as const) {
    const lines = linesOf(await askHeadline(await played('ping', 'ping', seed, [{ type, process: 'a2' }, 30_000])))
    expect(lines.slice(0, 2)).toEqual(['Why does a1 miss an answer from a2?', deed])
  }
})
