import type { Env, ProcessId } from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import { isBehind, startElection } from '../election.ts'
import { lastIndex, lastTerm } from '../log/entry.ts'
import type { PreVote, PreVoteReply } from '../messages.ts'
import type { Why } from '../notes.ts'
import { resetElectionTimer, VOTES } from '../role.ts'
import { withHeader } from '../recovery/cluster.ts'
import type { ServerState } from '../state.ts'
import { hasQuorum, votersOf } from '../voters.ts'
import { leaderIsCurrent, nextRound } from './contact.ts'

/** Asks whether a majority would vote for this server, without raising its term or writing to disk (thesis §9.6). */
export function startPreVote(self: ServerState, env: Env<Raft>): void {
  self.role = 'preCandidate'
  self.leaderId = null
  self.votesGranted = [env.self]
  self.votesRefused = []
  const nextTerm = self.currentTerm + 1
  env.trace?.('election.preVote', true, { nextTerm })
  env.note({ type: 'becamePreCandidate', term: nextTerm })
  resetElectionTimer(env, VOTES)
  const request: PreVote = {
    type: 'PreVote',
    nextTerm,
    candidateId: env.self,
    lastLogIndex: lastIndex(self.log),
    lastLogTerm: lastTerm(self.log),
    round: nextRound(self, env),
  }
  for (const peer of votersOf(self)) if (peer !== env.self) env.send(peer, withHeader(request, self))
  tallyPreVotes(self, env)
}

export function onPreVote(self: ServerState, from: ProcessId, request: PreVote, env: Env<Raft>): void {
  const why = refusal(self, request, env)
  const { currentTerm: term, votedFor } = self
  if (why === null) env.trace?.('preVote.grant', true, { request })
  else env.note({ type: 'refusedVote', term, candidate: from, why, votedFor, pre: true })
  env.send(from, withHeader({ type: 'PreVoteReply', term, voteGranted: why === null, round: request.round }, self))
}

export function onPreVoteReply(self: ServerState, from: ProcessId, reply: PreVoteReply, env: Env<Raft>): void {
  if (self.role !== 'preCandidate' || reply.round !== self.round) return
  const list = reply.voteGranted ? self.votesGranted : self.votesRefused
  if (!list.includes(from)) list.push(from)
  tallyPreVotes(self, env)
}

function tallyPreVotes(self: ServerState, env: Env<Raft>): void {
  const couldWin = hasQuorum(self, env, (id) => self.votesGranted.includes(id))
  env.trace?.('election.preVotes', couldWin, { votes: self.votesGranted, config: self.config })
  if (couldWin) startElection(self, env, 'preVotes')
}

function refusal(self: ServerState, request: PreVote, env: Env<Raft>): Why | null {
  const isOld = request.nextTerm <= self.currentTerm
  env.trace?.('preVote.term', isOld, { request, theirs: request.nextTerm, mine: self.currentTerm })
  if (isOld) return 'oldTerm'
  const hasLeader = leaderIsCurrent(self, env)
  env.trace?.('preVote.leader', hasLeader, { request, role: self.role })
  if (hasLeader) return 'leaderCurrent'
  return isBehind(self, request, env) ? 'notUpToDate' : null
}
