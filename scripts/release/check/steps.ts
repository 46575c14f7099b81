// All that a release needs besides the random runs. These steps are never cut short.
import { existsSync, readdirSync } from 'node:fs'
import { ROOT } from '../../build/outputs.ts'
import { FIREFOX } from '../../check/browser.mjs'
import { builtPage, engineOf, engines, everything, type Reads, realSuites, unitTests } from './inputs.ts'
import type { Step } from './progress.ts'

/** The comparisons of two labs get random runs as if they were one more lab. */
export const COMPARISONS = 'comparisons'

/** The suite of etcd compares times of a few milliseconds. The other suites mostly wait, or use one core. */
const NEEDS_IDLE_MACHINE = ['etcd']

const shards = (total: number): string[] => Array.from({ length: total }, (_, i) => `${i + 1}/${total}`)

/** A part of `npm test -- --release`. */
const part = (parts: string, reads: Reads, shard?: string): Step => ({
  name: `tests ${parts} ${shard ?? ''}`.trim(),
  command: ['tsx', 'scripts/check/check.ts', '--release', `--part=${parts}`, ...(shard ? [`--shard=${shard}`] : [])],
  reads,
})

const script = (name: string, args: string[], reads: Reads): Step => ({
  name,
  command: ['npm', 'run', '-s', ...args],
  reads,
})

const hunt = (name: string, program: string, lab: string): Step => ({
  name: `${name} ${lab}`,
  command: ['tsx', `scripts/check/${program}`, lab],
  reads: engineOf(lab),
  sharesMachine: true,
})

const realSuite = (suite: string): Step => ({
  ...script(`real ${suite}`, ['test:real', '--', suite], realSuites),
  sharesMachine: !NEEDS_IDLE_MACHINE.includes(suite),
})

export const foldersWith = (parent: string, file: string): string[] =>
  readdirSync(ROOT + parent).filter((name) => existsSync(`${ROOT}${parent}/${name}/${file}`))

/** In the order in which they run. The tests come in shards, so that an interruption loses minutes only. */
export function releaseSteps(firstSeed: number): Step[] {
  const labs = foldersWith('src/labs', 'lab.ts').filter((lab) => lab !== 'workbench')
  return [
    part('source,unit,journeys', everything),
    part('package', everything),
    ...shards(2).map((shard) => part('long', unitTests, shard)),
    ...shards(4).map((shard) => part('page', builtPage, shard)),
    {
      ...script('properties', ['test:unit', '--', '--mode=properties'], unitTests),
      env: { PROPERTY_SEED: String(firstSeed) },
    },
    // A wrong program's race shows only by chance, so each gets a second try.
    script('timed', ['test:unit', '--', '--mode=timed', '--retry=1'], unitTests),
    script('figures', ['figures', '--', '--short'], engines),
    script('firefox', ['test:firefox'], builtPage),
    {
      name: 'firefox sandbox',
      command: [process.execPath, '--import', 'tsx', 'scripts/check/firefox-sandbox.ts', FIREFOX],
      reads: builtPage,
    },
    ...foldersWith('real', 'suite.ts').map(realSuite),
    ...labs.map((lab) => hunt('mistakes', 'hunt-mistakes.ts', lab)),
    ...foldersWith('src/labs', 'challenges').map((lab) => hunt('challenges', 'impossible-challenges.ts', lab)),
    hunt('solutions', 'exercises.ts', 'workbench'),
  ]
}
