import type { Env, Place, ProcessId, Versioned } from '../../../../kit/index.ts'
import { since8 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { applyCommitted } from '../commit.ts'
import { lastIndex, makeEntry } from '../log/entry.ts'
import { membersOf } from '../membership/config-entry.ts'
import { firstConfig, switchConfig } from '../membership/configuration.ts'
import type { PlacedConfig } from '../membership/placed-configs.ts'
import { isStrictLearner } from '../membership/strict-members.ts'
import type { Message } from '../messages.ts'
import { messagesFrom, resetElectionTimer } from '../role.ts'
import { freshState, knownCommit, type ServerState, type Stable, stableOf } from '../state.ts'
import { clusterIdOf, type ForcedCluster, headerOf, withHeader } from './cluster.ts'

/** Keeps apart the clusters that different servers found at one instant. */
const IDS_PER_INSTANT = 64

/**
 * etcd's `--force-new-cluster` (`restartAsStandaloneNode`): the server restarts without the entries that it does not
 * know to be committed, logs the removal of all others, and takes that as committed.
 */
export function forceNewCluster(self: ServerState, env: Env<Raft>): void {
  const since = knownCommit(self) + 1
  const instant = Math.max(env.elapsed(), Math.floor(clusterIdOf(self) / IDS_PER_INSTANT)) + 1
  const id = instant * IDS_PER_INSTANT + env.peers('server').indexOf(env.self)
  const cluster = { id, founder: env.self, since, parent: self.cluster }
  const config = firstConfig(env, cluster)
  const changes = membersOf(self.config).flatMap((one) =>
    one === env.self ? [] : ({ type: 'remove', id: one } as const),
  )
  const disk = {
    ...stableOf(self),
    currentTerm: Math.max(1, self.currentTerm),
    appliedConfig: since,
    commit: since,
    cluster,
  }
  env.note({ type: 'forcedCluster', kept: since - 1, discarded: lastIndex(self.log) - since + 1 })
  disk.log.truncate(since - 1)
  disk.log.append(makeEntry(since, disk.currentTerm, { type: 'config', op: 'simple', changes, config }))
  restartAs(self, { ...freshState(disk, config), commitIndex: since }, env)
  applyCommitted(self, env)
}

/**
 * etcd saves the entries that it has applied in its database, in the background, and a forced recovery keeps them
 * (`consistent_index`). Here that covers the committed entries that the disk's log has.
 */
export function withFlushedCommit(self: ServerState, disk: Stable, run: Versioned): Stable {
  if (!since8.flushesCommit(run) || clusterIdOf(disk) !== clusterIdOf(self)) return disk
  let commit = Math.min(self.commitIndex, lastIndex(disk.log))
  while (commit > disk.commit && disk.log.termOf(commit) !== self.log.termOf(commit)) commit--
  return commit > disk.commit ? { ...disk, commit } : disk
}

/** etcd panics if it is forced from a learner, because no voter is left. */
export function forceRefusal(
  self: ServerState,
  place: Pick<Place<Raft>, 'self' | 'config' | 'labVersion'>,
): string | null {
  if (!membersOf(self.config).includes(place.self)) return 'it is no member'
  return isStrictLearner(self, place) ? 'it is a learner, and etcd can force a new cluster only from a voter' : null
}

/**
 * Handles a message from another cluster, and returns whether Raft may see it. A removed server is told so, and exits.
 * One that is added again starts with an empty disk, which etcd requires of its operator.
 */
export function admits(self: ServerState, from: ProcessId, message: Message, env: Env<Raft>): boolean {
  const { cluster } = headerOf(message)
  if (message.type === 'ClientRequest' && message.client === from) return true
  if (cluster && cluster.id > clusterIdOf(self)) {
    // A newcomer asks servers at random, and adds none of them.
    if (message.type === 'JoinRequest') return false
    if (message.type !== 'Removed' || lastIndex(self.log) === 0) return enter(self, cluster, env)
    env.note({ type: 'expelled', by: from })
    env.exit()
    return false
  }
  if (message.type === 'JoinRequest') return true
  if (!membersOf((self.configs.at(-1) as PlacedConfig).config).includes(from))
    env.send(from, withHeader({ type: 'Removed' }, self))
  return false
}

function enter(self: ServerState, cluster: ForcedCluster, env: Env<Raft>): true {
  const { joining, joiningSince, log, isWiped, identity } = self
  if (lastIndex(log) > 0) env.note({ type: 'startedEmpty' })
  restartAs(
    self,
    { ...freshState(null, firstConfig(env, cluster)), cluster, joining, joiningSince, isWiped, identity },
    env,
  )
  if (identity !== null) switchConfig(self, env)
  return true
}

function restartAs(self: ServerState, fresh: ServerState, env: Env<Raft>): void {
  Object.assign(self, fresh)
  for (const timer of ['heartbeat', 'quorum', 'transfer', 'stop'] as const) env.cancelTimer(timer)
  resetElectionTimer(env, messagesFrom(null))
  env.persist(stableOf(self))
}
