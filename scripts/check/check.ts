// `npm test`: types, lint, the page's build, the script budget, quick unit tests, and the journeys through the page.
// `npm test -- --changed [BASE]` and `--lab kafka`: only what those files can affect, up to the first failure.
// `npm run test:full`: the slower tests. `--all` runs both, on one build. `--every-lab` adds the other labs' own.
// `npm test -- --part long,page [--shard 1/3] [--built]`: some parts, or a share of their tests. `--built` builds nothing.
// A browser is installed if there is none. The last lines name the slowest files, give each part's time and count the tests.
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { x } from 'tinyexec'
import { must } from '../../src/base/assert.ts'
import { ROOT } from '../build/outputs.ts'
import { describeLeftOut } from './changes/describe.ts'
import { EVERY_LAB_SPEC, isDoc, MAIN_LABS } from './changes/paths.ts'
import type { Selection } from './changes/select.ts'
import { count, slowestFiles } from './count.mjs'
import { type Part, readOptions } from './options.ts'

const node = process.execPath
// The type checker and the linter's type rules are written in Go, and are faster if they collect garbage less often.
process.env['GOGC'] ??= '300'

const IS_EXHAUSTIVE = process.env['EXHAUSTIVE'] === '1'
const LINT = ['-c', 'oxlint.config.mjs', '--deny-warnings']
/** For two cores: a page test often waits for a frame or for playback. */
const SPARE_WORKER = '--workers=3'
/** More paths may not fit into a command line of Windows. */
const MOST_PATHS = 60

const { parts, shard, isBuilt, isEveryLab, narrowed } = readOptions()
const selection = narrowed?.selection
const shardArgs = shard === undefined ? [] : [`--shard=${shard}`]
const labs = readdirSync(`${ROOT}src/labs`).filter((name) => existsSync(`${ROOT}src/labs/${name}/lab.ts`))
/** Their own slow tests and page tests are left to the release check. */
const otherLabs = IS_EXHAUSTIVE || isEveryLab ? [] : labs.filter((name) => !MAIN_LABS.includes(name))

const PARTS: Record<Part, () => Promise<unknown>> = {
  source: async () =>
    selection?.isOnlyDocs ||
    Promise.all([
      checkTypes(),
      buildPage().then(checkStyle),
      step('lock file', node, ['scripts/check/check-lock.mjs']),
    ]),
  unit: () => unitTests('unit', parts.includes('long') ? ['--mode=unsampled'] : [], selection?.quickTests),
  journeys: () =>
    selection ? ownPageTests(selection) : pageTests('journey', buildPage, ['--grep=@journey', ...journeyFiles()], '0'),
  package: async () =>
    selection?.isOnlyDocs || Promise.all([findUnusedCode().then(lintWithTypes), buildAll().then(checkPackage)]),
  long: () => unitTests('long', ['--mode=long', ...withoutOtherLabs()], selection?.slowTests),
  page: async () =>
    selection?.specs.length === 0 ||
    pageTests('page', buildAll, [
      SPARE_WORKER,
      `--grep-invert=${leftOutOfPage().join('|')}`,
      ...(selection?.specs ?? []),
    ]),
}

if (selection?.changed.length === 0) {
  console.log('Nothing has changed. To check commits, name the one before them: npm test -- --changed HEAD~1')
  process.exit(0)
}
if (selection?.untraceable !== undefined) console.log(`${selection.untraceable} can affect anything.`)

rmSync(`${ROOT}reports`, { recursive: true, force: true })
mkdirSync(`${ROOT}reports`)

/** Each step counts as one test, so that a failure of types or lint shows in the last line. */
const steps = { passed: [] as string[], failed: [] as string[] }
const reports: string[] = []
const times: string[] = []
let typing: Promise<void> | undefined
let buildingPage: Promise<unknown> | undefined = isBuilt ? Promise.resolve() : undefined
let buildingAll = buildingPage

if (selection === undefined) await findBrowser()
for (const name of parts) {
  if (selection !== undefined && steps.failed.length > 0) {
    times.push(`${name}: not run, because an earlier part failed`)
    continue
  }
  const start = performance.now()
  await PARTS[name]()
  times.push(`${name}: ${secondsSince(start)} s`)
}

const tests = count(reports)
const failed = [...steps.failed, ...tests.failed]
console.log(`\nThe slowest test files:\n${slowestFiles(reports, 10).join('\n')}\n`)
for (const name of failed) console.log('failed:', name)
if (narrowed !== undefined) console.log(describeLeftOut(narrowed.selection, parts, narrowed.paths))
console.log(`\n${times.join('\n')}`)
console.log(`\n${tests.passed + steps.passed.length} passed, ${failed.length} failed, ${tests.skipped} skipped`)
process.exitCode = failed.length > 0 ? 1 : 0

function findBrowser(): Promise<void> {
  return step('browser', node, ['scripts/check/browser.mjs', '--install'], { live: true })
}

async function checkStyle(): Promise<void> {
  const changed = selection?.changed.filter((path) => !isDoc(path) && existsSync(ROOT + path)) ?? []
  const paths = selection?.untraceable === undefined && changed.length <= MOST_PATHS ? changed : []
  const env = { LINT_WITHOUT_TYPES: '1' }
  await step('lint and layers', 'oxlint', [...LINT, '--no-error-on-unmatched-pattern', ...paths], { env })
  await step('format', 'biome', ['format', '--no-errors-on-unmatched', ...paths])
}

function lintWithTypes(): Promise<void> {
  return step('lint with types', 'oxlint', LINT)
}

function checkTypes(): Promise<void> {
  return (typing ??= step('types', 'tsc', ['-b']))
}

function findUnusedCode(): Promise<void> {
  return step('unused code', 'knip', ['--no-progress', '--no-gitignore', '--no-config-hints'])
}

function checkPackage(): Promise<void> {
  return step('the package, installed elsewhere', node, ['scripts/check/package-check.mjs'])
}

/** Builds once, for the first part that needs it. The package takes its declarations from the type checker. */
function buildAll(): Promise<unknown> {
  return (buildingAll ??= Promise.all([checkTypes(), buildPage()]).then(async () => {
    await step('all builds', 'tsx', ['scripts/build/main.ts', 'package'])
    await step('examples', 'tsx', ['scripts/package/examples.ts'])
  }))
}

function buildPage(): Promise<unknown> {
  return (buildingPage ??= step('build', 'tsx', ['scripts/build/main.ts', 'page']).then(checkBuiltPage))
}

async function checkBuiltPage(): Promise<void> {
  if (selection?.isOnlyWords && !parts.includes('package')) return
  await Promise.all([
    step('script budget', 'tsx', ['scripts/check/script-budget.ts']),
    step('browser support', 'tsx', ['scripts/check/browser-support/main.ts']),
  ])
}

/** Patterns for stress tests, and for the other labs' own page tests. Each lab keeps its journey in `every-lab.spec.ts`. */
function leftOutOfPage(): string[] {
  return [
    '@journey',
    '@timed',
    ...(IS_EXHAUSTIVE ? [] : ['@long']),
    ...otherLabs.flatMap((name) => [`labs.${name}\\.spec`, `@${name}\\b`]),
    ...(selection?.otherLabsCases === undefined ? [] : [selection.otherLabsCases]),
  ]
}

/** Options that leave out the other labs' own slow tests, except those of released versions and programs. */
function withoutOtherLabs(): string[] {
  const any = `{${otherLabs.filter((name) => name !== 'workbench').join()}}`
  const files = [`src/labs/${any}/**/!(earlier-versions)`, `src/tests/labs/free-play/claims/${any}`]
  return otherLabs.length === 0 ? [] : files.map((file) => `--exclude=${file}.long.test.ts`)
}

/** Playwright loads every file that it is not told to leave out, which takes longer than the journeys. */
function journeyFiles(): string[] {
  return readdirSync(`${ROOT}e2e`, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.spec.ts') && readFileSync(`${ROOT}e2e/${path}`, 'utf8').includes('@journey'))
    .map((path) => `e2e/${path.replaceAll('\\', '/')}`)
}

/** The page tests of the changed labs and files, and the journeys if the change can reach more than those. */
async function ownPageTests({ changed, changedLabs, ownSpecs, isShared }: Selection): Promise<void> {
  const hasJourneys = isShared || changed.some((path) => path.startsWith('e2e/support/'))
  const titles = [
    ...ownSpecs.map((spec) => spec.replace('e2e/', '').replaceAll('/', '.')),
    ...changedLabs.map((name) => `the ${name} lab opens`),
    ...(hasJourneys ? ['@journey'] : []),
  ]
  if (titles.length === 0) return
  const files = [...ownSpecs, EVERY_LAB_SPEC, ...(hasJourneys ? journeyFiles() : [])]
  // These tests may also use the library, the single file or the examples.
  const needsAll = ownSpecs.some((spec) => !/^e2e\/labs\/(?!programs|scenarios)/.test(spec))
  const args = [SPARE_WORKER, `--grep=${titles.join('|')}`, '--grep-invert=@long|@timed', ...files]
  await pageTests('journey', needsAll ? buildAll : buildPage, args)
}

/** Runs these files, or else all of the mode in `args`. */
async function unitTests(name: string, args: string[], files: readonly string[] | undefined): Promise<void> {
  if (files?.length === 0) return
  if (!selection?.isOnlyDocs) await buildPage()
  const report = `${ROOT}reports/${name}.json`
  reports.push(report)
  const options = ['--reporter=agent', '--reporter=json', `--outputFile.json=${report}`, ...shardArgs, ...args]
  const env: Record<string, string> = {}
  if (files !== undefined) {
    env['TEST_LIST'] = `${ROOT}reports/${name}-files.txt`
    writeFileSync(env['TEST_LIST'], files.join('\n'))
    options.push('--passWithNoTests', '--bail=1')
  }
  if (selection?.otherLabsCases !== undefined) options.push(`--testNamePattern=^(?!${selection.otherLabsCases})`)
  console.log(`Running the ${name} tests${files === undefined ? '' : ` in ${files.length} files`}…`)
  await step(`${name} tests`, 'vitest', ['run', ...options], { env })
}

async function pageTests(name: string, build: () => Promise<unknown>, args: string[], blank = '1'): Promise<void> {
  if (selection !== undefined) await findBrowser()
  await build()
  const report = `${ROOT}reports/${name}.json`
  reports.push(report)
  const isImpatient = selection !== undefined && name === 'journey'
  const env = { PLAYWRIGHT_JSON_OUTPUT_NAME: report, CI: '1', BLANK: blank, ...(isImpatient && { QUICK_FAIL: '1' }) }
  const options = ['--reporter=list,json', `--output=test-results/${name}`, ...shardArgs, ...args]
  if (selection !== undefined) options.push('--pass-with-no-tests', '--max-failures=1')
  await step(`${name} tests`, 'playwright', ['test', ...options], { live: true, env })
}

/** Prints a step's output only if it fails, unless it is `live`. */
async function step(name: string, command: string, args: string[], { env = {}, live = false } = {}): Promise<void> {
  const start = performance.now()
  const stdio = live ? 'inherit' : 'pipe'
  const child = x(command, args, { nodeOptions: { cwd: ROOT, stdio: [live ? stdio : 'ignore', stdio, stdio], env } })
  const running = must(child.process, `a process of ${command}`)
  const output: Buffer[] = []
  for (const stream of [running.stdout, running.stderr]) stream?.on('data', (chunk: Buffer) => output.push(chunk))
  const [status] = await once(running, 'close')
  const outcome = status === 0 ? 'passed' : 'failed'
  steps[outcome].push(name)
  if (status !== 0) process.stdout.write(Buffer.concat(output))
  console.log(`— ${name}: ${outcome} in ${secondsSince(start)} s`)
}

function secondsSince(start: number): number {
  return Math.round((performance.now() - start) / 1000)
}
