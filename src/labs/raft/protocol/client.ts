import { type Env, homeServer, leaderClient, type ProcessId } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { keepsToItsSite } from './config.ts'
import type { ReadMode } from './messages.ts'
import type { Operation } from './operations.ts'
import { headerOf } from './recovery/cluster.ts'
import type { ClientState } from './state.ts'
import { commandText } from './store.ts'

/** A client follows redirects to the leader, and retries with the same serial number (thesis §6.2, §6.3). */
export const client = leaderClient<Raft, ClientState>({
  requests: ['ClientRequest'],
  replies: ['ClientReply', 'NotLeader'],
  timers: { retry: 'retry', deadline: 'timeout' },
  retryAfter: (config, { direct }) => (direct === true ? null : config.clientRetry),
  deadline: (config) => config.clientTimeout,
  start: () => ({ kind: 'client', leader: null, current: null, waiting: [], last: null }),

  firstServer(what, env) {
    const mode = readModeOf(what, env)
    return what.via ?? (mode === null || goesToLeader(mode, env) || keepsToItsSite(env.config) ? null : homeServer(env))
  },

  request({ id: operation, serial, what }, env) {
    const read = readModeOf(what, env)
    return { type: 'ClientRequest', operation, client: env.self, serial, command: what.command, read }
  },

  reply(from, message, env) {
    if (message.type === 'NotLeader') return { type: 'redirect', serial: message.serial, leader: message.leaderHint }
    if (message.type !== 'ClientReply') return null
    const { serial, result, served } = message
    const { cluster } = headerOf(message)
    const outcome = { type: 'ok', result, from, served, ...(cluster && { cluster: cluster.id }) } as const
    return { type: 'answer', serial, outcome, fromLeader: goesToLeader(served.mode, env) }
  },

  redirected({ what, asked, silence }, leader, message) {
    if (!headerOf(message).isLearner)
      return what.direct === true ? { type: 'failed', why: `${asked} is not the leader`, leader } : null
    const why = `${asked} is a learner`
    return silence ? { type: 'unknown', why } : { type: 'failed', why, byLearner: true }
  },

  timedOut({ asked, refused, silence, what }) {
    if (!refused || silence) return { type: 'unknown', why: `no answer in time; last asked ${asked}` }
    return { type: what.command.type === 'get' ? 'failed' : 'unknown', why: 'every server that was asked refused' }
  },

  onAnswer(self, { what }, outcome) {
    if (outcome.type === 'ok') self.last = { what, outcome }
  },
  onEnd(self, { what, asked }, outcome, env) {
    const isRefused = outcome.type === 'failed' && outcome.byLearner
    if (isRefused || (outcome.type === 'unknown' && keepsToItsSite(env.config))) self.leader = nextAtSite(asked, env)
    self.ended = { what, answered: outcome.type === 'ok', at: env.now() }
  },
  onRedirect: ({ id, asked }, to, env) => env.note({ type: 'redirected', operation: id, from: asked, to }),
  onRetry: ({ id, what, asked }, to, env) =>
    env.note({ type: 'askedAgain', operation: id, text: commandText(what.command), from: asked, to }),
})

/** The operation's read mode; null for a write. */
function readModeOf({ command, read }: Operation, env: Env<Raft>): ReadMode | null {
  return command.type === 'get' ? (read ?? env.config.readMode) : null
}

/** Whether reads in this mode go to the known leader rather than the nearest server. */
function goesToLeader(mode: ReadMode, env: Env<Raft>): boolean {
  return mode !== 'dirty' && mode !== 'followerRead' && env.config.notLeader === 'redirect'
}

function nextAtSite(asked: ProcessId, env: Env<Raft>): ProcessId | null {
  const near = env.peers('server').filter((id) => env.siteOf?.(id) === env.siteOf?.(env.self))
  return near[(near.indexOf(asked) + 1) % near.length] ?? null
}
