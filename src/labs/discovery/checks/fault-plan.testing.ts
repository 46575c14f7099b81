import type { FaultPlan, FaultRun } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import type { Discovery } from '../types.ts'
import { type Command, ms, type ProcessId, seconds, stateOfKind, type World } from '../../../kit/index.ts'
import { Recovery } from './recovery.testing.ts'
import { drawInOrder, drawnSetup } from '../../../kit/testing/setting-values.ts'

const FAULTS_END = seconds(30)

/** Faults of the registry, of machines and of instances. After healing, every catalogue and every watcher has the truth. */
export const plan: FaultPlan<Discovery> = {
  stream: 'faults',
  failedSeeds: [368],
  harsh: { mayWipe, failedSeeds: [202, 857802976, 857804889] },
  minCoverage: {
    'a second leader': { counter: 'elected', times: 2, share: 0.3 },
    'a failed request': { counter: 'failed', share: 0.7 },
    'a changed address list': { counter: 'list', share: 0.5 },
    'a woken watcher': { counter: 'woken', share: 0.15 },
    'a revoked lease': { counter: 'revoking', share: 0.1 },
    'a watcher at its rate limit': { counter: 'limited', share: 0.02 },
    'an installed snapshot': { counter: 'installed', share: 0.02 },
    'a changed key': { counter: 'keys', share: 0.7 },
    'a lost machine': { counter: 'machineLost', share: 0.03 },
  },
  script({ seed, random, config, isHarsh }) {
    const drawn = {
      ...drawInOrder(lab, random, [
        'lookup',
        'registration',
        'policy',
        'ejection',
        'check',
        'failuresBeforeCritical',
        'successBeforePassing',
        'watchEvery',
      ]),
      requestEvery: seconds(1),
      checkInterval: seconds(2),
      dnsTtl: seconds(5),
      fileEvery: seconds(10),
      leaseTtl: seconds(4),
      ...config,
    }
    const recovery = new Recovery()
    return {
      setup: drawnSetup(lab, {
        seed,
        config: drawn,
        servers: isHarsh ? random.pick([3, 5]) : 3,
        network: { loss: random.pick([0, 0.02]), duplication: 0.01 },
        workload: { rate: random.pick([0.5, 2]), readShare: 0.4 },
      }),
      schedule: { from: ms(500), until: FAULTS_END, gap: { min: ms(500), max: seconds(3) } },
      odds: { restart: 0.3, resume: 0.35, mend: 0.4, crash: 0.5, pause: 0.55 },
      extraFault: (run, _target, dice) => (isHarsh ? harshFault(run, recovery) : null) ?? extraFault(run, dice),
      observes: ['wiped', 'completed'],
      observe: (event, { simulation }) => recovery.observe(event, simulation),
      afterHealing: (run) => recovery.check(run) ?? (isHarsh ? recovery.checkMajority(run.simulation) : null),
    }
  },
}

function extraFault({ random, simulation }: FaultRun<Discovery>, dice: number): Command<Discovery> | null {
  if (dice > 0.92) return null
  const process = random.pick(simulation.ids(dice > 0.8 ? 'agent' : 'instance'))
  if (simulation.status(process) === 'down') return { type: 'restart', process }
  if (dice > 0.76) return { type: 'crash', process }
  return { type: 'act', process, action: { type: random.pick(['stop', 'replace', 'replace', 'drain'] as const) } }
}

/** Faults of callers, load balancers and hosts, snapshots, and a registry that loses every disk. Null for none. */
function harshFault({ random, simulation }: FaultRun<Discovery>, recovery: Recovery): Command<Discovery> | null {
  const dice = random.unit()
  if (dice < 0.03) {
    const servers = simulation.ids('server')
    for (const type of ['crash', 'wipe'] as const) for (const process of servers) simulation.apply({ type, process })
    // The new registry uses the same terms again, so it must not receive the old one's entries.
    for (const { id, from, to } of simulation.flights())
      if (servers.includes(from) && servers.includes(to)) simulation.apply({ type: 'message', id, do: 'drop' })
    recovery.isRebuilt = true
    return { type: 'restart', process: random.pick(servers) }
  }
  if (dice < 0.12) {
    const changes = [{ type: random.pick(['save', 'restore'] as const) }]
    return { type: 'invoke', client: 'c1', operation: { type: 'write', changes } }
  }
  if (dice > 0.4) return null
  const process = random.pick(['client', 'balancer', 'host'].flatMap((role) => simulation.ids(role)))
  if (simulation.status(process) === 'down') return { type: 'restart', process }
  return /^p\d/.test(process) ? { type: 'act', process, action: { type: 'publish' } } : { type: 'crash', process }
}

/**
 * Raft relies on every disk, so a server may lose its own only while all others have its log and know their leader.
 * The token is the only record of who has enrolled.
 */
function mayWipe(process: ProcessId, _wiped: ReadonlySet<ProcessId>, world: World<Discovery>): boolean {
  const servers = world.ids('server')
  if (!servers.includes(process)) return process !== 'token'
  const ends = servers.map((id) => {
    const disk = world.durable(id)
    if (disk?.kind !== 'server') return null
    return `${disk.term} ${disk.base.length + disk.log.length} ${disk.log.at(-1)?.term ?? disk.base.term}`
  })
  const follows = (id: ProcessId) => world.status(id) === 'up' && stateOfKind(world, id, 'server')?.leader != null
  return new Set(ends).size === 1 && servers.every((id) => id === process || follows(id))
}
