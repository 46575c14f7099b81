import { type Command, ms, type ProcessId, seconds, uniform, type World } from '../../../kit/index.ts'
import type { FaultPlan, FaultRun } from '../../../kit/testing/fault-runs.ts'
import { lab } from '../lab.ts'
import { quorumOf, votersOf } from '../protocol/config.ts'
import { walk } from '../protocol/data/tree.ts'
import { lastZxid } from '../protocol/server/state.ts'
import { isWriting } from '../protocol/server/storage.ts'
import type { Zoo } from '../types.ts'
import { clientState, holdersOf, leaderOf, serverState, treesAgree } from '../view-model/states.ts'
import { drawnSetup } from '../../../kit/testing/setting-values.ts'

/** Faults of servers and clients, with short ticks. After healing, all trees agree and the recipes work. */
export const plan: FaultPlan<Zoo> = {
  stream: 'faults',
  minCoverage: {
    'a second leader': { counter: 'leading', times: 2, share: 0.5 },
    'twenty commits': { counter: 'committed', times: 20, share: 0.6 },
    'an expired session': { counter: 'sessionExpired', share: 0.3 },
    'a watch event': { counter: 'notified', share: 0.7 },
    'a lock that changes hands': { counter: 'acquired', times: 2, share: 0.6 },
    'a DIFF': { counter: 'DIFF', share: 0.9 },
    'a SNAP': { counter: 'SNAP', share: 0.2 },
    'a TRUNC': { counter: 'truncated', share: 0.01 },
  },
  harsh: { mayWipe },
  script: ({ seed, random, config, isHarsh }) => ({
    setup: drawnSetup(lab, {
      seed,
      config: { tickTime: ms(200), ...config },
      servers: random.pick([3, 3, 4, 5]),
      latency: uniform(ms(1), ms(random.pick([10, 50]))),
      sync: uniform(ms(1), ms(30)),
      workload: { rate: 8 },
    }),
    schedule: { from: ms(500), until: seconds(9), gap: { min: ms(50), max: ms(700) } },
    odds: { restart: 0.4, resume: 0.5, mend: 0.55, crash: 0.62, pause: 0.66 },
    extraFault,
    observe: (event, { count }) => event.type === 'noted' && event.note.type === 'following' && count(event.note.by),
    afterHealing: (run) => recovery(run) ?? (isHarsh ? restartByHand(run) : null),
  }),
}

function extraFault({ random, simulation }: FaultRun<Zoo>, target: string, dice: number): Command<Zoo> | null {
  const process = random.pick(simulation.ids('client'))
  const status = simulation.status(process)
  if (dice > 0.9) return null
  if (dice > 0.83) return { type: 'crash', process: target, keepsWrites: true }
  if (status !== 'up') return { type: status === 'down' ? 'restart' : 'resume', process }
  return dice > 0.76
    ? { type: 'act', process, action: { type: 'moveTo', server: target } }
    : { type: random.pick(['crash', 'pause'] as const), process }
}

/** A wiped voter votes with an empty history. That is safe if every quorum keeps a server with all that it had. */
function mayWipe(process: ProcessId, _wiped: unknown, world: World<Zoo>): boolean {
  const voters = votersOf(world.ids('server'), world.config)
  if (!voters.includes(process)) return world.ids('server').includes(process)
  const lost = serverState(world, process)
  if (lost === null || isWriting(lost)) return false
  const keepers = voters.filter((id) => {
    const other = id === process ? null : serverState(world, id)
    if (other === null || isWriting(other) || other.currentEpoch !== lost.currentEpoch) return false
    return other.acceptedEpoch >= lost.acceptedEpoch && lastZxid(other) >= lastZxid(lost)
  })
  return keepers.length > voters.length - quorumOf(voters.length, world.config)
}

function recovery({ simulation }: FaultRun<Zoo>): string | null {
  for (let at = seconds(10); at < seconds(60); at += ms(130)) {
    simulation.advanceTo(at)
    if (problemOf(simulation) === null) return null
  }
  return problemOf(simulation)
}

function problemOf(world: World<Zoo>): string | null {
  if (!treesAgree(world)) return 'a server does not serve after healing, or the trees differ'
  const clients = world.ids('client').map((id) => clientState(world, id))
  if (clients.some((self) => self?.phase !== 'connected' || self.jobs.length > 0))
    return 'a client is stuck after healing'
  const { topic, recipe } = world.config
  if (topic !== 'locks' || recipe === 'none') return null
  if (recipe !== 'register')
    return holdersOf(world).length === 1 ? null : 'not exactly one client holds the lock after healing'
  const leader = serverState(world, leaderOf(world) ?? '')
  const entries = leader === null ? [] : [...walk(leader.db.root)].filter(({ node }) => node.mode === 'ephemeral')
  return entries.length === clients.length ? null : 'not every client is registered once after healing'
}

/** Stops all servers, and starts a quorum one by one. The last one must not wait for the others' next resend. */
function restartByHand({ simulation, random }: FaultRun<Zoo>): string | null {
  const stopped = [...votersOf(simulation.ids('server'), simulation.config)]
  for (const { id } of simulation.processes) simulation.apply({ type: 'crash', process: id, keepsWrites: true })
  for (let missing = quorumOf(stopped.length, simulation.config); missing > 0; missing--) {
    simulation.advanceTo(simulation.now + seconds(30))
    for (const process of stopped.splice(random.int(stopped.length), 1)) simulation.apply({ type: 'restart', process })
  }
  simulation.advanceTo(simulation.now + seconds(2))
  return leaderOf(simulation) === null ? 'there is no leader 2 s after a quorum has started' : null
}
