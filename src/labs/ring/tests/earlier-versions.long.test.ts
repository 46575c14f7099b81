import { describe, expect, it } from 'vitest'
import { faultRun } from '../../../kit/testing/fault-runs.ts'
import { labAt } from '../../../features/definition/versions.ts'
import { plan } from '../checks/fault-plan.testing.ts'
import { lab } from '../lab.ts'
import { earlierRun, VERSION_3 } from './earlier-versions.testing.ts'

describe('a run of version 3', () => {
  it.each(VERSION_3)('replays exactly with %s', (_, change, fingerprints) => {
    const before = labAt(lab, '3')
    const seeds = fingerprints.split(' ').map((_, i) => i + 1)
    expect(seeds.map((seed) => earlierRun(before, seed, change).slice(0, 8)).join(' ')).toBe(fingerprints)
  })

  it('passes the fault seeds that once failed', () => {
    for (const seed of plan.failedSeeds ?? [])
      expect(faultRun(lab, plan, seed, { version: '3' }).failure, `seed ${seed}`).toBeNull()
  })
})

it('forms two rings after every disk is wiped only before version 6', () => {
  const recorded = { ...plan, harsh: { ...plan.harsh, pageFaults: false } }
  const failureIn = (version: string) => faultRun(lab, recorded, 20_261_553, { version, isHarsh: true }).failure
  expect(['5', '6'].map(failureIn)).toEqual(['replicas still differ after healing and anti-entropy', null])
})
