import { ms, SECOND, seconds } from '../../../base/units.ts'
import type { Simulation } from '../../../kernel/simulation.ts'
import type { Experiment, Figure } from '../../../lab/definition/figures.ts'
import { lab } from '../lab.ts'
import type { DiscoveryConfig } from '../protocol/config.ts'
import { measure, quickRun } from '../studies/compare.ts'
import type { Discovery } from '../types.ts'
import { catalogOf, listOf, stateOf } from '../view-model/states.ts'

type Run = Simulation<Discovery>
const QUIET = { requestEvery: seconds(60), callers: 1 }

const mean = (title: string, published: number, source: string, more: Partial<Figure> = {}): Figure => ({
  title,
  published,
  source,
  column: 0,
  statistic: { type: 'mean' },
  unit: 's',
  digits: 1,
  judged: 'equal',
  ...more,
})

/** The seconds from now until the condition holds, to the nearest 50 ms. */
function timeUntil(run: Run, holds: () => boolean): number {
  const from = run.now
  while (!holds() && run.now < from + seconds(600)) run.advanceTo(run.now + ms(50))
  return (run.now - from) / SECOND - 0.025
}

function afterDeath(seed: number, config: Partial<DiscoveryConfig>, spread: number): Run {
  const run = quickRun(lab, seed, config)
  run.advanceTo(seconds(5) + ((seed * 7_919_003) % seconds(spread)))
  run.apply({ type: 'act', process: 'f1', action: { type: 'stop' } })
  return run
}

const untilUnlisted = (run: Run): number => timeUntil(run, () => catalogOf(run)?.rows[0]?.id !== 'f1')

const experiment = (
  id: string,
  title: string,
  setup: string,
  short: number,
  trial: (seed: number) => number[],
  figures: Figure[],
): Experiment => ({
  id,
  title,
  setup,
  trials: { short, long: short * 5 },
  prepare: () => trial,
  figures,
})

export const experiments: readonly Experiment[] = [
  experiment(
    'lease',
    'A dead instance’s lease',
    'A lease of 10 s, renewed at a third of it; the leader looks every 0.5 s.',
    60,
    (seed) => [untilUnlisted(afterDeath(seed, { ...QUIET, registration: 'lease' }, 10))],
    [mean('Until it is revoked', 8.58, 'TTL − TTL/6 + 0.25 s, from etcd’s lessor.go')],
  ),
  experiment(
    'dns',
    'A stale DNS answer',
    'One caller, a check every 10 s, and a TTL of 30 s.',
    60,
    (seed) => [measure(lab, seed, { lookup: 'dns', callers: 1 }, seconds(120), false).forgotten ?? Number.NaN],
    [mean('A dead instance is still used for', 20, '(interval + TTL)/2')],
  ),
  experiment(
    'ejection',
    'Ejecting a dead address',
    'One caller with four hard-coded addresses, five requests a second, chosen in turn.',
    60,
    (seed) => {
      const run = afterDeath(seed, { lookup: 'hardcoded', instances: 4, callers: 1, ejection: true }, 4)
      return [timeUntil(run, () => (listOf(run, 'c1')?.list[0]?.timesEjected ?? 0) > 0)]
    },
    [mean('Until it is ejected', 3.6, '(5n − n/2) requests, with Envoy’s consecutive_5xx of 5')],
  ),
  experiment(
    'sync',
    'Anti-entropy',
    'The wait from a random moment until an agent’s next full sync.',
    30,
    (seed) => {
      const run = quickRun(lab, seed, { ...QUIET, instances: 1 })
      run.advanceTo(seconds(200 + ((seed * 37) % 90)))
      const seq = stateOf(run, 'm1', 'agent')?.seq
      return [timeUntil(run, () => stateOf(run, 'm1', 'agent')?.seq !== seq)]
    },
    [mean('Wait for the next full sync', 46.7, 'E[X²]/2E[X] for X from 60 to 120 s, from Consul’s ae.go')],
  ),
  experiment(
    'reap',
    'Deregistering what stays critical',
    'deregisterAfter is 60 s, and the agent looks every 30 s.',
    30,
    (seed) => {
      const run = afterDeath(seed, { ...QUIET, instances: 1, deregisterAfter: seconds(60) }, 30)
      timeUntil(run, () => stateOf(run, 'm1', 'agent')?.entry?.status === 'critical')
      return [untilUnlisted(run)]
    },
    [mean('From critical to removed', 75, 'Consul’s agent.go')],
  ),
]
