import type { Env, Place, World } from '../../../../kit/index.ts'
import { since7, since8 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { lastIndex, lastTerm } from '../log/entry.ts'
import { clusterIdOf } from '../recovery/cluster.ts'
import { freshState, knownCommit, type ServerState } from '../state.ts'
import { firstConfig } from './configuration.ts'
import type { Identity } from './identity.ts'
import type { PlacedConfig } from './placed-configs.ts'

type Start = Place<Raft> & Pick<Env<Raft>, 'founders'>

/**
 * The identity that an operator gives a server with an empty log, if the cluster has removed a member of its name; as
 * with etcd's `--initial-cluster-state existing`. The server cannot know that itself.
 */
export function newIdentity(env: Start, world: World<Raft>): Identity | null {
  const disk = world.durable(env.self)
  if (!since8.replacesMembers(env) || (disk?.log.length ?? 0) > 0) return null
  const peers = savedPeers(env, world)
  // The most up-to-date log has every committed entry.
  const [best] = peers.toSorted(
    (a, b) =>
      clusterIdOf(b) - clusterIdOf(a) || lastTerm(b.log) - lastTerm(a.log) || lastIndex(b.log) - lastIndex(a.log),
  )
  if (best === undefined) return null
  const cluster = clusterIdOf(best)
  const committed = Math.max(...peers.filter((peer) => clusterIdOf(peer) === cluster).map(knownCommit))
  // A wiped member of etcd cannot return as itself, so its replacement may start while the removal is under way.
  const isLost = since7.hasStrictMembers(env) && (disk === null || disk.isWiped === true)
  const last = best.configs.at(-1) as PlacedConfig
  const { removals } = isLost || last.index <= committed ? last : (best.configs.at(-2) ?? last)
  const removal = removals?.[env.self]
  if (removal !== undefined && removal.index > (best.cluster?.since ?? 0)) return { cluster, ...removal }
  return cluster === 0 ? null : { cluster, index: 0, term: 0 }
}

/** The other servers' states. It takes the disk of one that is down, or has not saved its forced cluster yet. */
function savedPeers(env: Start, world: World<Raft>): ServerState[] {
  return env
    .peers('server')
    .filter((id) => id !== env.self)
    .map((id) => {
      const state = world.state(id)
      const disk = world.durable(id)
      const isSaved = state?.kind === 'server' && clusterIdOf(state) === clusterIdOf(disk)
      return isSaved ? state : freshState(disk, firstConfig(env, disk?.cluster))
    })
}
