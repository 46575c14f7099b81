import type { Env, ProcessId } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { hearOfJoiner } from './cassandra/eviction.ts'
import { watchesSilence } from './config.ts'
import type { Heartbeats } from './messages.ts'
import type { ServerState } from './state.ts'

/**
 * Failure detection is local (Dynamo §4.8.3). A server avoids a peer that did not answer, until `suspectFor` has passed
 * or a message from it arrives.
 */
export function suspect(self: ServerState, server: ProcessId, env: Env<Ring>): void {
  if (!watchesSilence(env.config)) markUnreachable(self, server, env)
}

function markUnreachable(self: ServerState, server: ProcessId, env: Env<Ring>): void {
  if (!isSuspected(self, server, env)) {
    if (self.suspects.has(server) && !self.stillSilent.includes(server))
      self.stillSilent = [...self.stillSilent, server]
    env.note({ type: 'suspects', server })
  }
  self.suspects.set(server, env.elapsed() + env.config.suspectFor)
}

/**
 * Counts a gossip round, and returns the peers that have been silent for half of `downAfter`, so that gossip asks them.
 * It counts rounds and not time, so that its own pause accuses nobody (Cassandra, `FailureDetector.interpret`).
 */
export function countSilence(self: ServerState, peers: readonly ProcessId[], env: Env<Ring>): ProcessId[] {
  const { downAfter, gossipInterval } = env.config
  self.silentRounds = Object.fromEntries(peers.map((id) => [id, (self.silentRounds[id] ?? 0) + 1]))
  const silenceOf = (id: ProcessId) => ((self.silentRounds[id] ?? 1) - 1) * gossipInterval
  for (const id of peers) if (silenceOf(id) >= downAfter) markUnreachable(self, id, env)
  return peers.filter((id) => silenceOf(id) + gossipInterval >= downAfter / 2)
}

/** Treats a server as if it had been silent for `downAfter`. */
export function countAsDown(self: ServerState, server: ProcessId, env: Env<Ring>): void {
  const { downAfter, gossipInterval, suspectFor } = env.config
  self.silentRounds = { ...self.silentRounds, [server]: Math.ceil(downAfter / gossipInterval) + 1 }
  self.suspects.set(server, env.elapsed() + suspectFor)
}

/**
 * A new heartbeat ends a server's silence, whoever passes it on (Cassandra, `Gossiper.notifyFailureDetector`). A server
 * that counts as down must answer itself (`Gossiper.markAlive`).
 */
export function hearHeartbeats(self: ServerState, heartbeats: Heartbeats): void {
  const news = Object.entries(heartbeats).filter(([id, beat]) => beat > (self.heartbeats[id] ?? -1))
  for (const [id] of news) hearOfJoiner(self, id)
  const alive = news.flatMap(([id]) => (self.suspects.has(id) ? [] : [[id, 0] as const]))
  self.heartbeats = { ...self.heartbeats, ...Object.fromEntries(news) }
  self.silentRounds = { ...self.silentRounds, ...Object.fromEntries(alive) }
}

export function clearSuspicion(self: ServerState, server: ProcessId, env: Env<Ring>): void {
  if (self.silentRounds[server]) self.silentRounds = { ...self.silentRounds, [server]: 0 }
  if (self.stillSilent.includes(server)) self.stillSilent = self.stillSilent.filter((id) => id !== server)
  if (self.suspects.delete(server) && env.config.repairDelay > 0)
    self.returns = { ...self.returns, [server]: env.elapsed() }
}

/** Whether hints and anti-entropy may go to a server. Only a ring has the gossip that tells of a return. */
export function mayRepair(self: ServerState, server: ProcessId, env: Env<Ring>): boolean {
  const { repairDelay, layout } = env.config
  if (repairDelay === 0 || layout !== 'ring') return !isSuspected(self, server, env)
  return !self.suspects.has(server) && env.elapsed() >= (self.returns[server] ?? -Infinity) + repairDelay
}

export const isSuspected = (self: ServerState, server: ProcessId, env: Env<Ring>): boolean =>
  (self.suspects.get(server) ?? -1) > env.elapsed()
