import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since9 } from '../../legacy/versions.ts'
import type { Ring } from '../../types.ts'
import { watchesSilence } from '../config.ts'
import { coordinateGet, coordinatePut } from '../coordinator.ts'
import { countAsDown } from '../failure-detection.ts'
import { known, sendView } from '../gossip.ts'
import type { ServerState } from '../state.ts'
import { knowsMember, type Member } from '../store/view.ts'
import { evictAllJoiners } from './eviction.ts'

/* How a server starts with `downAfter`, as in Cassandra. */

const checksAtStartup = (env: Env<Ring>): boolean => watchesSilence(env.config) && since9.checksAtStartup(env)

/**
 * Counts all peers as down until they are heard from (`Gossiper.addSavedEndpoint`). Clients wait until all have answered,
 * or for `requestTimeout`, so that a healthy cluster does not refuse them (`StartupClusterConnectivityChecker`).
 */
export function beginStartup(self: ServerState, env: Env<Ring>): void {
  if (!checksAtStartup(env)) return
  for (const id of known(self, env)) countAsDown(self, id, env)
  evictAllJoiners(self, env)
  self.earlyRequests = []
  env.setTimer('startup', env.config.requestTimeout)
}

/** Serves the clients that have waited. */
export function endStartup(self: ServerState, env: Env<Ring>): void {
  const requests = self.earlyRequests ?? []
  self.earlyRequests = null
  env.cancelTimer('startup')
  if (!knowsMember(self.disk.view)) return
  for (const request of requests)
    if (request.type === 'Get') coordinateGet(self, request, env)
    else coordinatePut(self, request.client, request, env)
}

/**
 * A server with an empty disk first asks whether its address is taken, and serves nobody until it knows the ring. If a
 * member has that address, it exits (`StorageService.checkForEndpointCollision`). Returns whether that has dealt with the
 * message.
 */
export function handledAtStartup(
  self: ServerState,
  from: ProcessId,
  message: Ring['message'],
  env: Env<Ring>,
): boolean {
  if (!checksAtStartup(env)) return false
  const { view } = self.disk
  if (self.earlyRequests !== null && (message.type === 'Get' || message.type === 'Put') && message.client === from) {
    self.earlyRequests = [...self.earlyRequests, message]
    return true
  }
  if (message.type !== 'Gossip') return !knowsMember(view) && view[env.self]?.status === 'joining'
  if (collides(view[env.self], message.view[env.self])) {
    env.note({ type: 'refusesToStart', by: from })
    env.exit()
    return true
  }
  if (!collides(message.view[from], view[from])) return false
  // The sender is not the member that it is named after, so that member still counts as silent.
  if (!message.answer) sendView(self, from, env)
  return true
}

/** A member that has left or is still joining or leaving is no obstacle (`Gossiper.isSafeForStartup`). */
const collides = (newcomer: Member | undefined, member: Member | undefined): boolean =>
  newcomer?.status === 'joining' &&
  member?.status === 'normal' &&
  newcomer.host !== member.host &&
  (newcomer.generation ?? 0) <= (member.generation ?? 0)
