import { describe, expect, it } from 'vitest'
import { oneIn } from '../../kit/testing/exhaustive.testing.ts'
import { sample } from '../../kit/testing/sample.testing.ts'
import { coverageOf, faultRun } from '../../kit/testing/fault-runs.ts'
import { harshSettings } from '../../kit/testing/harsh-faults.ts'
import { labsWithFaultPlans, loadFaultPlan, replayHint } from './support/fault-plans.testing.ts'

const SEEDS = Array.from({ length: 100 }, (_, i) => i + 1)
const HARSH_RUNS = 30

describe.each(labsWithFaultPlans)('the %s lab under random faults', (name) => {
  const fingerprints = new Map<number, string>()
  const seeds = sample(oneIn(20, SEEDS, name), 50)

  it(`keeps its properties and recovers in ${seeds.length} runs that reach enough situations`, async () => {
    const { lab, plan } = await loadFaultPlan(name)
    const counts = seeds.map((seed) => {
      const run = faultRun(lab, plan, seed)
      expect(run.failure, replayHint(name, seed)).toBeNull()
      fingerprints.set(seed, run.fingerprint)
      return run.counts
    })
    expect(Object.keys(plan.minCoverage)).not.toEqual([])
    if (seeds.length === SEEDS.length)
      expect(coverageOf(plan.minCoverage, counts).filter(({ enough }) => !enough)).toEqual([])
  })

  it('keeps its properties and recovers in harsh runs with every pair of choices', async () => {
    const { lab, plan } = await loadFaultPlan(name)
    const runs = Math.max(HARSH_RUNS, harshSettings(lab, plan.harsh).covering)
    for (const seed of [
      ...sample(
        Array.from({ length: runs }, (_, i) => i + 1),
        20,
      ),
      ...(plan.harsh.failedSeeds ?? []),
    ])
      expect(faultRun(lab, plan, seed, { isHarsh: true }).failure, replayHint(name, seed, true)).toBeNull()
  })

  it('passes the seeds that once failed', async ({ skip }) => {
    const { lab, plan } = await loadFaultPlan(name)
    skip(!plan.failedSeeds?.length, 'no seed has failed')
    for (const seed of plan.failedSeeds ?? [])
      expect(faultRun(lab, plan, seed).failure, replayHint(name, seed)).toBeNull()
  })

  it('repeats a seed exactly', async () => {
    const { lab, plan } = await loadFaultPlan(name)
    expect(faultRun(lab, plan, 1).fingerprint).toBe(fingerprints.get(1) ?? faultRun(lab, plan, 1).fingerprint)
  })
})
