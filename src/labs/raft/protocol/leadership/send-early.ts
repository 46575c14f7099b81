import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since5 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { BEFORE_SYNC } from '../messages.ts'
import { withHeader } from '../recovery/cluster.ts'
import type { ServerState } from '../state.ts'

/**
 * Sends a message that promises nothing about the sender's disk. If a leader's heartbeats do not wait for its disk,
 * such a message must not either: a stalled disk would leave a leader in office that answers nobody (thesis §10.2.1).
 */
export function sendEarly(self: ServerState, to: ProcessId, message: Raft['message'], env: Env<Raft>): void {
  const early = self.role === 'leader' && env.config.leaderSendsBeforeSync && since5.answersBeforeSync(env)
  env.send(to, withHeader(message, self), early ? BEFORE_SYNC : undefined)
}
