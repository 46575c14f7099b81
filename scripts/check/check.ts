// `npm test`: types, lint, the page's build, the script budget, quick unit tests, and the journeys through the page.
// `npm test -- --lab kafka`: only what concerns one lab.
// `npm run test:full`: the slower tests. `--all` runs both, on one build.
// `npm test -- --part long,page [--shard 1/3] [--built]`: some parts, or a share of their tests. `--built` builds nothing.
// A browser is installed if there is none. The last lines name the slowest files, give each part's time and count the tests.
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { x } from 'tinyexec'
import { count, slowestFiles } from './count.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const node = process.execPath
// The type checker and the linter's type rules are written in Go, and are faster if they collect garbage less often.
process.env.GOGC ??= '300'

const CHECK_LOCK = 'scripts/check/check-lock.mjs'
const MAIN_LABS = ['raft', 'gossip', 'ring']
const IS_EXHAUSTIVE = process.env.EXHAUSTIVE === '1'
const LINT = ['-c', 'oxlint.config.mjs', '--deny-warnings']
/** For two cores: a page test often waits for a frame or for playback. */
const SPARE_WORKER = '--workers=3'

/** In the order in which they run. With `EXHAUSTIVE=1` they hold every deterministic test once. */
const PARTS = {
  source: () => Promise.all([checkTypes(), buildPage().then(checkStyle), step('lock file', node, [CHECK_LOCK])]),
  unit: () => unitTests('unit', [...(parts.includes('long') ? ['--mode=unsampled'] : []), ...shardArgs]),
  journeys: () => pageTests('journey', ['--grep=@journey', ...journeyFiles()]),
  package: () => Promise.all([findUnusedCode().then(() => lintWithTypes()), buildAll().then(checkPackage)]),
  long: () => unitTests('long', ['--mode=long', ...withoutOtherLabs(), ...shardArgs]),
  page: () =>
    pageTests('page', [SPARE_WORKER, `--grep-invert=${['@journey', '@timed', ...leftToLongCheck()].join('|')}`]),
}
const QUICK = ['source', 'unit', 'journeys']
const UNSHARDED = ['source', 'package']

const { lab, part, shard, full, all, built } = parseArgs({
  options: {
    lab: { type: 'string' },
    part: { type: 'string' },
    shard: { type: 'string' },
    full: { type: 'boolean' },
    all: { type: 'boolean' },
    built: { type: 'boolean' },
  },
}).values
const labs = readdirSync(`${root}src/labs`).filter((name) => existsSync(`${root}src/labs/${name}/lab.ts`))
const otherLabs = labs.filter((name) => !MAIN_LABS.includes(name))
const names = Object.keys(PARTS)
const parts = part?.split(',') ?? names.filter((name) => all || QUICK.includes(name) !== Boolean(full))
const shardArgs = shard === undefined ? [] : [`--shard=${shard}`]
checkOptions()

rmSync(`${root}reports`, { recursive: true, force: true })
mkdirSync(`${root}reports`)

/** Each step counts as one test, so that a failure of types or lint shows in the last line. */
const steps = { passed: [], failed: [] }
const reports = []
const times = []
let typing
let buildingPage = built ? Promise.resolve() : undefined
let buildingAll = buildingPage

await step('browser', node, ['scripts/check/browser.mjs', '--install'], { live: true })
await step('lab exports', node, ['scripts/generate/lab-exports.mjs'])
for (const name of lab === undefined ? parts : [lab]) {
  const start = performance.now()
  await (lab === undefined ? PARTS[name]() : checkLab(lab))
  times.push(`${name}: ${secondsSince(start)} s`)
}

const tests = count(reports.map((file) => root + file))
const failed = [...steps.failed, ...tests.failed]
console.log(
  `\nThe slowest test files:\n${slowestFiles(
    reports.map((file) => root + file),
    10,
  ).join('\n')}\n`,
)
for (const name of failed) console.log('failed:', name)
console.log(`\n${times.join('\n')}`)
console.log(`\n${tests.passed + steps.passed.length} passed, ${failed.length} failed, ${tests.skipped} skipped`)
process.exitCode = failed.length > 0 ? 1 : 0

function checkOptions() {
  if (lab !== undefined && !labs.includes(lab)) refuse(`--lab: expected one of ${labs.join(', ')}, found “${lab}”`)
  if ([lab, part, full, all].filter((given) => given !== undefined).length > 1)
    refuse('expected only one of --lab, --part, --full and --all')
  if (lab !== undefined && built) refuse('--built: --lab always builds the page; leave one out')
  const unknown = parts.find((name) => !names.includes(name))
  if (unknown !== undefined) refuse(`--part: expected some of ${names.join(', ')}, found “${unknown}”`)
  if (shard === undefined) return
  const [, index, total] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? []
  if (!(index >= 1 && index <= total)) refuse(`--shard: expected a share such as 1/3, found “${shard}”`)
  if (parts.some((name) => UNSHARDED.includes(name)))
    refuse(`--shard: expected a --part other than ${UNSHARDED.join(' and ')}`)
}

function refuse(why) {
  console.error(why)
  process.exit(2)
}

async function checkLab(name) {
  const folder = `src/labs/${name}/`
  await Promise.all([checkTypes().then(() => lintWithTypes(folder)), checkFormat(folder), buildPage()])
  const hasOwnTests = existsSync(`${root}${folder}tests`)
  const ofFolder = ['--maxWorkers=1', '--passWithNoTests', folder]
  const ofLab = ['--maxWorkers=1', '-t', `\\b${name}\\b`, 'src/tests/labs/', 'src/tests/course/']
  await Promise.all([
    unitTests('common', ofLab).then(() => hasOwnTests && unitTests('own', ofFolder)),
    unitTests('sweeps', ['--mode=long', ...ofLab]).then(
      () => hasOwnTests && unitTests('own-long', ['--mode=long', ...ofFolder]),
    ),
  ])
  await pageTests('page', [`--grep=the ${name} lab opens|the opening stories of ${name} are`], { EXHAUSTIVE: '1' })
}

async function checkStyle() {
  await step('lint and layers', 'oxlint', LINT, { env: { LINT_WITHOUT_TYPES: '1' } })
  await checkFormat()
}

function lintWithTypes(...folders) {
  return step('lint with types', 'oxlint', [...LINT, ...folders])
}

function checkFormat(...folders) {
  return step('format', 'biome', ['format', ...folders])
}

function checkTypes() {
  return (typing ??= step('types', 'tsc', ['-b']))
}

function findUnusedCode() {
  return step('unused code', 'knip', ['--no-progress', '--no-gitignore', '--no-config-hints'])
}

function checkPackage() {
  return step('the package, installed elsewhere', node, ['scripts/check/package-check.mjs'])
}

/** Builds once, for the first part that needs it. The package takes its declarations from the type checker. */
function buildAll() {
  return (buildingAll ??= Promise.all([checkTypes(), buildPage()]).then(async () => {
    await step('all builds', 'tsx', ['scripts/build/main.ts', 'package'])
    await step('examples', 'tsx', ['scripts/package/examples.ts'])
  }))
}

function buildPage() {
  return (buildingPage ??= step('build', 'tsx', ['scripts/build/main.ts', 'page']).then(() =>
    Promise.all([
      step('script budget', 'tsx', ['scripts/check/script-budget.ts']),
      step('browser support', 'tsx', ['scripts/check/browser-support/main.ts']),
    ]),
  ))
}

/** Patterns for stress tests, and for the other labs' own page tests. Each lab keeps its journey in `every-lab.spec.ts`. */
function leftToLongCheck() {
  return IS_EXHAUSTIVE ? [] : ['@long', ...otherLabs.flatMap((name) => [`labs.${name}\\.spec`, `@${name}\\b`])]
}

/** Options that leave the other labs' own slow tests to the long check, except those of released versions and programs. */
function withoutOtherLabs() {
  const any = `{${otherLabs.filter((name) => name !== 'workbench').join()}}`
  const files = [`src/labs/${any}/**/!(earlier-versions)`, `src/tests/labs/free-play/claims/${any}`]
  return IS_EXHAUSTIVE ? [] : files.map((file) => `--exclude=${file}.long.test.ts`)
}

/** Playwright loads every file that it is not told to leave out, which takes longer than the journeys. */
function journeyFiles() {
  return readdirSync(`${root}e2e`, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.spec.ts') && readFileSync(`${root}e2e/${path}`, 'utf8').includes('@journey'))
    .map((path) => `e2e/${path.replaceAll('\\', '/')}`)
}

async function unitTests(name, args) {
  await buildPage()
  const report = `reports/${name}.json`
  reports.push(report)
  const reporters = ['--reporter=agent', '--reporter=json', `--outputFile.json=${report}`]
  console.log(`Running the ${name} tests…`)
  await step(`${name} tests`, 'vitest', ['run', ...reporters, ...args])
}

async function pageTests(name, args, moreEnv) {
  await (name === 'journey' || lab !== undefined ? buildPage() : buildAll())
  const report = `reports/${name}.json`
  reports.push(report)
  const env = { PLAYWRIGHT_JSON_OUTPUT_NAME: report, CI: '1', BLANK: name === 'journey' ? '0' : '1', ...moreEnv }
  const options = ['--reporter=list,json', `--output=test-results/${name}`, ...shardArgs, ...args]
  await step(`${name} tests`, 'playwright', ['test', ...options], { live: true, env })
}

/** Prints a step's output only if it fails, unless it is `live`. */
async function step(name, command, args, { env, live = false } = {}) {
  const start = performance.now()
  const stdio = live ? 'inherit' : ['ignore', 'pipe', 'pipe']
  const child = x(command, args, { nodeOptions: { cwd: root, stdio, env } }).process
  const output = []
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output.push(chunk))
  const [status] = await once(child, 'close')
  const outcome = status === 0 ? 'passed' : 'failed'
  steps[outcome].push(name)
  if (status !== 0) process.stdout.write(Buffer.concat(output))
  console.log(`— ${name}: ${outcome} in ${secondsSince(start)} s`)
}

function secondsSince(start) {
  return Math.round((performance.now() - start) / 1000)
}
