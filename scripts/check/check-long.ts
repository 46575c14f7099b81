// The long check: thousands of seeded runs of each lab from a fresh seed, which it prints, hunts for every mistake, scenarios and
// lessons over many seeds, solutions of exercises, the sandbox of programs in Firefox where there is one, the published figures,
// and, unless a lab is named, all page tests and the package as npm installs it from git.
// `npm run check:long -- [FIRST_SEED] [LAB] [--shard I/N] [--report FILE]`. Shards share the seeds of scenarios, which the
// report holds, and take the other steps in turns.
import { randomInt } from 'node:crypto'
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { xSync } from 'tinyexec'
import { checkCommand } from '../../src/cli/check/command.ts'
import { figuresCommand } from '../../src/cli/figures/command.ts'
import { labsOnDisk } from '../../src/cli/loaders.ts'
import { isInShard, readShard } from '../../src/cli/shards/shard.ts'
import { isTestedInFull } from '../../src/kit/testing/exhaustive.testing.ts'
import { labsWithFaultPlans } from '../../src/tests/labs/support/fault-plans.testing.ts'
import { FIREFOX } from './browser.mjs'
import { failedSolutions, SOLUTION_SEEDS } from './exercises.ts'
import { checkUnderFaults } from './under-faults.ts'
import { checkImpossibleChallenges } from './impossible-challenges.ts'
import { huntMistakes } from './hunt-mistakes.ts'

const RUNS = 10_000
const MISTAKEN_RUNS = 200
/** Seeds of each scenario; one that fixes its seed has that alone. */
const SCENARIO_SEEDS = 200
/** Seeds of each lesson; one that fixes its seed has that alone. */
const LESSON_SEEDS = 20
const WALK_STEPS = 20_000
const WORKBENCH = 'workbench'
const PACKAGE_CHECK = fileURLToPath(new URL('package-check.mjs', import.meta.url))
const { positionals, values: options } = parseArgs({
  allowPositionals: true,
  options: { shard: { type: 'string' }, report: { type: 'string' } },
})
const shard = readShard(options.shard)
const [seed, one] = positionals
if (seed === undefined && shard.of > 1) throw new Error('--shard: expected a FIRST_SEED, the same for all shards')
const first = Number(seed ?? randomInt(2 ** 31))
if (!Number.isInteger(first)) throw new Error(`FIRST_SEED: expected a whole number before the lab, found “${seed}”`)
const labs = Object.keys(labsOnDisk())
if (one !== undefined && !labs.includes(one)) throw new Error(`expected a lab (${labs.join(', ')}), found “${one}”`)
/** The workbench is checked through the solutions of its exercises. */
const names = (one === undefined ? labs : [one]).filter((name) => name !== WORKBENCH)

let failed = 0
let steps = 0
for (const name of names) {
  if (labsWithFaultPlans.includes(name))
    await step(`Faults in ${name}`, () => checkUnderFaults(name, first, RUNS, MISTAKEN_RUNS))
  await step(`Hunts for every mistake of ${name}`, () => huntMistakes([name]))
}
await step('Long unit tests', () => unitTests('--mode=long'))
await step(`Property tests, with PROPERTY_SEED=${first}`, () => unitTests('--mode=properties'))
// A wrong program's race shows only by chance, so each gets a second try.
await step('Tests by the wall clock', () => unitTests('--mode=timed', '--retry=1'))
await step('Hunts that impossible challenges cite', () => checkImpossibleChallenges(names))
console.log('\nScenarios and their outcomes')
const scenarios = [...names.map((name) => `labs/${name}/scenarios`), ...(one === undefined ? ['comparisons'] : [])]
failed += await wrongIn(scenarios, SCENARIO_SEEDS, options.report)
console.log('\nLessons, every answer asked of the run')
failed += await wrongIn(
  names.map((name) => `labs/${name}/lessons`),
  LESSON_SEEDS,
)
if (one === undefined || one === WORKBENCH) {
  await step(`Solutions of the workbench’s exercises, ${SOLUTION_SEEDS} seeds each`, () =>
    failedSolutions(SOLUTION_SEEDS),
  )
  const sandbox = fileURLToPath(new URL('firefox-sandbox.ts', import.meta.url))
  if (existsSync(FIREFOX))
    await step(
      `The sandbox of programs in ${FIREFOX}`,
      () => script('build') || node('--import', 'tsx', sandbox, FIREFOX),
    )
}
if (one === undefined || existsSync(inSource(`labs/${one}/checks/figures.ts`)))
  await step('Published figures, as many trials as the rarest needs', () => figuresCommand([], { lab: one }))
if (one !== undefined) {
  const ofLab = String.raw`\b${one}\b`
  const env = { EXHAUSTIVE: '1', BLANK: '1' }
  await step(`The part of ${one} in every sweep`, () =>
    failuresOf('vitest', ['run', '--mode=long', '-t', ofLab, 'src/tests/', 'src/search/', 'src/app/'], env),
  )
  if (!isTestedInFull(one))
    await step(`The page tests of ${one}`, () =>
      failuresOf('npm', ['run', '-s', 'test:e2e', '--', '--grep', ofLab], env),
    )
}
if (one === undefined) {
  await step(`All page tests, and a random walk of ${WALK_STEPS} steps over the page`, () => {
    const walk = { WALK_SEED: String(first), WALK_STEPS: String(WALK_STEPS) }
    return script('test:e2e', { EXHAUSTIVE: '1' }) + failuresOf('playwright', ['test', 'random-walk'], walk)
  })
  await step('The package, installed from its git address', () => node(PACKAGE_CHECK, '--git'))
}
console.log(failed === 0 ? 'all runs kept every property' : `${failed} failed`)
process.exit(failed === 0 ? 0 : 1)

/** Runs a step if it is this shard's turn. The step returns its number of failures. */
async function step(title: string, run: () => number | Promise<number>): Promise<void> {
  if (!isInShard(steps++, shard)) return
  console.log(`\n${title}`)
  failed += await run()
}

function unitTests(...args: string[]): number {
  const only = one === undefined ? [] : [`src/labs/${one}/`, '--passWithNoTests']
  return failuresOf('vitest', ['run', ...args, ...only], { PROPERTY_SEED: String(first), EXHAUSTIVE: '1' })
}

function script(name: string, env: Record<string, string> = {}): number {
  return failuresOf('npm', ['run', '-s', name], env)
}

function node(...args: string[]): number {
  return failuresOf(process.execPath, args)
}

function failuresOf(program: string, args: string[], env: Record<string, string> = {}): number {
  return Number(xSync(program, args, { nodeOptions: { stdio: 'inherit', env } }).exitCode !== 0)
}

function inSource(path: string): string {
  return fileURLToPath(new URL(`../../src/${path}`, import.meta.url))
}

/** 1 if a file in these folders misses its outcome on one of so many seeds, otherwise 0. */
async function wrongIn(paths: readonly string[], seeds: number, report?: string): Promise<number> {
  const folders = paths.map(inSource).filter((folder) => existsSync(folder))
  if (folders.length === 0) return 0
  return Number(
    (await checkCommand(folders, { seeds: `${first}..${first + seeds - 1}`, shard: options.shard, report })) !== 0,
  )
}
