import type { Env, ProcessId } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import type { ServerState } from './state.ts'

/**
 * Failure detection is local (Dynamo §4.8.3). A server avoids a peer that did not answer, until `suspectFor` has passed
 * or a message from it arrives.
 */
export function suspect(self: ServerState, server: ProcessId, env: Env<Ring>): void {
  if (!isSuspected(self, server, env)) env.note({ type: 'suspects', server })
  self.suspects.set(server, env.elapsed() + env.config.suspectFor)
}

export function clearSuspicion(self: ServerState, server: ProcessId, env: Env<Ring>): void {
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
