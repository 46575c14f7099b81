import { describe, expect, it } from 'vitest'
import { select } from '../../check/changes/select.ts'
import {
  carryOver,
  LANES,
  type LabRuns,
  nextSlice,
  NO_SEEDS,
  type Progress,
  recordSlice,
  recordStep,
  secondsOfSteps,
  shareTime,
  type Step,
} from './progress.ts'
import { releaseSteps } from './steps.ts'
import { summary } from './summary.ts'

const FILES = new Map([
  ['src/kernel/clock.ts', ''],
  ['src/labs/kafka/lab.ts', "import '../../kernel/clock.ts'"],
  ['src/labs/kafka/tests/own.long.test.ts', ''],
  ['src/labs/ring/lab.ts', "import '../../kernel/clock.ts'"],
  ['real/etcd/suite.ts', "import '../../src/kernel/clock.ts'"],
  ['e2e/labs/kafka.spec.ts', ''],
])
const SEEDS = { faults: 50, scenarios: 2, lessons: 1 }
const steps = releaseSteps(1)
const stepCalled = (name: string): Step => steps.find((step) => step.name === name) as Step
const runsOf = (seconds: number): LabRuns => ({ tree: 'old', passed: SEEDS, next: SEEDS, seconds, hasFailed: false })

/** A check that has passed on the tree `old`. */
function finished(): Progress {
  const progress = { lastRelease: 'v1', firstSeed: 1, steps: {}, labs: { kafka: runsOf(100), ring: runsOf(100) } }
  for (const step of steps) recordStep(progress, step, 10, 'old')
  return progress
}

/** What is left to do after these files have changed. */
function afterFix(...changed: string[]) {
  const progress = finished()
  carryOver(progress, 'new', steps, () => select(changed, FILES))
  return {
    steps: steps.map(({ name }) => name).filter((name) => progress.steps[name]?.tree !== 'new'),
    labs: Object.entries(progress.labs).flatMap(([lab, runs]) => (nextSlice(runs, 100) === null ? [] : [lab])),
    progress,
  }
}

describe('the time', () => {
  it('is used up, and most goes to the labs that changed most', () => {
    const shares = shareTime(800 / LANES, new Map(Object.entries({ raft: 1000, ring: 500, ping: 0 })))
    expect(Object.fromEntries(shares)).toEqual({ raft: 400, ring: 300, ping: 100 })
  })

  it('is shared equally if no lab has changed', () => {
    expect([...shareTime(20 / LANES, new Map(Object.entries({ raft: 0, ring: 0 }))).values()]).toEqual([10, 10])
  })

  it('allows each lab one slice after the steps have overrun the budget', () => {
    const share = shareTime(-60, new Map([['raft', 1]])).get('raft') as number
    expect(nextSlice(runsOf(0), share)).toBe(0)
    expect(nextSlice(runsOf(5), share)).toBeNull()
  })

  it('of a step stays that of its first pass', () => {
    const progress = finished()
    const before = secondsOfSteps(progress)
    recordStep(progress, stepCalled('tests package'), 1, 'new')
    expect(secondsOfSteps(progress)).toBe(before)
  })
})

describe('after an interruption', () => {
  it('keeps all results', () => {
    const progress = finished()
    carryOver(progress, 'old', steps, () => expect.unreachable())
    expect(progress).toEqual(finished())
  })

  it('gives a lab the rest of its share, in slices, from the next seed', () => {
    const runs = runsOf(100)
    expect(nextSlice(runs, 200)).toBe(60)
    recordSlice(runs, { passed: SEEDS, hasFailed: false }, 60)
    expect(runs.next.faults).toBe(100)
    expect(nextSlice(runs, 200)).toBe(40)
    recordSlice(runs, { passed: SEEDS, hasFailed: false }, 40)
    expect(nextSlice(runs, 200)).toBeNull()
  })
})

describe('after a failure', () => {
  it('starts with the seed that failed, even if no time is left', () => {
    const runs = runsOf(100)
    recordSlice(runs, { passed: { ...NO_SEEDS, faults: 7 }, hasFailed: true }, 5)
    expect(runs.next.faults).toBe(57)
    expect(nextSlice(runs, 100)).toBe(0)
  })

  it('does not take a step for passed', () => {
    const progress = finished()
    recordStep(progress, stepCalled('figures'), 10, undefined)
    expect(progress.steps['figures']?.tree).toBe('old')
  })
})

describe('after a fix', () => {
  it('in the docs repeats only the quick tests', () => {
    expect(afterFix('docs/GUIDE.md')).toMatchObject({ steps: ['tests source,unit,journeys'], labs: [] })
  })

  it('in a view repeats page tests, but no run and no hunt', () => {
    const due = afterFix('src/labs/kafka/view/index.tsx')
    expect(due.steps).toEqual(expect.arrayContaining(['tests page 1/4', 'firefox', 'real browsers']))
    expect(due.steps.filter((name) => /mistakes|figures|etcd/.test(name))).toEqual([])
    expect(due.labs).toEqual([])
  })

  it('in one engine repeats its runs and hunts, with new seeds', () => {
    const due = afterFix('src/labs/kafka/lab.ts')
    expect(due.steps.filter((name) => /mistakes|etcd/.test(name))).toEqual(['mistakes kafka'])
    expect(due.labs).toEqual(['kafka'])
    expect(due.progress.labs['kafka']).toMatchObject({ passed: NO_SEEDS, next: SEEDS })
  })

  it('in the kernel repeats all that imports it', () => {
    expect(afterFix('src/kernel/clock.ts')).toMatchObject({
      steps: expect.arrayContaining(['mistakes kafka', 'mistakes ring', 'real etcd']),
      labs: ['kafka', 'ring'],
    })
  })

  it('gives the shards one narrowed command, unless the whole page is affected', () => {
    const commands = (path: string): string[] =>
      ['1/4', '2/4'].map((shard) =>
        stepCalled(`tests page ${shard}`)
          .command({ tree: 'old', fix: select([path], FILES) })
          .slice(4)
          .join(' '),
      )
    expect(commands('src/labs/kafka/lab.ts')).toEqual(['--changed old', '--changed old'])
    expect(commands('src/kernel/clock.ts')).toEqual(['--shard=1/4', '--shard=2/4'])
  })
})

it('says that the check has passed only if nothing has failed or is missing', () => {
  const outcome = { tree: 'old', steps, shares: new Map([['kafka', 100]]), budget: 7200, failed: [] }
  expect(summary(finished(), outcome)).toMatch(/kafka +50 +2 +1 +100\n[^]*has passed\.$/)
  expect(summary(finished(), { ...outcome, failed: ['figures'] })).toMatch(/^failed: figures\n[^]*not complete/)
  expect(summary(finished(), { ...outcome, shares: new Map([['raft', 100]]) })).toMatch(/^not run: random raft\n/)
})
