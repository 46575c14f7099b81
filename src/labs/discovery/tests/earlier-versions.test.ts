import { expect, it } from 'vitest'
import { faultRun } from '../../../kit/testing/fault-runs.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'

/** In this run, f2 begins to watch its keys at r1 just after r1 has lost its disk. */
const WATCH_AT_WIPED_SERVER = 857802976

it.each([
  ['4', 'the keys at f2 are wrong after healing'],
  ['5', null],
])('a watcher that begins at a wiped server misses foo’s leader only before version 5: %s', (version, failure) => {
  expect(faultRun(lab, plan, WATCH_AT_WIPED_SERVER, { isHarsh: true, version }).failure).toBe(failure)
})
