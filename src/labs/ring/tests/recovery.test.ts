import { expect, it } from 'vitest'
import { faultRun } from '../../../kit/testing/fault-runs.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'

it('lets a write stay with a former owner if N is lowered while the write is under way', () => {
  expect(faultRun(lab, plan, 857_803_683, {}).failure).toBeNull()
})
