import { readdirSync, readFileSync } from 'node:fs'

const LONG = '{src,scripts,real}/**/*.long.test.ts'
const TIMED = 'src/**/*.timed.test.ts'
const SAMPLES = '/sample.testing.ts'

/** The slow tests that CI leaves to the release check. Page tests have the tag `@release` instead. */
export const RELEASE_ONLY = [
  // The other labs' own tests. Those of their released versions stay.
  'src/labs/!(raft|gossip|ring|workbench)/**/!(earlier-versions)',
  // Statistics over many runs.
  'src/labs/{gossip/tests/surveys,ring/tests/compare/charts}',
  'src/{cli/survey/theory,cli/grade/seeds,tests/labs/figures,tests/labs/sites/table}',
  // Searches of every order, and checkers against brute force.
  'src/{search/tests/{stages,soundness},app/inspect/search/beat/lesson-numbers,check/textbook/judge,check/consistency/sessions}',
  // Laws over random runs.
  'src/tests/labs/{rulebooks,settings,wire,disks-and-duplicates,why/laws,why/diagrams,what-if/what-if,what-if/twin-laws}',
  'src/tests/labs/free-play/{moves,situations,pace,exported-tests,claims/!(raft)}',
  'src/labs/{gossip/tests/phases,ring/tests/view/phases,raft/tests/page/{phases,situation},raft/tests/etcd/replacement}',
  'src/{tests/practice/engines,app/learn/be-the-server/roles,app/teach/present/qr/hall-link}',
].map((files) => `${files}.long.test.ts`)

/**
 * The unit tests of `vitest run --mode MODE`.
 * - `long`: slow tests, and all the cases of those that the quick check samples.
 * - `unsampled`: the quick check without the files that `long` runs in full.
 * - `timed`: tests that depend on the wall clock or on the machine's speed.
 * - `properties`: property tests, to run them with another `PROPERTY_SEED`.
 */
export function testFiles(mode: string): { include: string[]; exclude: string[] } {
  if (mode === 'long') return { include: [LONG, ...containing(SAMPLES)], exclude: [] }
  if (mode === 'timed') return { include: [TIMED, ...containing("MODE === 'timed'")], exclude: [] }
  if (mode === 'properties') return { include: containing("'fast-check'"), exclude: [LONG, TIMED] }
  const inLong = mode === 'unsampled' ? containing(SAMPLES) : []
  return { include: ['{src,scripts,real}/**/*.test.ts'], exclude: ['**/node_modules/**', LONG, TIMED, ...inLong] }
}

const containing = (text: string): string[] =>
  readdirSync('src', { recursive: true, encoding: 'utf8' })
    .map((path) => `src/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.test.ts') && readFileSync(path, 'utf8').includes(text))
