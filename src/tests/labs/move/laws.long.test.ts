import { describe, expect, it } from 'vitest'
import { LAW_SEEDS, SANDBOXES } from '../what-if/rough-run.testing.ts'
import { checkMoves } from './laws.testing.ts'

describe('moving random handles', () => {
  let moved = 0

  it.each(SANDBOXES)('keeps the laws in $id', async (sandbox) => {
    for (const seed of LAW_SEEDS) moved += await checkMoves(sandbox, seed)
  })

  it('has moved a handle in most runs', () => {
    expect(moved).toBeGreaterThan((SANDBOXES.length * LAW_SEEDS.length) / 2)
  })
})
