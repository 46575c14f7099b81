import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since4 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { sendEarly } from './send-early.ts'
import { startElection } from '../election.ts'
import { lastIndex } from '../log/entry.ts'
import { NO_CONFIG, staysVoter } from '../membership/configuration.ts'
import { advanceMembership } from '../membership/membership.ts'
import type { TimeoutNow } from '../messages.ts'
import { broadcastHeartbeat } from '../replication.ts'
import type { ServerState } from '../state.ts'
import { votersOf } from '../voters.ts'

/**
 * Starts a leadership transfer (thesis §3.10): the leader stops taking proposals, brings the target's log up to date
 * and sends TimeoutNow. It resumes normal work if the target has not taken over within an election timeout.
 */
export function startTransfer(self: ServerState, to: ProcessId, env: Env<Raft>): void {
  self.transfer = to
  self.timeoutNowSent = false
  env.note({ type: 'transferBegun', term: self.currentTerm, to })
  env.setTimer('transfer', env.config.electionTimeoutMax)
  if (!handOver(self, env)) broadcastHeartbeat(self, env)
}

/** Sends TimeoutNow if the target has the whole log. Returns false if there is nothing to do yet. */
export function handOver(self: ServerState, env: Env<Raft>): boolean {
  const { transfer } = self
  if (transfer !== null && since4.transfersToVotersOnly(env) && !staysVoter(self, transfer))
    return cancelTransfer(self, transfer, env)
  if (transfer === null || self.timeoutNowSent || (self.progress.get(transfer)?.match ?? 0) < lastIndex(self.log))
    return false
  self.timeoutNowSent = true
  self.leaseVoid = true
  sendEarly(self, transfer, { type: 'TimeoutNow', term: self.currentTerm }, env)
  return true
}

/** Cancels a transfer whose target will not remain a voter. Returns true: there is nothing more to send. */
function cancelTransfer(self: ServerState, to: ProcessId, env: Env<Raft>): boolean {
  env.note({ type: 'transferGivenUp', term: self.currentTerm, to })
  env.cancelTimer('transfer')
  self.transfer = null
  return true
}

/** The transfer timed out. TimeoutNow may still be in flight, so leases stay void for this term. */
export function abortTransfer(self: ServerState, env: Env<Raft>): void {
  if (self.role !== 'leader' || self.transfer === null) return
  env.note({ type: 'transferAborted', term: self.currentTerm, to: self.transfer })
  self.transfer = null
  if (since4.checksAutomaticChanges(env)) advanceMembership(self, env)
}

/** “The TimeoutNow request has the same effect as the target server’s election timer firing” (thesis §3.10), without pre-vote. */
export function onTimeoutNow(self: ServerState, message: TimeoutNow, env: Env<Raft>): void {
  if (message.term !== self.currentTerm || self.role === 'leader' || self.config === NO_CONFIG) return
  if (since4.transfersToVotersOnly(env) && !staysVoter(self, env.self)) return
  startElection(self, env, 'transfer')
}

/** Why this leader cannot hand over to `to`, in words, or null. */
export function transferRefusal(self: ServerState, to: ProcessId): string | null {
  if (self.role !== 'leader') return 'only a leader can hand over its leadership'
  if (to === self.leaderId) return `${to} leads already`
  if (self.transfer !== null) return `it is handing over to ${self.transfer} already`
  return votersOf(self).includes(to) ? null : `${to} is no voter`
}
