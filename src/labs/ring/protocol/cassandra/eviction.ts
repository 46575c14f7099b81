import { type Env, type ProcessId, seconds } from '../../../../kit/index.ts'
import { since9 } from '../../legacy/versions.ts'
import type { Ring } from '../../types.ts'
import { watchesSilence } from '../config.ts'
import type { Moving, ServerState } from '../state.ts'
import type { RingView } from '../store/view.ts'

/*
 * With `downAfter`, a server evicts a silent joiner: its writes leave that joiner out until it hears of it again
 * (Cassandra, `Gossiper.doStatusCheck`).
 */

/** Cassandra's `fatClientTimeout`. */
const EVICT_AFTER = seconds(30)

const evictsJoiners = (env: Env<Ring>): boolean => watchesSilence(env.config) && since9.countsPendingOwners(env)

const joinersIn = (view: RingView, env: Env<Ring>): ProcessId[] =>
  Object.keys(view).filter((id) => id !== env.self && view[id]?.status === 'joining')

/** Counts a gossip round, and evicts the joiners that have been silent for too long. */
export function evictSilentJoiners(self: ServerState, env: Env<Ring>): void {
  if (!evictsJoiners(env)) return
  const joiners = joinersIn(self.disk.view, env)
  self.joinerSilence = Object.fromEntries(joiners.map((id) => [id, (self.joinerSilence[id] ?? 0) + 1]))
  const isSilent = (id: ProcessId) => ((self.joinerSilence[id] ?? 1) - 1) * env.config.gossipInterval >= EVICT_AFTER
  self.evicted = joiners.filter((id) => self.evicted.includes(id) || isSilent(id))
}

/** Cassandra keeps no joiner on disk, so a server that starts has to hear of each again. */
export function evictAllJoiners(self: ServerState, env: Env<Ring>): void {
  if (evictsJoiners(env)) self.evicted = joinersIn(self.disk.view, env)
}

/** Records a message or a new heartbeat from a server, which ends its eviction. */
export function hearOfJoiner(self: ServerState, server: ProcessId): void {
  if (self.joinerSilence[server]) self.joinerSilence = { ...self.joinerSilence, [server]: 0 }
  if (self.evicted.includes(server)) self.evicted = self.evicted.filter((id) => id !== server)
}

/** The server's ring view without the joiners that it has evicted. */
export function viewForWrites({ disk: { view }, evicted }: ServerState, env: Env<Ring>): RingView {
  if (evicted.length === 0 || !evictsJoiners(env)) return view
  const kept = Object.entries(view).filter(([id, { status }]) => status !== 'joining' || !evicted.includes(id))
  return Object.fromEntries(kept)
}

/**
 * Whether a joiner has fetched nothing for so long that it may have been evicted, and may have missed writes. It allows
 * only half the time, because the others' last news of it can be older than its last parcel.
 */
export const mayBeEvicted = ({ type, fetchedAt }: Moving, env: Env<Ring>): boolean =>
  type === 'join' && evictsJoiners(env) && env.elapsed() - fetchedAt >= EVICT_AFTER / 2
