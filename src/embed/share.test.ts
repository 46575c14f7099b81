import { describe, expect, test } from 'vitest'
import { Share } from './share.ts'

const FRAME = 1000 / 60

/** A page that was smooth before its labs played. Each drawing of a lab takes so long, and everything else no time. */
function page(labs: number, costMs: number, looks: number): number[] {
  const share = new Share()
  share.look(FRAME)
  return Array.from({ length: looks }, () => share.look(Math.max(FRAME, (labs / share.every) * costMs)))
}

function ratesAt(gapsMs: readonly number[]): number[] {
  const share = new Share()
  return gapsMs.map((gapMs) => share.look(gapMs))
}

describe('how often labs draw that play beside each other', () => {
  test('at every frame, while the page is smooth', () => {
    expect(new Set(page(10, 1.5, 200))).toEqual(new Set([1]))
  })

  test('in turn as soon as it is not, and only as rarely as it needs', () => {
    expect(page(10, 3, 3)).toEqual([2, 2, 2])
    expect(page(10, 5, 3)).toEqual([2, 3, 3])
  })

  test('in turn if the page is slow from the start, also while its scenes get busier', () => {
    expect(ratesAt([60, 90, 120, 100])).toEqual([2, 3, 3, 3])
  })

  test('at every frame if the browser itself offers only 30 a second', () => {
    expect(new Set(ratesAt(Array.from({ length: 400 }, () => 2 * FRAME)))).toEqual(new Set([1]))
  })

  test('again at every frame when there is time for it, and it tries that ever more rarely', () => {
    expect(ratesAt([60, FRAME, FRAME, FRAME, FRAME])).toEqual([2, 2, 2, 2, 1])
    const tries = page(10, 3, 1000).filter((every) => every === 1)
    expect(tries.length).toBeGreaterThan(0)
    expect(tries.length).toBeLessThan(30)
  })
})
