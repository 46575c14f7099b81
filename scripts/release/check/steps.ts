// All that a release needs besides the random runs. These steps are never cut short.
import { existsSync, readdirSync } from 'node:fs'
import { ROOT } from '../../build/outputs.ts'
import { FIREFOX } from '../../check/browser.mjs'
import type { Selection } from '../../check/changes/select.ts'
import { affectsRuns, type Step } from './progress.ts'

const HUNT_MISTAKES = 'scripts/check/hunt-mistakes.ts'
const HUNT_CHALLENGES = 'scripts/check/impossible-challenges.ts'
const SOLUTIONS = 'scripts/check/exercises.ts'
const SANDBOX = 'scripts/check/firefox-sandbox.ts'

const FEW_LABS = 3
/** These suites of `test:real` use the built page, or load labs by name. The import graph sees neither. */
const USES_PAGE = ['browsers', 'decks', 'video']
const LOADS_LABS = ['maelstrom', 'protobuf']
/** The suite of etcd compares times of a few milliseconds. The other suites mostly wait, or use one core. */
const NEEDS_IDLE_MACHINE = ['etcd']

const affectsBuild = ({ isShared, changedLabs }: Selection): boolean => isShared || changedLabs.length > 0
const affectsNode = (fix: Selection): boolean =>
  fix.engines.length > 0 || [...fix.affected].some((path) => /^src\/(?!app\/|ui\/).*\.test\.ts$/.test(path))

const shards = (total: number): string[] => Array.from({ length: total }, (_, i) => `${i + 1}/${total}`)

/**
 * A part of `npm test -- --all`. After a fix it runs what the fix can affect, unless that is most of the part. The shards
 * then all have one command, because a share of the affected tests would not be the share that they ran before.
 */
function part(parts: string, isAffected: Step['isAffected'], shard?: string): Step {
  const check = ['tsx', 'scripts/check/check.ts', '--every-lab', `--part=${parts}`] as const
  const isWide = (fix: Selection): boolean => (parts === 'page' ? fix.isShared : fix.engines.length > FEW_LABS)
  return {
    name: `tests ${parts} ${shard ?? ''}`.trim(),
    command(earlier) {
      if (earlier !== undefined && !isWide(earlier.fix)) return [...check, '--changed', earlier.tree]
      return shard === undefined ? check : [...check, `--shard=${shard}`]
    },
    isAffected,
  }
}

const script = (name: string, args: string[], isAffected: Step['isAffected']): Step => ({
  name,
  command: () => ['npm', 'run', '-s', ...args],
  isAffected,
})

const hunt = (name: string, program: string, lab: string): Step => ({
  name: `${name} ${lab}`,
  command: () => ['tsx', program, lab],
  isAffected: (fix) => affectsRuns(fix, lab, program),
  sharesMachine: true,
})

function realSuite(suite: string): Step {
  const isAffected = (fix: Selection): boolean =>
    fix.affected.has('real/run.ts') ||
    fix.affected.has(`real/${suite}/suite.ts`) ||
    fix.changed.some((path) => path.startsWith(`real/${suite}/`)) ||
    (USES_PAGE.includes(suite) && affectsBuild(fix)) ||
    (LOADS_LABS.includes(suite) && (fix.engines.length > 0 || fix.affected.has('src/cli/main.ts')))
  const step = script(`real ${suite}`, ['test:real', '--', suite], isAffected)
  return { ...step, sharesMachine: !NEEDS_IDLE_MACHINE.includes(suite) }
}

const foldersWith = (parent: string, file: string): string[] =>
  readdirSync(ROOT + parent).filter((name) => existsSync(`${ROOT}${parent}/${name}/${file}`))

/** In the order in which they run. The tests come in shards, so that an interruption loses minutes only. */
export function releaseSteps(firstSeed: number): Step[] {
  const labs = foldersWith('src/labs', 'lab.ts').filter((lab) => lab !== 'workbench')
  return [
    part('source,unit,journeys', () => true),
    part('package', (fix) => !fix.isOnlyDocs),
    ...shards(2).map((shard) => part('long', (fix) => fix.slowTests.length > 0, shard)),
    ...shards(4).map((shard) => part('page', (fix) => fix.specs.length > 0, shard)),
    {
      ...script('properties', ['test:unit', '--', '--mode=properties'], affectsNode),
      env: { PROPERTY_SEED: String(firstSeed) },
    },
    // A wrong program's race shows only by chance, so each gets a second try.
    script('timed', ['test:unit', '--', '--mode=timed', '--retry=1'], affectsNode),
    script('figures', ['figures', '--', '--short'], affectsNode),
    script('firefox', ['test:firefox'], (fix) => affectsBuild(fix) || (!fix.isOnlyDocs && fix.specs.length > 0)),
    {
      name: 'firefox sandbox',
      isAffected: (fix) => fix.isShared || affectsRuns(fix, 'workbench', SANDBOX),
      command: () => [process.execPath, '--experimental-websocket', '--import', 'tsx', SANDBOX, FIREFOX],
    },
    ...foldersWith('real', 'suite.ts').map(realSuite),
    ...labs.map((lab) => hunt('mistakes', HUNT_MISTAKES, lab)),
    ...foldersWith('src/labs', 'challenges').map((lab) => hunt('challenges', HUNT_CHALLENGES, lab)),
    hunt('solutions', SOLUTIONS, 'workbench'),
  ]
}
