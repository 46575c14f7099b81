import type { Env, ProcessId } from '../../../kit/index.ts'
import * as v7 from '../legacy/v7.ts'
import { since6, since8, since9 } from '../legacy/versions.ts'
import type { Ring } from '../types.ts'
import { evictSilentJoiners } from './cassandra/eviction.ts'
import { save } from './disk.ts'
import { countSilence, hearHeartbeats, suspect } from './failure-detection.ts'
import type { RingMessage } from './messages.ts'
import type { ServerState } from './state.ts'
import { isNewer, isRemoved, knowsMember, type Member, mergeViews, type RingView } from './store/view.ts'
import { hasLevel, watchesSilence } from './config.ts'

type Gossip = Extract<RingMessage, { type: 'Gossip' }>

/** The monotonic clock serves as the heartbeat, because it also rises across restarts. */
function gossipOf(self: ServerState, answer: boolean, env: Env<Ring>): Gossip {
  const message = { type: 'Gossip', view: self.disk.view, answer } as const
  if (!watchesSilence(env.config) || !since9.relaysHeartbeats(env)) return message
  const own = knowsMember(self.disk.view) && { [env.self]: Math.floor(env.elapsed()) }
  // A server that has just started would take an evicted joiner's last heartbeat for a new one.
  const others = Object.entries(self.heartbeats).filter(([id]) => !self.evicted.includes(id))
  return { ...message, heartbeats: { ...Object.fromEntries(others), ...own } }
}

/** Sends the ring view to one random member, and schedules the next round (Dynamo §4.8.1). */
export function gossip(self: ServerState, env: Env<Ring>): void {
  env.setTimer('gossip', env.config.gossipInterval)
  if (env.config.layout !== 'ring') return
  const others = known(self, env)
  if (others.length === 0) return
  const peer = others[Math.floor(env.random() * others.length)] as ProcessId
  self.gossipedTo = peer
  env.send(peer, gossipOf(self, false, env))
  env.setTimer('gossipAnswer', env.config.replicaTimeout, { from: peer, types: ['Gossip'], asked: ['Gossip'] })
  // A refused request cannot find out that a server is back, so gossip does (Cassandra, `maybeGossipToUnreachableMember`).
  if (!hasLevel(env.config)) return
  evictSilentJoiners(self, env)
  const silent = watchesSilence(env.config)
    ? countSilence(self, others, env)
    : others.filter((id) => self.suspects.has(id))
  for (const id of silent) if (id !== peer) env.send(id, gossipOf(self, false, env))
}

/** Handles gossip. Returns whether the local ring view changed. */
export function onGossip(self: ServerState, from: ProcessId, message: Gossip, env: Env<Ring>): boolean {
  const { view, answer, heartbeats } = message
  if (heartbeats !== undefined) hearHeartbeats(self, heartbeats)
  if (answer && self.gossipedTo === from) {
    self.gossipedTo = null
    env.cancelTimer('gossipAnswer')
  }
  const isNews = learnView(self, view, env)
  if (!answer) sendView(self, from, env)
  return isNews
}

/** Merges another server's ring view. Returns whether anything changed. */
export function learnView(self: ServerState, view: RingView, env: Env<Ring>): boolean {
  const merged = keepOwnEntry(self, mergeViews(self.disk.view, view, env), view[env.self], env)
  if (merged === self.disk.view) return false
  const wasRemoved = isRemoved(self.disk.view, env.self)
  save(self, { view: merged }, env)
  if (!wasRemoved && isRemoved(merged, env.self)) acceptRemoval(self, env)
  return true
}

/** A server that hears of its own removal gives up whatever it has begun. */
function acceptRemoval(self: ServerState, env: Env<Ring>): void {
  self.moving = null
  self.copying = null
  self.cleanup = null
  self.changed = null
  self.repairing = null
  self.open.clear()
  self.parcels.clear()
  env.cancelTimer('settle')
  env.note({ type: 'shutOut' })
}

/** Sends the ring view to one server without requesting a reply. */
export const sendView = (self: ServerState, to: ProcessId, env: Env<Ring>): void =>
  env.send(to, gossipOf(self, true, env))

export function onGossipTimeout(self: ServerState, env: Env<Ring>): void {
  if (self.gossipedTo !== null) suspect(self, self.gossipedTo, env)
  self.gossipedTo = null
}

/** Broadcasts the ring view. Servers that miss it catch up through gossip. */
export function broadcastView(self: ServerState, env: Env<Ring>): void {
  for (const id of known(self, env)) env.send(id, gossipOf(self, false, env))
}

/** The other members. A new server uses all servers as seeds until it knows one that has joined (Dynamo §4.8.2). */
export function known(self: ServerState, env: Env<Ring>): ProcessId[] {
  const { view } = self.disk
  const members = Object.keys(view).filter((id) => id !== env.self && view[id]?.status !== 'left')
  const isInRing = !since6.keepsSeeds(env) || knowsMember(view)
  return members.length > 0 && isInRing ? members.toSorted() : env.peers('server').filter((id) => id !== env.self)
}

/**
 * A server's own entry overrides stale entries from before a restart, but not its departure. After losing its disk it is
 * a new host, which may join again.
 */
function keepOwnEntry(self: ServerState, merged: RingView, heard: Member | undefined, env: Env<Ring>): RingView {
  if (!since8.shutsOutRemoved(env)) return v7.keepOwnEntry(self, merged, heard, env)
  const ours = self.disk.view[env.self]
  if (ours === undefined || heard === undefined) return merged
  const isSameHost = heard.host === ours.host
  if (isSameHost ? heard.status === 'left' || !isNewer(heard, ours, env) : isNewer(ours, heard, env)) return merged
  const generation = (heard.generation ?? 0) + (isSameHost ? 0 : 1)
  return { ...merged, [env.self]: { ...ours, generation, version: Math.max(ours.version, heard.version) + 1 } }
}
