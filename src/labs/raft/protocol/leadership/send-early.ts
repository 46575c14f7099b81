import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since5, since7 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { BEFORE_SYNC } from '../messages.ts'
import { withHeader } from '../recovery/cluster.ts'
import type { ServerState } from '../state.ts'

/**
 * Whether a leader's message leaves before its own writes are synced. etcd sends, syncs and ticks in one loop, so only
 * the message with the entry that starts a sync does. `carries` is the index of the message's last entry, if it has any.
 */
export function leavesBeforeSync({ writing }: ServerState, env: Env<Raft>, carries = 0): boolean {
  if (!env.config.leaderSendsBeforeSync) return false
  return (
    writing.length === 0 || !since7.waitsForDisk(env) || (writing.length === 1 && writing[0]?.lastIndex === carries)
  )
}

/**
 * Sends a message that promises nothing about the sender's disk. If a leader's heartbeats do not wait for its disk,
 * such a message must not either: a stalled disk would leave a leader in office that answers nobody (thesis §10.2.1).
 */
export function sendEarly(self: ServerState, to: ProcessId, message: Raft['message'], env: Env<Raft>): void {
  const early = self.role === 'leader' && leavesBeforeSync(self, env) && since5.answersBeforeSync(env)
  env.send(to, withHeader(message, self), early ? BEFORE_SYNC : undefined)
}
