import type { Env, ProcessId } from '../../../kit/index.ts'
import { since6 } from '../legacy/versions.ts'
import type { Ring } from '../types.ts'
import { save } from './disk.ts'
import { suspect } from './failure-detection.ts'
import type { ServerState } from './state.ts'
import { type Member, mergeViews, type RingView } from './store/view.ts'

/** Sends the ring view to one random member, and schedules the next round (Dynamo §4.8.1). */
export function gossip(self: ServerState, env: Env<Ring>): void {
  env.setTimer('gossip', env.config.gossipInterval)
  if (env.config.layout !== 'ring') return
  const others = known(self, env)
  if (others.length === 0) return
  const peer = others[Math.floor(env.random() * others.length)] as ProcessId
  self.gossipedTo = peer
  env.send(peer, { type: 'Gossip', view: self.disk.view, answer: false })
  env.setTimer('gossipAnswer', env.config.replicaTimeout, { from: peer, types: ['Gossip'], asked: ['Gossip'] })
}

/** Handles gossip. Returns whether the local ring view changed. */
export function onGossip(self: ServerState, from: ProcessId, view: RingView, answer: boolean, env: Env<Ring>): boolean {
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
  save(self, { view: merged }, env)
  return true
}

/** Sends the ring view to one server without requesting a reply. */
export const sendView = (self: ServerState, to: ProcessId, env: Env<Ring>): void =>
  env.send(to, { type: 'Gossip', view: self.disk.view, answer: true })

export function onGossipTimeout(self: ServerState, env: Env<Ring>): void {
  if (self.gossipedTo !== null) suspect(self, self.gossipedTo, env)
  self.gossipedTo = null
}

/** Broadcasts the ring view. Servers that miss it catch up through gossip. */
export function broadcastView(self: ServerState, env: Env<Ring>): void {
  for (const id of known(self, env)) env.send(id, { type: 'Gossip', view: self.disk.view, answer: false })
}

/** The other members. A new server uses all servers as seeds until it knows one that has joined (Dynamo §4.8.2). */
function known(self: ServerState, env: Env<Ring>): ProcessId[] {
  const { view } = self.disk
  const members = Object.keys(view).filter((id) => id !== env.self && view[id]?.status !== 'left')
  const hasJoined = ({ status }: Member) => status !== 'joining' && status !== 'left'
  const isInRing = !since6.keepsSeeds(env) || Object.values(view).some(hasJoined)
  return members.length > 0 && isInRing ? members.toSorted() : env.peers('server').filter((id) => id !== env.self)
}

/** A server's own entry overrides stale entries from before a restart. Only a removal by others is accepted. */
function keepOwnEntry(self: ServerState, merged: RingView, heard: Member | undefined, env: Env<Ring>): RingView {
  const ours = self.disk.view[env.self]
  if (ours === undefined || heard === undefined || heard.version < ours.version) return merged
  if (heard.version === ours.version && heard.status === ours.status) return merged
  if (heard.status === 'left' && (self.moving === null || self.moving.type === 'move')) return merged
  const renewed: Member = { ...ours, version: heard.version + 1 }
  return { ...merged, [env.self]: renewed }
}
