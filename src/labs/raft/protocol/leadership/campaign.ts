import type { Env } from '../../../../kit/index.ts'
import { since4, since9 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { startElection } from '../election.ts'
import { mayCampaign } from '../membership/configuration.ts'
import { messagesFrom, resetElectionTimer } from '../role.ts'
import type { ServerState } from '../state.ts'
import { leaderIsCurrent } from './contact.ts'
import { startPreVote } from './prevote.ts'

/** Starts an election after a timeout or user command, with a pre-vote first if enabled (thesis §9.6). */
export function campaign(self: ServerState, env: Env<Raft>): void {
  if (self.role === 'leader') return
  if (!mayCampaign(self, env.self)) {
    const hearsLeader = since9.forgetsLeader(env) && leaderIsCurrent(self, env)
    if (since4.clearsLeaderId(env) && !hearsLeader) self.leaderId = null
    return resetElectionTimer(env, messagesFrom(self.leaderId))
  }
  if (env.config.preVote && !env.config.mistakes.skipPreVote) return startPreVote(self, env)
  if (!env.config.preVote) env.trace?.('election.timeout', true, {})
  startElection(self, env, 'timeout')
}
