import type { Env, ProcessId } from '../../../kit/index.ts'
import { membersOf } from '../protocol/membership/config-entry.ts'
import { isBeingRemoved } from '../protocol/membership/configuration.ts'
import type { Message } from '../protocol/messages.ts'
import { headerOf, withHeader } from '../protocol/recovery/cluster.ts'
import type { ServerState } from '../protocol/state.ts'
import type { Raft } from '../types.ts'

/**
 * In version 7, a wiped member starts Raft at once, and exits when a peer that knows it answers one of its messages.
 * Returns whether that has dealt with the message.
 */
export function turnsWipedAway(self: ServerState, from: ProcessId, message: Message, env: Env<Raft>): boolean {
  if (message.type === 'Removed' && self.isWiped) {
    env.note({ type: 'exitedEmpty', by: from })
    env.exit()
    return true
  }
  if (!headerOf(message).isWiped || message.type === 'Removed') return false
  // It may be about to be added again. Until then it must not count as the member that it was.
  if (isBeingRemoved(self, from)) return true
  if (!hasRunBefore(self, from)) return false
  env.send(from, withHeader({ type: 'Removed' }, self))
  return true
}

function hasRunBefore({ configs, progress, role, log }: ServerState, id: ProcessId): boolean {
  if (role === 'leader' && (progress.get(id)?.match ?? 0) > 0) return true
  return log.length > 0 && configs[0]?.index === 0 && configs.every(({ config }) => membersOf(config).includes(id))
}
