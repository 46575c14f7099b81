import { type Env, type Micros, ms, type Place, type ProcessId, SECOND } from '../../../../kit/index.ts'
import * as v7 from '../../legacy/v7.ts'
import { since7, since8 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { sendEarly } from '../leadership/send-early.ts'
import type { Message } from '../messages.ts'
import { headerOf, withHeader } from '../recovery/cluster.ts'
import { messagesFrom, resetElectionTimer } from '../role.ts'
import { type ServerState, stableOf } from '../state.ts'
import { membersOf } from './config-entry.ts'
import { knows } from './configuration.ts'
import { type Identity, isSameIdentity } from './identity.ts'

/* What the setting `strictMembers` adds. */

/** Such a server serves only dirty reads, and cannot be forced into a new cluster. */
export const isStrictLearner = (
  { config }: ServerState,
  place: Pick<Place<Raft>, 'self' | 'config' | 'labVersion'>,
): boolean => since7.hasStrictMembers(place) && config.learners.includes(place.self)

/** etcd's `BootstrapTimeoutEffective`. */
const BOOTSTRAP_TIMEOUT = SECOND
/** The timeout of etcd's `GetClusterFromRemotePeers`. */
const JOIN_TIMEOUT = 10 * SECOND
/** etcd asks over TCP, which repeats a lost packet. */
const ASK_EVERY = ms(200)

/**
 * A first member without a data directory cannot tell a wipe from the cluster's first start. So it asks its peers
 * whether it has run before, and starts Raft only if none says so in time (etcd's `isMemberBootstrapped`).
 */
export function beginBootstrap(self: ServerState, env: Env<Raft>): void {
  self.asksUntil = env.elapsed() + BOOTSTRAP_TIMEOUT
  continueBootstrap(self, env)
}

/**
 * A replacement asks its peers whether they list it as a member, and exits if none says so in time (etcd's
 * `bootstrapExistingClusterNoWAL`).
 */
export function beginJoin(self: ServerState, env: Env<Raft>): void {
  self.asksUntil = env.elapsed() + JOIN_TIMEOUT
  continueBootstrap(self, env)
}

function continueJoin(self: ServerState, until: Micros, env: Env<Raft>): void {
  if (env.elapsed() >= until) {
    env.note({ type: 'exitedAlone' })
    return env.exit()
  }
  const query = withHeader({ type: 'MemberQuery' }, { identity: self.identity })
  for (const peer of env.peers('server')) if (peer !== env.self) env.send(peer, query)
  env.setTimer('bootstrap', SECOND)
}

/** Answers a replacement if it is a member here. Returns false, because Raft does not see the question. */
export function answerNewcomer(self: ServerState, from: ProcessId, identity: Identity, env: Env<Raft>): false {
  const isListed = membersOf(self.config).includes(from) && knows(self, from, identity)
  if (isListed) sendEarly(self, from, { type: 'MemberReply' }, env)
  return false
}

/** Whether a server that still asks its peers takes this message. For a replacement, a leader's message is an answer too. */
export function hearsWhileAsking(self: ServerState, { type }: Message): boolean {
  if (self.identity !== null && ANSWERS.has(type)) self.asksUntil = null
  return self.asksUntil === null || type === 'Removed'
}

const ANSWERS = new Set<Message['type']>(['MemberReply', 'AppendEntries', 'InstallSnapshot'])

export function continueBootstrap(self: ServerState, env: Env<Raft>): void {
  if (self.asksUntil === null) return
  if (self.identity !== null) return continueJoin(self, self.asksUntil, env)
  if (env.elapsed() < self.asksUntil) {
    for (const peer of self.config.voters) if (peer !== env.self) env.send(peer, { type: 'MemberQuery' })
    return env.setTimer('bootstrap', ASK_EVERY)
  }
  self.asksUntil = null
  self.notYetRun = self.config.voters.filter((id) => id !== env.self)
  env.persist(stableOf(self))
  resetElectionTimer(env, messagesFrom(null))
}

/**
 * A member of etcd announces itself with an entry in the log, so all its peers learn that it has run. Here the leader
 * learns that from the member's first copy, and tells its followers.
 */
export function learnWhoHasRun(self: ServerState, from: ProcessId, message: Message, env: Env<Raft>): void {
  if (self.notYetRun.length === 0) return
  const isFromLeader = message.type === 'AppendEntries' || message.type === 'InstallSnapshot'
  const hasCopied = 'matchIndex' in message && message.matchIndex > 0
  if (!isFromLeader && !hasCopied) return
  const { notYetRun = [] } = headerOf(message)
  const left = self.notYetRun.filter((id) => (isFromLeader ? notYetRun.includes(id) : id !== from))
  if (left.length === self.notYetRun.length) return
  self.notYetRun = left
  env.persist(stableOf(self))
}

/** Makes a member that lost its disk exit, if a peer knows that it has run before. Returns whether that has dealt with the message. */
export function turnsWipedAway(self: ServerState, from: ProcessId, message: Message, env: Env<Raft>): boolean {
  if (!since8.asksBeforeBootstrap(env)) return v7.turnsWipedAway(self, from, message, env)
  const { identity = null, isWiped = false } = headerOf(message)
  if (message.type === 'Removed') {
    // The answer repeats the header of the message that caused it, which an earlier member of this name may have sent.
    if (!isSameIdentity(identity, self.identity) || !isWiped || !self.isWiped) return true
    env.note({ type: 'exitedEmpty', by: from })
    env.exit()
    return true
  }
  const isQuery = message.type === 'MemberQuery'
  const isUnwelcome = isQuery
    ? hasCountedEntries(self, from, null) || (self.log.length > 0 && !self.notYetRun.includes(from))
    : isWiped && hasCountedEntries(self, from, identity)
  if (!isUnwelcome) return false
  env.send(from, withHeader({ type: 'Removed' }, { cluster: self.cluster, identity, isWiped: true }))
  return true
}

/** A member of etcd panics if its leader has counted entries that it lacks. */
const hasCountedEntries = (self: ServerState, id: ProcessId, identity: Identity | null): boolean =>
  self.role === 'leader' && (self.progress.get(id)?.match ?? 0) > 0 && knows(self, id, identity)
