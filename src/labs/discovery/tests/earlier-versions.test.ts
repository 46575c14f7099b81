import { expect, it } from 'vitest'
import { seconds } from '../../../base/units.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { faultRun } from '../../../kit/testing/fault-runs.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import { quickRun } from '../studies/compare.ts'
import { listOf } from '../view-model/states.ts'

/** In this run, f2 begins to watch its keys at r1 just after r1 has lost its disk. */
const WATCH_AT_WIPED_SERVER = 857802976

it.each([
  ['4', 'the keys at f2 are wrong after healing'],
  ['5', null],
])('a watcher that begins at a wiped server misses foo’s leader only before version 5: %s', (version, failure) => {
  expect(faultRun(lab, plan, WATCH_AT_WIPED_SERVER, { isHarsh: true, version }).failure).toBe(failure)
})

it.each([
  ['5', 'r1', 2],
  ['6', 'r1', 3],
  ['6', 'r1 r2 r3', 3],
  ['6', 'r1 r2 r3 m2 m3', 2],
])('in version %s, with m1 cut off from %s, a caller lists %i instances', (version, others, listed) => {
  const run = quickRun(labAt(lab, version), 1, {})
  run.advanceTo(seconds(1))
  const links = others.split(' ').flatMap((id) => [
    { from: 'm1', to: id },
    { from: id, to: 'm1' },
  ])
  run.apply({ type: 'cut', links })
  run.advanceTo(seconds(40))
  expect(listOf(run, 'c1')?.list).toHaveLength(listed)
})
