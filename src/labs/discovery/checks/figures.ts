import {
  type FigureCheck,
  ln,
  ms,
  Random,
  SECOND,
  seconds,
  type Simulation,
  stateOfKind,
  stream,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { DiscoveryConfig } from '../protocol/config.ts'
import { consulSyncInterval } from '../protocol/consul/sync-interval.ts'
import { measure, quickRun } from '../studies/compare.ts'
import type { Discovery } from '../types.ts'
import { catalogOf, listOf } from '../view-model/states.ts'

type Run = Simulation<Discovery>
const QUIET = { requestEvery: seconds(60), callers: 1 }

/** The seconds from now until the condition holds, to the nearest 50 ms. */
function timeUntil(run: Run, holds: () => boolean): number {
  const from = run.now
  while (!holds() && run.now < from + seconds(600)) run.advanceTo(run.now + ms(50))
  return (run.now - from) / SECOND - 0.025
}

function afterDeath(seed: number, config: Partial<DiscoveryConfig>, spread: number, from = 5): Run {
  const run = quickRun(lab, seed, config)
  run.advanceTo(seconds(from) + ((seed * 7_919_003) % seconds(spread)))
  run.apply({ type: 'act', process: 'f1', action: { type: 'stop' } })
  return run
}

const untilUnlisted = (run: Run): number => timeUntil(run, () => catalogOf(run)?.rows[0]?.id !== 'f1')

/** Its figures are in seconds, unless they say otherwise. */
const timed = (short: number, check: Omit<FigureCheck, 'trials'>): FigureCheck => ({
  unit: 's',
  digits: 1,
  trials: { short, long: short * 5 },
  ...check,
})

/** A grey instance passes its checks, so only ejection can take it out. */
function untilEjected(seed: number, id: string, config: Partial<DiscoveryConfig>): number {
  const run = quickRun(lab, seed, { ...config, instances: 4, ejection: true, policy: 'random' })
  run.advanceTo(seconds(1))
  run.apply({ type: 'act', process: 'f1', action: { type: 'behave', as: 'grey' } })
  return timeUntil(run, () => (listOf(run, id)?.list[0]?.timesEjected ?? 0) > 0)
}

function untilEvicted(seed: number): number[] {
  const run = quickRun(lab, seed, { ...QUIET, registration: 'eureka', instances: 10 })
  const end = () => stateOfKind(run, 'r1', 'server')?.leaseEnds['10.0.0.11']
  run.advanceTo(seconds(40 + 30 * (seed % 2)))
  const before = end()
  timeUntil(run, () => end() !== before)
  run.apply({ type: 'act', process: 'f1', action: { type: 'stop' } })
  return [untilUnlisted(run)]
}

/** Lookups a second, over 50 whole cycles of the cache. */
function lookupRate(seed: number): number[] {
  const run = quickRun(lab, seed, { callers: 1, requestEvery: seconds(3600), lookup: 'dns', dnsTtl: seconds(2) })
  const random = new Random(stream(seed, 'requests'))
  const askUntil = (lookups: number) => {
    while ((listOf(run, 'c1')?.lookups ?? lookups) < lookups) {
      run.advanceTo(run.now + Math.ceil((-ln(1 - random.unit()) * SECOND) / 2))
      run.apply({ type: 'invoke', client: 'c1', operation: { type: 'ask' } })
    }
    return run.now
  }
  const from = askUntil(2)
  return [(50 * SECOND) / (askUntil(52) - from)]
}

/** Enough that few trials look at the same agent. */
const SHARED_RUNS = 12

/** Each trial is one agent of a shared run, looked at in a moment of its own. */
function antiEntropy(machines: number, published: number): FigureCheck {
  const { max } = consulSyncInterval(machines)
  const waitsIn = (seed: number): number[] => {
    const run = quickRun(lab, seed, { ...QUIET, instances: machines, checkInterval: seconds(300) })
    return run.ids('agent').map((id, i) => {
      run.advanceTo(Math.round(seconds(max) * (1 + i / machines)))
      return ((stateOfKind(run, id, 'agent')?.fullSyncAt ?? Number.NaN) - run.now) / SECOND
    })
  }
  return {
    id: `sync-${machines}`,
    title: `Anti-entropy with ${machines} machines`,
    setup: 'The wait from a random moment until an agent’s next full sync.',
    trials: { short: machines, long: 3 * machines },
    prepare() {
      const runs: number[][] = []
      return (seed) => {
        const number = seed % SHARED_RUNS
        return [(runs[number] ??= waitsIn(number + 1))[Math.floor(seed / SHARED_RUNS) % machines] ?? Number.NaN]
      }
    },
    source: `E[X²]/2E[X] for X from 60 to ${max} s, from Consul’s ae.go`,
    figures: [{ title: 'Wait for the next full sync', published, unit: 's', digits: 1 }],
  }
}

export const figureChecks: readonly FigureCheck[] = [
  timed(60, {
    id: 'lease',
    title: 'A dead instance’s lease',
    setup: 'A lease of 10 s, renewed at a third of it; the leader looks every 0.5 s.',
    prepare: () => (seed) => [untilUnlisted(afterDeath(seed, { ...QUIET, registration: 'lease' }, 10))],
    source: 'TTL − TTL/6 + 0.25 s, from etcd’s lessor.go',
    figures: [{ title: 'Until it is revoked', published: 8.58 }],
  }),
  timed(60, {
    id: 'dns',
    title: 'A stale DNS answer',
    setup: 'One caller, a check every 10 s, and a TTL of 30 s.',
    prepare: () => (seed) => [
      measure(lab, seed, { lookup: 'dns', callers: 1 }, seconds(120), false).forgotten ?? Number.NaN,
    ],
    figures: [{ title: 'A dead instance is still used for', published: 20, source: '(interval + TTL)/2' }],
  }),
  timed(40, {
    id: 'long-lease',
    title: 'A dead instance’s long lease',
    setup: 'A lease of 60 s, renewed at a third of it.',
    prepare: () => (seed) => [
      untilUnlisted(afterDeath(seed, { ...QUIET, instances: 1, registration: 'lease', leaseTtl: seconds(60) }, 20, 25)),
    ],
    source: 'TTL − TTL/6 + 0.25 s, from etcd’s lessor.go',
    figures: [{ title: 'Until it is revoked', published: 50.25 }],
  }),
  timed(12, {
    id: 'eureka',
    title: 'Eureka’s lease of 90 s',
    setup: 'One of ten instances dies just after a renewal. Eviction runs every 60 s.',
    prepare: () => untilEvicted,
    figures: [{ title: 'Until it is evicted', published: 210, source: '180 to 240 s, from Eureka’s Lease.java' }],
  }),
  timed(20, {
    id: 'cache',
    title: 'Lookups with a cache',
    setup: 'One caller whose requests come at random, two a second on average, with a DNS TTL of 2 s.',
    prepare: () => lookupRate,
    source: 'λ/(1 + λT), Jung, Berger and Balakrishnan (2003)',
    unit: 'a second',
    digits: 3,
    figures: [{ title: 'Lookups', published: 0.4 }],
  }),
  timed(60, {
    id: 'ejection',
    title: 'Ejecting a dead address',
    setup: 'Four addresses chosen at random, and five requests a second from each caller.',
    prepare: () => (seed) => [
      untilEjected(seed, 'c1', { lookup: 'hardcoded', callers: 1 }),
      untilEjected(seed, 'lb1', { lookup: 'balancer', callers: 3 }),
    ],
    figures: [
      {
        title: 'By a caller',
        published: 3.9,
        source: '5n requests less half a gap, with Envoy’s consecutive_5xx of 5',
      },
      {
        title: 'By a load balancer with three callers',
        published: 1.3,
        source: 'the same, at three times the rate',
        digits: 2,
      },
    ],
  }),
  antiEntropy(128, 46.7),
  antiEntropy(129, 65),
  antiEntropy(257, 84),
  timed(30, {
    id: 'reap',
    title: 'Deregistering what stays critical',
    setup: 'deregisterAfter is 60 s, and the agent looks every 30 s.',
    prepare: () => (seed) => {
      const run = afterDeath(seed, { ...QUIET, instances: 1, deregisterAfter: seconds(60) }, 30)
      timeUntil(run, () => stateOfKind(run, 'm1', 'agent')?.entry?.status === 'critical')
      return [untilUnlisted(run)]
    },
    figures: [{ title: 'From critical to removed', published: 75, source: 'Consul’s agent.go' }],
  }),
]
