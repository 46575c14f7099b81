import { expect, it } from 'vitest'
import { seconds } from '../../../base/units.ts'
import { consulSyncInterval, eurekaEvictionLimit } from '../index.ts'
import { lab } from '../lab.ts'
import { hasFeature } from '../protocol/rules.ts'
import { measure, quickRun } from '../studies/compare.ts'
import { catalogOf } from '../view-model/states.ts'

it('spreads full syncs over one more minute for each doubling above 128 machines', () => {
  expect([1, 128, 129, 256, 257, 8192].map((machines) => consulSyncInterval(machines).max)).toEqual([
    120, 120, 180, 180, 240, 480,
  ])
  expect(consulSyncInterval(8192).min).toBe(60)
})

it('evicts at most 15 % at a time, rounded up', () => {
  expect([0, 1, 6, 7, 20, 100].map(eurekaEvictionLimit)).toEqual([0, 1, 1, 2, 3, 15])
})

it.each([-1, 1.5, Number.NaN, Infinity, '3' as never])('refuses the count %s', (count) => {
  expect(() => consulSyncInterval(count)).toThrow(/^machines: expected/)
  expect(() => eurekaEvictionLimit(count)).toThrow(/^instances: expected/)
})

it('rolls out a feature as Unleash’s specification does', () => {
  expect([22, 23].map((share) => hasFeature('AB12A', '122', share))).toEqual([false, true])
  expect([99, 100].map((share) => hasFeature('AB12A', '155', share))).toEqual([false, true])
})

it('keeps calling a dead instance with hard-coded addresses, and stops within one check with a registry', () => {
  expect(measure(lab, 1, { lookup: 'hardcoded' }, seconds(30), false)).toMatchObject({ forgotten: null, failed: 100 })
  expect(measure(lab, 1, { lookup: 'watch' }, seconds(30), false).forgotten).toBeLessThan(10.1)
})

it('lets Eureka evict one dead instance of ten, but only after twice its lease', () => {
  const run = quickRun(lab, 1, { registration: 'eureka', instances: 10, requestEvery: seconds(60) })
  run.advanceTo(seconds(40))
  run.apply({ type: 'act', process: 'f1', action: { type: 'stop' } })
  const rowsAt = (time: number) => (run.advanceTo(seconds(time)), catalogOf(run)?.rows.length)
  expect([rowsAt(185), rowsAt(285)]).toEqual([10, 9])
})
