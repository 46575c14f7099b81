import { type Micros, type ProcessId, SECOND, type Setup, type World } from '../../../kit/index.ts'
import type { FaultRun } from '../../../kit/testing/fault-runs.ts'
import { agree } from '../scripting/predicates.ts'
import type { Gossip } from '../types.ts'
import { beliefOf, isLive } from '../view-model/beliefs.ts'
import { newestRumour, rumoursOf } from '../view-model/spread.ts'
import { newcomer } from './moves.testing.ts'

/** A leave ends within its timeout and one gossip interval. */
const LONGEST_LEAVE = 7 * SECOND
/** A probe started during the faults can still fail afterwards, within the timeout at the worst health score. */
const AFTERMATH = 16 * SECOND
/** Longer than the longest suspicion. */
const PATIENCE = 600 * SECOND

/**
 * Repairs the network and every running server. In half of the runs, crashed servers never return. Settings keep their
 * values, except that push/pull and repeated joins are switched on: memberlist promises nothing without them.
 */
export function repair({ simulation, random, count }: FaultRun<Gossip>, { config }: Setup<Gossip>): void {
  const stays = random.chance(0.5)
  const ids = simulation.ids('server')
  simulation.apply({ type: 'mend', links: simulation.cuts() })
  simulation.apply({ type: 'network', settings: { loss: 0 } })
  const { pushPullInterval, joinRetry, failTime, cleanupTime } = simulation.config
  simulation.apply({
    type: 'configure',
    config: {
      pushPullInterval: pushPullInterval || config.pushPullInterval,
      joinRetry: joinRetry || config.joinRetry,
      // Each server that lacks a crashed one's row takes it as fresh, and gossips it for a whole failure time.
      // Unless the cleanup outlasts a chain through all servers, that row can go round for ever.
      cleanupTime: Math.max(cleanupTime, ids.length * failTime),
    },
  })
  for (const process of ids) {
    const status = simulation.status(process)
    if (status === 'down' && stays) count('stays down')
    else if (status !== 'up') simulation.apply({ type: status === 'down' ? 'restart' : 'resume', process })
  }
}

/** What memberlist and Serf promise once the faults are over, in the order in which it must come true. */
export function recoveryProblem(run: FaultRun<Gossip>): string | null {
  const { simulation, random } = run
  const inPhase = (phase: string) => simulation.ids('server').filter((id) => simulation.state(id)?.phase === phase)
  if (!comesTrue(run, () => inPhase('leaving').length === 0, LONGEST_LEAVE)) return 'a leave does not end'
  // Without a seed, nobody can join.
  if (simulation.status('g1') === 'down') simulation.apply({ type: 'restart', process: 'g1' })
  const added = random.chance(0.3) ? newcomer(simulation) : null
  if (added !== null) simulation.apply(added)
  // The first seed may have no other seed to ask.
  if (!comesTrue(run, () => inPhase('joining').every((id) => id === 'g1'), 40 * SECOND)) return 'a join does not end'
  if (!reachesAgreement(run)) return 'the running servers do not agree on the members'
  const live = liveIn(simulation)
  const isHealthy = (id: ProcessId) => simulation.state(id)?.score === 0
  if (live.length > 1 && !comesTrue(run, () => live.every(isHealthy))) return 'a server keeps probing slowly'
  return writeProblem(run)
}

/** Gossip alone may miss a server. Only anti-entropy promises that all end with the same news. */
function writeProblem(run: FaultRun<Gossip>): string | null {
  const { simulation, random, count } = run
  const live = liveIn(simulation)
  const process = random.pick(live)
  simulation.apply({ type: 'act', process, action: { type: 'write', value: 'last' } })
  if (!simulation.state(process)?.newestWrite?.startsWith('last@'))
    return 'a write does not replace what its server knew'
  if (newestRumour(simulation) !== rumoursOf(simulation)[0]?.id)
    return 'the story and the page differ on the newest news'
  if (!simulation.config.pushPullRumours || simulation.config.detector !== 'swim') return null
  count('write after repair')
  return comesTrue(run, () => rumoursOf(simulation).every(({ at, of }) => at.length === of))
    ? null
    : 'anti-entropy does not bring all news to all servers'
}

/**
 * Whether all live servers come to agree in time, and still agree five seconds later. A gossiped counter takes a random
 * path and may be late even on a perfect network (van Renesse et al., §3), so there a false alarm starts the wait again.
 */
function reachesAgreement(run: FaultRun<Gossip>): boolean {
  const { simulation, count } = run
  const until = simulation.now + PATIENCE
  let isHelped = simulation.config.reconnectInterval === 0
  if (isHelped) rejoinAll(run)
  simulation.advanceTo(simulation.now + AFTERMATH)
  const agrees = () => {
    if (simulation.config.detector === 'swim' && hasStrangers(simulation)) {
      isHelped = true
      rejoinAll(run)
    }
    return agree(simulation)
  }
  while (comesTrue(run, agrees, until - simulation.now)) {
    simulation.advanceTo(simulation.now + 5 * SECOND)
    if (agree(simulation)) {
      if (!isHelped) count('recovers alone')
      return true
    }
    if (simulation.config.detector !== 'gossip') return false
  }
  return false
}

/** Servers that have long believed each other dead learn in one exchange that they must refute. A second delivers that. */
function rejoinAll({ simulation }: FaultRun<Gossip>): void {
  for (let times = 0; times < 2; times++) {
    for (const process of liveIn(simulation)) simulation.apply({ type: 'act', process, action: { type: 'join' } })
    simulation.advanceTo(simulation.now + SECOND)
  }
}

/** Whether the servers fall into groups that never call each other, as after restarts on both sides of a cut. */
function hasStrangers(world: World<Gossip>): boolean {
  const calls = (from: ProcessId, to: ProcessId) =>
    ['alive', 'suspect'].includes(beliefOf(world, from, to)) ||
    (world.config.reconnectInterval > 0 && world.state(from)?.lost.has(to))
  const live = liveIn(world)
  const group = new Set(live.slice(0, 1))
  for (const one of group) for (const other of live) if (calls(one, other) || calls(other, one)) group.add(other)
  return group.size < live.length
}

/** Gives up after a violation, which is reported first. */
function comesTrue({ simulation, watch }: FaultRun<Gossip>, holds: () => boolean, within: Micros = PATIENCE): boolean {
  const until = simulation.now + within
  while (simulation.now <= until && watch.violations.length === 0) {
    if (holds()) return true
    simulation.advanceTo(simulation.now + SECOND)
  }
  return false
}

const liveIn = (world: World<Gossip>): ProcessId[] => world.ids('server').filter((id) => isLive(world, id))
