import type { Env, ProcessId } from '../../../../kit/index.ts'
import { since4, since6 } from '../../legacy/versions.ts'
import type { Raft } from '../../types.ts'
import { sendEarly } from '../leadership/send-early.ts'
import type { JoinReply, JoinRequest } from '../messages.ts'
import { withHeader } from '../recovery/cluster.ts'
import type { ServerState } from '../state.ts'
import { votersOf } from '../voters.ts'
import type { JoinAs } from './conf-change.ts'
import { isVoter, membersOf } from './config-entry.ts'
import { changeConfig, changeRefusal } from './membership.ts'
import type { PlacedConfig } from './placed-configs.ts'

/** Sends a join request to the known leader, or else to any server. Retries until it has joined. */
export function askToJoin(self: ServerState, as: JoinAs, env: Env<Raft>): void {
  self.joining = as
  self.joiningSince = env.elapsed()
  env.note({ type: 'asksToJoin', as })
  ask(self, self.leaderId ?? randomServer(self, env), env)
}

/** Retries after a timeout or refusal. */
export function askToJoinAgain(self: ServerState, env: Env<Raft>): void {
  if (self.joining === null) return
  if (hasJoined(self, env.self, self.joining) && (!since4.retriesJoinUntilHeard(env) || heardSinceAsking(self, env)))
    self.joining = null
  else ask(self, self.leaderId ?? randomServer(self, env), env)
}

/** Only the leader adds servers. Others reply with a leader hint. */
export function onJoinRequest(self: ServerState, from: ProcessId, { as }: JoinRequest, env: Env<Raft>): void {
  if (since4.resumesPromotions(env) && as === 'voter' && self.role === 'leader') promoteLater(self, from, env)
  const isMember = hasJoined(self, from, as) || self.promoting.includes(from)
  const type = as === 'voter' ? 'addVoter' : 'addLearner'
  const request = { op: 'simple', changes: [{ type, id: from }] } as const
  if (self.role === 'leader' && !isMember && changeRefusal(self, request, env) === null)
    changeConfig(self, request, env)
  const leaderHint = self.role === 'leader' ? null : self.leaderId
  sendEarly(self, from, { type: 'JoinReply', accepted: self.role === 'leader', leaderHint }, env)
}

export function onJoinReply(self: ServerState, from: ProcessId, { leaderHint }: JoinReply, env: Env<Raft>): void {
  if (self.joining !== null && leaderHint !== null && leaderHint !== from) ask(self, leaderHint, env)
}

function ask(self: ServerState, server: ProcessId, env: Env<Raft>): void {
  if (self.joining === null) return
  if (server !== env.self) env.send(server, withHeader({ type: 'JoinRequest', as: self.joining }, self))
  const { clientRetry, electionTimeoutMin, waitForLeader } = env.config
  // With `waitForLeader`, `clientRetry` may be seconds, which is too long for a join.
  env.setTimer('join', waitForLeader ? Math.min(clientRetry, electionTimeoutMin) : clientRetry, {
    types: ['JoinReply'],
    asked: ['JoinRequest'],
  })
}

/**
 * Whether a leader has contacted it after it asked. Its log is not enough, because a removed server may not know of the
 * removal.
 */
const heardSinceAsking = ({ leaderCurrentUntil, joiningSince }: ServerState, { config }: Env<Raft>): boolean =>
  leaderCurrentUntil - config.electionTimeoutMin > joiningSince

/** Resumes a promotion begun under an earlier leader. The learner must still catch up first. */
function promoteLater(self: ServerState, id: ProcessId, env: Env<Raft>): void {
  const { learners } = since6.promotesLoggedLearners(env) ? (self.configs.at(-1) as PlacedConfig).config : self.config
  if (env.config.catchUpFirst && learners.includes(id) && !self.promoting.includes(id))
    self.promoting = [...self.promoting, id]
}

/** Picks a server at random, so that retries do not stick to a crashed one. The known voters may all be gone. */
function randomServer(self: ServerState, env: Env<Raft>): ProcessId {
  const among = since4.joinsViaAnyServer(env) ? env.peers('server').filter((id) => id !== env.self) : votersOf(self)
  return among[Math.floor(env.random() * among.length)] ?? env.self
}

function hasJoined({ config }: ServerState, id: ProcessId, as: JoinAs): boolean {
  return as === 'voter' ? isVoter(config, id) : membersOf(config).includes(id)
}
