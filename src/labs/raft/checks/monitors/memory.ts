import type { Event, ProcessId, World } from '../../../../kit/index.ts'
import { isMajority } from '../../protocol/quorum.ts'
import { clusterIdOf, type ForcedCluster, inherits } from '../../protocol/recovery/cluster.ts'
import type { ServerState } from '../../protocol/state.ts'
import { isWrite } from '../../protocol/store.ts'
import type { Raft } from '../../types.ts'

/** A server and its state. */
export interface Actor {
  id: ProcessId
  state: ServerState
}

/** The server whose handler has just run; null for a client or a server that is down. */
export function actor(event: Event<Raft>, world: World<Raft>): Actor | null {
  if (event !== asked.event || world !== asked.world) {
    asked.event = event
    asked.world = world
    asked.actor = find(event, world)
  }
  return asked.actor
}

function find(event: Event<Raft>, world: World<Raft>): Actor | null {
  if (!('process' in event)) return null
  const id = event.process
  const state = world.state(id)
  return state?.kind === 'server' ? { id, state } : null
}

/**
 * Whether the servers for which `has` is true form a quorum. Independent of the servers' own rule, which a mistake can
 * weaken.
 */
export function isQuorum({ config }: Pick<ServerState, 'config'>, has: (id: ProcessId) => boolean): boolean {
  const { voters, outgoing } = config
  if (!isMajority(voters.filter(has).length, voters.length)) return false
  return outgoing.length === 0 || isMajority(outgoing.filter(has).length, outgoing.length)
}

/** A server's memory, or its disk while it is down. */
export function keptBy(world: World<Raft>, id: ProcessId) {
  const state = world.state(id)
  return state?.kind === 'server' ? state : world.durable(id)
}

/** The id of a server's cluster. */
export const clusterAt = (world: World<Raft>, id: ProcessId): number => clusterIdOf(keptBy(world, id))

/** The cluster that was forced last, if any. */
export function newestCluster(world: World<Raft>): ForcedCluster | null {
  let newest: ForcedCluster | null = null
  for (const id of world.ids('server')) {
    const cluster = keptBy(world, id)?.cluster
    if (cluster && cluster.id > (newest?.id ?? 0)) newest = cluster
  }
  return newest
}

/** Whether this acknowledges a write that the newest cluster lacks, because it was forced without it. */
export const isDoomed = (outcome: Raft['outcome'], world: World<Raft>): boolean =>
  outcome.type === 'ok' &&
  isWrite(outcome.result) &&
  !inherits(newestCluster(world), outcome.cluster ?? 0, outcome.served.index)

/** Whether it starts with nothing, and is not held to what an earlier server of its name has promised. */
export const startsAfresh = (event: Event<Raft>, { state }: Actor): boolean =>
  event.type === 'started' && (state.isWiped || state.identity !== null) && state.log.length === 0

/** Until its new cluster is on disk, a crash takes a server back to the old one. */
export const isBetweenClusters = ({ id, state }: Actor, world: World<Raft>): boolean =>
  state.cluster !== null && state.cluster.id !== clusterIdOf(world.durable(id))

/** Caches the last result, because all monitors ask about the same event in turn. */
const asked: { event: Event<Raft> | null; world: World<Raft> | null; actor: Actor | null } = {
  event: null,
  world: null,
  actor: null,
}
