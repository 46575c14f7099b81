// The registry's replicated log: Raft with fixed membership and no compaction.
import { seconds } from '../../../base/units.ts'
import type { Env, ProcessId } from '../../../kernel/types.ts'
import type { Discovery } from '../types.ts'
import type { Change } from './catalog.ts'
import type { LogEntry, Message } from './messages.ts'
import { uniform } from './rules.ts'
import { LEADER_LEASE, type ServerState } from './server-state.ts'

type E = Env<Discovery>
type LogMessage = Extract<Message, { term: number }>
const MAX_ENTRIES = 64

const others = (env: E): ProcessId[] => env.founders('server').filter((id) => id !== env.self)
const termAt = (self: ServerState, length: number): number => self.log[length - 1]?.term ?? 0
const save = ({ term, votedFor, log }: ServerState, env: E) => env.persist({ kind: 'server', term, votedFor, log })

const isMajority = (count: number, env: E): boolean => count * 2 > env.founders('server').length

/** Whether a majority has followed this leader recently, so that no other can have been elected. */
export function holdsLease(self: ServerState, env: E): boolean {
  const recent = Object.values(self.peers).filter(({ heardAt }) => env.elapsed() - heardAt < LEADER_LEASE)
  return self.role === 'leader' && isMajority(recent.length + 1, env)
}

export function awaitLeader(env: E): void {
  env.setTimer('election', uniform(env, seconds(5), seconds(10)), { types: ['Append'] })
}

export function stepDown(self: ServerState, env: E): void {
  if (self.role === 'leader') awaitLeader(env)
  Object.assign(self, { role: 'follower', leader: null, ready: false, peers: {}, machineEnds: {} })
  if (!env.config.mistakes.oldLeaderRevokes) self.leaseEnds = {}
}

export function campaign(self: ServerState, env: E): void {
  Object.assign(self, { role: 'candidate', term: self.term + 1, votedFor: env.self, votes: [], leader: null })
  save(self, env)
  awaitLeader(env)
  const { length } = self.log
  for (const to of others(env))
    env.send(to, { type: 'RequestVote', term: self.term, length, lastTerm: termAt(self, length) })
}

export function propose(self: ServerState, changes: readonly Change[], request: LogEntry['request'], env: E): void {
  self.log = [...self.log, { term: self.term, changes, request }]
  save(self, env)
  replicate(self, env)
}

export function replicate(self: ServerState, env: E): void {
  for (const [to, { next }] of Object.entries(self.peers)) {
    const entries = self.log.slice(next, next + MAX_ENTRIES)
    const { term, commit } = self
    env.send(to, {
      type: 'Append',
      term,
      after: next,
      afterTerm: termAt(self, next),
      entries,
      commit,
      sentAt: env.elapsed(),
    })
  }
}

/** Handles a message of the log, and returns the number of entries that are known to be committed. */
export function receiveLog(self: ServerState, from: ProcessId, message: LogMessage, env: E): number {
  const hasLeader = self.leader !== null && env.elapsed() - self.contactAt < LEADER_LEASE
  // The leader's lease relies on this: a follower in touch with its leader votes for nobody else.
  if (message.type === 'RequestVote' && hasLeader) return self.commit
  if (message.term > self.term) {
    stepDown(self, env)
    Object.assign(self, { term: message.term, votedFor: null })
    save(self, env)
  }
  if (message.type === 'Append') return onAppend(self, from, message, env)
  if (message.term < self.term) return self.commit
  if (message.type === 'Appended') return onAppended(self, from, message, env)
  if (message.type === 'Vote') onVote(self, from, env)
  else {
    const isNewEnough = (message.lastTerm - termAt(self, self.log.length) || message.length - self.log.length) >= 0
    if (!isNewEnough || (self.votedFor ?? from) !== from) return self.commit
    self.votedFor = from
    save(self, env)
    awaitLeader(env)
    env.send(from, { type: 'Vote', term: self.term })
  }
  return self.commit
}

function onVote(self: ServerState, from: ProcessId, env: E): void {
  if (self.role !== 'candidate' || self.votes.includes(from)) return
  self.votes = [...self.votes, from]
  if (!isMajority(self.votes.length + 1, env)) return
  Object.assign(self, { role: 'leader', leader: env.self, contactAt: env.elapsed(), leaseEnds: {} })
  self.peers = Object.fromEntries(
    others(env).map((id) => [id, { next: self.log.length, match: 0, heardAt: -LEADER_LEASE }]),
  )
  env.cancelTimer('election')
  env.note({ type: 'elected', term: self.term })
  propose(self, [], null, env)
}

function onAppend(self: ServerState, from: ProcessId, message: Extract<Message, { type: 'Append' }>, env: E): number {
  const { after, entries, sentAt } = message
  const ok = message.term === self.term && after <= self.log.length && termAt(self, after) === message.afterTerm
  if (message.term === self.term) {
    Object.assign(self, { role: 'follower', leader: from, contactAt: env.elapsed() })
    awaitLeader(env)
  }
  if (ok && entries.some(({ term }, i) => self.log[after + i]?.term !== term)) {
    self.log = [...self.log.slice(0, after), ...entries]
    save(self, env)
  }
  const length = ok ? after + entries.length : self.commit
  env.send(from, {
    type: 'Appended',
    term: self.term,
    ok,
    length,
    sentAt: message.term === self.term ? sentAt : -LEADER_LEASE,
  })
  return Math.min(message.commit, length)
}

function onAppended(
  self: ServerState,
  from: ProcessId,
  message: Extract<Message, { type: 'Appended' }>,
  env: E,
): number {
  const peer = self.peers[from]
  if (peer === undefined) return self.commit
  const match = message.ok ? Math.max(peer.match, message.length) : peer.match
  const heardAt = Math.max(peer.heardAt, message.sentAt)
  self.peers = { ...self.peers, [from]: { next: message.ok ? match : message.length, match, heardAt } }
  const holders = Object.values(self.peers).filter((other) => other.match >= match).length + 1
  return termAt(self, match) === self.term && isMajority(holders, env) ? match : self.commit
}
