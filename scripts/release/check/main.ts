// `npm run check:release -- [--budget MINUTES] [--only NAMES] [--since COMMIT] [--restart]`: all that a release needs.
// The steps run first, and the labs' random runs share the rest of the budget. Run it again to resume after an
// interruption, or to repeat what a fix can affect.
import { randomInt } from 'node:crypto'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { x } from 'tinyexec'
import { ROOT } from '../../build/outputs.ts'
import { changesBetween, gitPath, isRevision, projectFiles, snapshot } from './git.ts'
import { refuse } from '../../check/options.ts'
import { digestOfInputs, engines } from './inputs.ts'
import {
  forgetStaleRuns,
  LANES,
  nextSlice,
  NO_SEEDS,
  type Progress,
  recordSlice,
  recordStep,
  secondsOfSteps,
  shareTime,
  type Slice,
  type Step,
} from './progress.ts'
import { COMPARISONS, foldersWith, releaseSteps } from './steps.ts'
import { summary } from './summary.ts'

const PROGRESS_FILE = gitPath('release-check.json')

const { values: options } = parseArgs({
  options: {
    budget: { type: 'string', default: '120' },
    only: { type: 'string' },
    since: { type: 'string' },
    restart: { type: 'boolean' },
  },
})
const budget = Number(options.budget) * 60
if (!(budget > 0 && budget < Infinity)) refuse(`--budget: expected minutes, such as 120, found “${options.budget}”`)
const lastRelease = options.since ?? listedRelease()
if (!isRevision(lastRelease))
  refuse(`--since: expected the last release's commit in this clone, found “${lastRelease}”`)

const labs = [...foldersWith('src/labs', 'lab.ts'), COMPARISONS]
const progress = loadProgress()
const steps = releaseSteps(progress.firstSeed)
const names = [...steps.map(({ name }) => name), ...labs.map((lab) => `random ${lab}`)]
const chosen = options.only?.split(',').flatMap(namesWith) ?? names
const failed: string[] = []

const build = await x('npm', ['run', '-s', 'prepack'], { nodeOptions: { cwd: ROOT, stdio: 'inherit' } })
if (build.exitCode !== 0) process.exit(1)
// Taken before any step runs, so that an edit during the check repeats the steps that it can affect.
const paths = projectFiles()
const digests = new Map(steps.map((step) => [step, digestOfInputs(ROOT, paths, step.reads)]))
const digestOfEngines = digestOfInputs(ROOT, paths, engines)
const isDue = (step: Step): boolean => progress.steps[step.name]?.digest !== digests.get(step)

forgetStaleRuns(progress, digestOfEngines)
save()
console.log(`Checking the release after ${lastRelease}, in ${options.budget} minutes, from seed ${progress.firstSeed}.`)

const due = steps.filter((step) => chosen.includes(step.name) && isDue(step))
for (const step of due.filter(({ sharesMachine }) => !sharesMachine)) await runStep(step)
await inLanes(
  due.filter(({ sharesMachine }) => sharesMachine),
  runStep,
)
const shares = shareTime(budget - secondsOfSteps(progress), changedLines())
await inLanes(
  [...shares].filter(([lab]) => chosen.includes(`random ${lab}`)).toSorted((a, b) => b[1] - a[1]),
  ([lab, share]) => runLab(lab, share),
)
console.log(`\n${summary(progress, { due: steps.filter(isDue), shares, budget, failed })}`)
process.exitCode = failed.length > 0 ? 1 : 0

/** The newest release in the manual's list, other than the one that is being made. */
function listedRelease(): string {
  const { version } = JSON.parse(readFileSync(`${ROOT}package.json`, 'utf8')) as { version: string }
  const rows = [...readFileSync(`${ROOT}docs/FORMATS.md`, 'utf8').matchAll(/^\| (\d+\.\d+\.\d+) \| (\w+)/gm)]
  return rows.findLast(([, listed]) => listed !== version)?.[2] ?? ''
}

function namesWith(words: string): string[] {
  const matching = names.filter((name) => ` ${name.replaceAll(',', ' ')} `.includes(` ${words} `))
  return matching.length > 0 ? matching : refuse(`--only: expected words from ${names.join('; ')}, found “${words}”`)
}

/** Starts again for another release. */
function loadProgress(): Progress {
  const fresh = { lastRelease, firstSeed: randomInt(2 ** 30), steps: {}, labs: {} }
  if (options.restart || !existsSync(PROGRESS_FILE)) return fresh
  const saved = JSON.parse(readFileSync(PROGRESS_FILE, 'utf8')) as Progress
  if (saved.lastRelease !== lastRelease) return fresh
  console.log('Resuming. --restart forgets the earlier results.')
  return saved
}

function save(): void {
  writeFileSync(`${PROGRESS_FILE}.new`, JSON.stringify(progress, null, 2))
  renameSync(`${PROGRESS_FILE}.new`, PROGRESS_FILE)
}

/** For each lab, the lines of its engine and content that have changed since the last release. */
function changedLines(): Map<string, number> {
  const changes = [...changesBetween(lastRelease, snapshot())].filter(
    ([path]) => !/\.(md|test\.ts)$|\/(view|tests|pictures|recorded)\//.test(path),
  )
  const ownerOf = (path: string) => /^src\/(?:labs\/)?([^/]+)\//.exec(path)?.[1]
  const linesOf = (lab: string) => changes.reduce((sum, [path, lines]) => sum + (ownerOf(path) === lab ? lines : 0), 0)
  return new Map(labs.map((lab) => [lab, linesOf(lab)]))
}

async function inLanes<T>(items: readonly T[], run: (item: T) => Promise<void>): Promise<void> {
  const queue = items.values()
  const work = async () => {
    for (const item of queue) await run(item)
  }
  await Promise.all(Array.from({ length: LANES }, work))
}

/** A step that shares the machine prints its output only if it fails. */
async function runStep(step: Step): Promise<void> {
  const [program, ...args] = step.command
  const start = performance.now()
  if (!step.sharesMachine) console.log(`\n${step.name}: ${step.command.join(' ')}`)
  const nodeOptions = { cwd: ROOT, env: step.env ?? {}, stdio: step.sharesMachine ? 'pipe' : 'inherit' } as const
  const { exitCode, stdout, stderr } = await x(program, args, { nodeOptions })
  const hasPassed = exitCode === 0
  if (!hasPassed) console.log(stdout + stderr)
  const seconds = (performance.now() - start) / 1000
  recordStep(progress, step, seconds, hasPassed ? digests.get(step) : undefined)
  save()
  if (!hasPassed) failed.push(step.name)
  console.log(`— ${step.name}: ${hasPassed ? 'passed' : 'failed'} in ${Math.round(seconds)} s`)
}

async function runLab(lab: string, share: number): Promise<void> {
  const runs = (progress.labs[lab] ??= {
    digest: digestOfEngines,
    passed: NO_SEEDS,
    next: NO_SEEDS,
    seconds: 0,
    hasFailed: false,
  })
  for (let seconds = nextSlice(runs, share); seconds !== null; seconds = nextSlice(runs, share)) {
    const start = performance.now()
    const args = [lab, String(seconds), String(progress.firstSeed), JSON.stringify(runs.next)]
    const { exitCode, stdout, stderr } = await x('tsx', ['scripts/release/check/random-runs.ts', ...args], {
      nodeOptions: { cwd: ROOT },
    })
    const lines = stdout.trimEnd().split('\n')
    const slice = exitCode === 0 ? (JSON.parse(lines.pop() ?? '') as Slice) : { passed: NO_SEEDS, hasFailed: true }
    recordSlice(runs, slice, (performance.now() - start) / 1000)
    save()
    if (slice.hasFailed) {
      failed.push(`random ${lab}`)
      console.log(`${lines.join('\n')}\n${stderr}— random ${lab}: failed`)
      return
    }
    console.log(`— random ${lab}: ${Math.round(runs.seconds)} of ${Math.round(share)} s`)
  }
}
