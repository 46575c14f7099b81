// One slice of a lab's random runs: `tsx random-runs.ts LAB SECONDS FIRST_SEED NEXT`, where NEXT is `Seeds` as JSON.
// It takes one seed of each kind, and more until the time is up or a run fails. Its last line is the `Slice` as JSON.
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { checkFiles } from '../../../src/cli/check/check-files.ts'
import { tellCheck } from '../../../src/cli/check/report.ts'
import { home } from '../../../src/cli/home.ts'
import { readShard } from '../../../src/cli/shards/shard.ts'
import { faultRun } from '../../../src/kit/testing/fault-runs.ts'
import { labsWithFaultPlans, loadFaultPlan, replayHint } from '../../../src/tests/labs/support/fault-plans.testing.ts'
import { COMPARISONS } from './steps.ts'
import { NO_SEEDS, type Seeds, type Slice } from './progress.ts'

/** The proportions of `check:long`. */
const MIX: Seeds = { faults: 5_000, scenarios: 200, lessons: 20 }

const [name = '', seconds, firstSeed, nextAsJson = ''] = process.argv.slice(2)
const next = JSON.parse(nextAsJson) as Seeds
const kinds = (['faults', 'scenarios', 'lessons'] as const).filter((kind) =>
  kind === 'faults' ? labsWithFaultPlans.includes(name) : filesIn(kind).length > 0,
)

const slice: Slice = { passed: { ...NO_SEEDS }, hasFailed: false }
const { passed } = slice
while (!slice.hasFailed) {
  const [kind] = kinds.toSorted((a, b) => passed[a] / MIX[a] - passed[b] / MIX[b])
  if (kind === undefined || (passed[kind] > 0 && process.uptime() >= Number(seconds))) break
  const seed = Number(firstSeed) + next[kind] + passed[kind]
  if (await (kind === 'faults' ? survivesFaults(seed) : filesPass(kind, seed))) passed[kind]++
  else slice.hasFailed = true
}
console.log(JSON.stringify(slice))

/** Each seed makes one usual run and one harsh run. */
async function survivesFaults(seed: number): Promise<boolean> {
  const { lab, plan } = await loadFaultPlan(name)
  return [false, true].every((isHarsh) => {
    const { failure } = faultRun(lab, plan, seed, { isHarsh })
    if (failure !== null) console.log(`seed ${seed}: ${failure}; ${replayHint(name, seed, isHarsh)}`)
    return failure === null
  })
}

/** A file that fixes its seed runs with that one. */
async function filesPass(folder: string, seed: number): Promise<boolean> {
  const result = await checkFiles(filesIn(folder), {
    seeds: { first: seed, last: seed },
    jobs: 1,
    shard: readShard(undefined),
    maxFailures: Infinity,
    signal: new AbortController().signal,
  })
  const runs = result.subjects.flatMap((subject) => subject.runs)
  const hasPassed = result.unreadable.length === 0 && runs.every(({ failure }) => failure === null)
  if (!hasPassed) await tellCheck(result, Infinity, {})
  return hasPassed
}

function filesIn(folder: string): string[] {
  const owners = name === COMPARISONS ? pathsIn(home.comparisons) : [join(home.labs, name)]
  return owners.flatMap((owner) => pathsIn(join(owner, folder)))
}

function pathsIn(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).map((file) => join(folder, file)) : []
}
