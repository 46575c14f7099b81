import { type Env, ms, type Place, type ProcessId, seconds } from '../../../../kit/index.ts'
import { since2 } from '../../legacy/versions.ts'
import type { Zoo } from '../../types.ts'
import { numberOf, quorumOf, votersOf } from '../config.ts'
import type { Notification, Vote } from '../messages.ts'
import { isServing, lastZxid, type Looking, type ServerState } from './state.ts'

// `FastLeaderElection`. It proposes a leader; discovery then checks the choice.

export const FINALIZE_WAIT = ms(200)
const MAX_RESEND_INTERVAL = seconds(60)

export const voters = (env: Place<Zoo>): readonly ProcessId[] => votersOf(env.peers('server'), env.config)
export const isVoter = (id: ProcessId, env: Place<Zoo>): boolean => voters(env).includes(id)

export function isQuorum(ids: readonly ProcessId[], env: Place<Zoo>): boolean {
  const all = voters(env)
  return ids.filter((id) => all.includes(id)).length >= quorumOf(all.length, env.config)
}

export function startElection(self: ServerState, env: Env<Zoo>): void {
  const role: Looking = {
    type: 'looking',
    votes: new Map(),
    settled: new Map(),
    resendAfter: FINALIZE_WAIT,
    finalizing: false,
  }
  self.role = role
  self.round++
  self.firstVote = ownVote(self, env)
  propose(self, role, self.firstVote, env)
  checkQuorum(self, role, env)
}

/** Returns the leader if the others already have one. */
export function receiveVote(self: ServerState, from: ProcessId, vote: Notification, env: Env<Zoo>): ProcessId | null {
  const { role } = self
  if (vote.connects === true) connect(self, from)
  if (role.type !== 'looking') {
    if (vote.state === 'looking' && isVoter(env.self, env)) tell(self, from, env)
    return null
  }
  if (!isVoter(from, env)) return null
  if (vote.state !== 'looking') return joinSettled(self, role, from, vote, env)
  if (!isVoter(env.self, env)) return null
  const isOld = vote.round < self.round
  const isNew = vote.round > self.round
  env.trace?.('vote.oldRound', isOld, { theirs: vote.round, mine: self.round })
  if (isOld) {
    tell(self, from, env)
    return null
  }
  env.trace?.('vote.newRound', isNew, { theirs: vote.round, mine: self.round })
  const mine = isNew ? ownVote(self, env) : self.vote
  const isBetter = beats(vote, mine, env)
  env.trace?.('vote.better', isBetter, { theirs: vote, mine, byId: env.config.mistakes.electById })
  if (isNew) {
    self.round = vote.round
    role.votes = new Map()
  }
  if (isNew || isBetter) propose(self, role, isBetter ? vote : mine, env)
  // A peer that connects has missed the earlier votes. During the first wait, the next resend is about to follow.
  else if (vote.connects === true && role.resendAfter > FINALIZE_WAIT) tell(self, from, env)
  role.votes = new Map(role.votes).set(from, vote)
  checkQuorum(self, role, env)
  return null
}

export function resendVote(self: ServerState, role: Looking, env: Env<Zoo>): void {
  role.resendAfter = Math.min(2 * role.resendAfter, MAX_RESEND_INTERVAL)
  broadcast(self, role, env)
}

/** The servers that vote as this one does, itself included. */
export function supporters(self: ServerState, role: Looking, env: Place<Zoo>): ProcessId[] {
  return voters(env).filter((id) => id === env.self || role.votes.get(id)?.leader === self.vote.leader)
}

/** The newer history wins: first by epoch, then by zxid. The id only breaks ties. */
function beats(a: Vote, b: Vote, { config }: Env<Zoo>): boolean {
  const byHistory = config.mistakes.electById ? 0 : a.peerEpoch - b.peerEpoch || a.zxid - b.zxid
  return (byHistory || numberOf(a.leader) - numberOf(b.leader)) > 0
}

const ownVote = (self: ServerState, env: Env<Zoo>): Vote => ({
  leader: env.self,
  zxid: lastZxid(self),
  peerEpoch: self.currentEpoch,
})

function propose(self: ServerState, role: Looking, { leader, zxid, peerEpoch }: Vote, env: Env<Zoo>): void {
  self.vote = { leader, zxid, peerEpoch }
  role.finalizing = false
  env.cancelTimer('finalize')
  broadcast(self, role, env)
}

function broadcast(self: ServerState, role: Looking, env: Env<Zoo>): void {
  for (const id of voters(env)) if (id !== env.self) tell(self, id, env)
  env.setTimer('resendVote', role.resendAfter, { types: ['Notification'] })
}

/** A server that serves reports its new epoch, so that servers that joined in different rounds agree. */
function tell(self: ServerState, to: ProcessId, env: Env<Zoo>): void {
  const { round, role } = self
  const vote = isServing(self) ? { ...self.vote, peerEpoch: self.currentEpoch } : self.vote
  const state = role.type === 'looking' ? 'looking' : role.type === 'leader' ? 'leading' : 'following'
  const connects = since2.votesOnConnect(env) && connect(self, to)
  env.send(to, { type: 'Notification', ...vote, round, state, ...(connects && { connects }) }, { channel: 'stream' })
}

/** Returns whether the connection is new. */
function connect(self: ServerState, peer: ProcessId): boolean {
  if (self.votePeers.includes(peer)) return false
  self.votePeers = [...self.votePeers, peer]
  return true
}

function checkQuorum(self: ServerState, role: Looking, env: Env<Zoo>): void {
  if (role.finalizing || !isVoter(env.self, env)) return
  const servers = supporters(self, role, env)
  const isAgreed = isQuorum(servers, env)
  env.trace?.('vote.quorum', isAgreed, { servers, leader: self.vote.leader })
  if (!isAgreed) return
  role.finalizing = true
  env.cancelTimer('resendVote')
  env.setTimer('finalize', FINALIZE_WAIT)
}

/** A server believes in an existing leader if a quorum names it and the leader itself says that it leads. */
function joinSettled(
  self: ServerState,
  role: Looking,
  from: ProcessId,
  vote: Notification,
  env: Env<Zoo>,
): ProcessId | null {
  const { leader, zxid, peerEpoch, round } = vote
  role.settled = new Map(role.settled).set(from, vote)
  const isThisRound = round === self.round
  if (isThisRound) role.votes = new Map(role.votes).set(from, vote)
  const agrees = (other: Notification | undefined): boolean => other?.leader === leader && other.peerEpoch === peerEpoch
  const inRound = isThisRound && self.vote.leader === leader ? supporters(self, role, env) : []
  const outside = voters(env).filter((id) => agrees(role.settled.get(id)))
  const leads = leader === env.self ? isThisRound : role.settled.get(leader)?.state === 'leading'
  const isSettled = leads && (isQuorum(inRound, env) || isQuorum(outside, env))
  env.trace?.('vote.settled', isSettled, { leader })
  if (!isSettled) return null
  self.round = round
  if (leader !== env.self) self.firstVote = null
  self.vote = { leader, zxid, peerEpoch }
  return leader
}
