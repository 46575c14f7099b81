import type { Env, Place, ProcessId, World } from '../../../../kit/index.ts'
import { since8 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { lastIndex, lastTerm } from '../log/entry.ts'
import type { Message } from '../messages.ts'
import { clusterIdOf, headerOf, withHeader } from '../recovery/cluster.ts'
import { freshState, knownCommit, type ServerState } from '../state.ts'
import { firstConfig, knows } from './configuration.ts'
import { type Identity, isSameIdentity } from './identity.ts'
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
  const last = best.configs.at(-1) as PlacedConfig
  const latest = last.removals?.[env.self]
  // The removal may be committed although no peer knows that. So only the old member's own disk may vote in its name.
  const hasOldDisk = disk !== null && !disk.isWiped && disk.identity?.index !== latest?.index
  const removal = hasOldDisk && last.index > committed ? (best.configs.at(-2) ?? last).removals?.[env.self] : latest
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

/** Makes a newcomer exit if the removal that it was started for is lost. Returns whether that has dealt with the message. */
export function turnsNewcomerAway(self: ServerState, from: ProcessId, message: Message, env: Env<Raft>): boolean {
  const { identity, isWiped } = headerOf(message)
  if (!identity || identity.index === 0) return false
  if (message.type !== 'Removed') {
    if (!hasLostRemoval(self, from, identity)) return false
    env.send(from, withHeader({ type: 'Removed' }, { cluster: self.cluster, identity }))
    return true
  }
  // The answer repeats the identity that caused it, which may be that of an earlier member of this name.
  if (isWiped || !isSameIdentity(identity, self.identity)) return false
  env.note({ type: 'exitedEmpty', by: from })
  env.exit()
  return true
}

/** Whether the removal can never commit, because this later leader has committed without it. */
function hasLostRemoval(self: ServerState, id: ProcessId, identity: Identity): boolean {
  if (self.role !== 'leader' || identity.cluster !== clusterIdOf(self)) return false
  const hasCommittedLater = self.currentTerm > identity.term && self.commitIndex >= self.noopIndex
  return hasCommittedLater && !knows(self, id, identity, self.configs.at(-1))
}
