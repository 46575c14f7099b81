import type { Awaited, Env, Micros, ProcessId } from '../../../../kit/index.ts'
import { since4, since9 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { becomeFollower } from '../role.ts'
import type { ServerState } from '../state.ts'
import { quorumValue } from '../voters.ts'

/*
 * Tracks contact between leader and followers. Every AppendEntries carries a round: the leader's clock at the
 * broadcast. Replies echo it, so the leader knows when a quorum last followed it, regardless of network delays.
 */

/** A new round number: the server's clock, made strictly increasing. */
export function nextRound(self: ServerState, env: Env<Raft>): Micros {
  self.round = Math.max(env.elapsed(), self.round + 1)
  return self.round
}

/** Records that a follower acknowledged this leader in this round. */
export function onAnswered(
  self: ServerState,
  from: ProcessId,
  { term, round }: { term: number; round: Micros },
  env: Env<Raft>,
): void {
  if (self.role !== 'leader' || term !== self.currentTerm) return
  if (round > (self.answered[from] ?? 0)) self.answered[from] = round
  const progress = env.config.checkQuorum ? self.progress.get(from) : undefined
  if (progress !== undefined) progress.heardAt = env.elapsed()
}

/** The latest round that a quorum has answered; the leader itself needs no message. */
export function quorumRound(self: ServerState, env: Pick<Env<Raft>, 'self' | 'config'>): Micros {
  return quorumValue(self, env, (id) => (id === env.self ? Number.POSITIVE_INFINITY : (self.answered[id] ?? 0)))
}

/** Records contact with the leader, which stays current for the minimum election timeout (thesis §4.2.3). */
export function heardFromLeader(self: ServerState, env: Env<Raft>): void {
  self.leaderCurrentUntil = env.elapsed() + env.config.electionTimeoutMin
}

/** Whether this server is the leader or has heard from its leader recently (etcd raft's `inLease`). */
export function leaderIsCurrent(self: ServerState, env: Env<Raft>): boolean {
  if (self.role === 'leader') return true
  return env.elapsed() < self.leaderCurrentUntil && (self.leaderId !== null || keepsPromise(self, env))
}

/**
 * A server forgets its leader when it campaigns, learns of a later term or restarts. It must still refuse to vote if that
 * leader may hold a lease (thesis §6.4.1). A forced campaign ends the promise, unless the cluster reads by lease.
 */
function keepsPromise({ role }: ServerState, env: Env<Raft>): boolean {
  if (!since9.forgetsLeader(env)) return true
  return allowsLeases(env) && (role === 'follower' || env.config.readMode === 'lease')
}

/** A single read may ask for a lease, except in etcd. Its servers keep no promise unless the cluster reads by lease. */
export function allowsLeases(env: Env<Raft>): boolean {
  const { checkQuorum: hasPromises, periodicQuorumCheck: isEtcd, readMode } = env.config
  return hasPromises && (!isEtcd || readMode === 'lease' || !since9.forgetsLeader(env))
}

/**
 * “A leader steps down if an election timeout elapses without a successful round of heartbeats to a majority” (thesis
 * §6.2). Starts that timer if needed. Check-quorum can be enabled in the middle of a term.
 */
export function watchQuorum(self: ServerState, env: Env<Raft>): void {
  if (env.config.checkQuorum && !self.watchesQuorum && since4.hasQuorumTimer(env))
    awaitQuorum(self, contactTimeout(env), env)
}

/** Steps down if no quorum has answered for an election timeout. Otherwise waits for the next check. */
export function checkQuorum(self: ServerState, env: Env<Raft>): void {
  self.watchesQuorum = false
  if (!env.config.checkQuorum || self.role !== 'leader') return
  const left = Math.max(lastContact(self, env), self.ledSince) + contactTimeout(env) - env.elapsed()
  const isAlone = left <= 0
  env.trace?.('leader.quorum', isAlone, { timeout: contactTimeout(env) })
  const wait = env.config.periodicQuorumCheck ? contactTimeout(env) : Math.min(left, contactTimeout(env))
  if (!isAlone) return awaitQuorum(self, wait, env)
  self.leaderId = null
  becomeFollower(self, env.self, env)
}

/** etcd goes by the arrival of a reply (`RecentActive`), so a long round trip does not depose its leader. */
function lastContact(self: ServerState, env: Env<Raft>): Micros {
  if (!env.config.periodicQuorumCheck) return quorumRound(self, env)
  return quorumValue(self, env, (id) => self.progress.get(id)?.heardAt ?? Infinity)
}

function awaitQuorum(self: ServerState, after: Micros, env: Env<Raft>): void {
  self.watchesQuorum = true
  env.setTimer('quorum', after, FOLLOWER_REPLIES)
}

const contactTimeout = ({ config }: Env<Raft>): Micros =>
  config.periodicQuorumCheck ? config.electionTimeoutMin : config.electionTimeoutMax

const FOLLOWER_REPLIES: Awaited = Object.freeze({
  types: ['AppendEntriesReply', 'InstallSnapshotReply'],
  asked: ['AppendEntries', 'InstallSnapshot'],
})

/**
 * Whether the leader holds a read lease (thesis §6.4.1). The lease starts with the last round that a quorum answered
 * and lasts for the minimum election timeout, reduced by the clock drift bound. A leadership transfer voids it, because
 * that election does not wait (§3.10).
 */
export const holdsLease = (self: ServerState, env: Env<Raft>): boolean =>
  allowsLeases(env) && env.elapsed() < leaseEnd(self, env)

/** When the lease ends, on the leader's clock; 0 without one. */
export function leaseEnd(self: ServerState, env: Pick<Env<Raft>, 'self' | 'config'>): Micros {
  const { config } = env
  if (!config.checkQuorum || self.transfer !== null || self.leaseVoid) return 0
  const drift = config.mistakes.leaseIgnoresDrift ? 0 : config.clockDriftBound
  const length = Math.floor((config.electionTimeoutMin * 100) / (100 + drift))
  return quorumRound(self, env) + length
}
