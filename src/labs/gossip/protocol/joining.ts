import { type Env, ms, type ProcessId, toMs } from '../../../kit/index.ts'
import { newsInterval } from './config.ts'
import type { MemberList } from './member-list.ts'
import { hearDead, isMember, merge } from './membership.ts'
import { since3, since4, since6, since7 } from '../legacy/versions.ts'
import { isGossiping } from './rumours.ts'
import { pick, sendStream } from './sending.ts'
import type { ServerState } from './state.ts'
import { pushPullScale } from './timing.ts'
import type { Gossip } from '../types.ts'
import type { Update } from './messages.ts'

/** Joining, leaving and periodic push/pull. */

/** Sends the full member list to the seeds, or to `via`. */
export function join(self: ServerState, env: Env<Gossip>, via?: ProcessId): void {
  const seeds = via === undefined ? seedsOf(env) : [via]
  env.note({ type: 'joins', seeds })
  // The only seed has nobody to wait for: it is a cluster of one until somebody calls it.
  if (seeds.length === 0 && self.phase === 'joining' && since6.sharesSeeds(env)) self.phase = 'member'
  for (const seed of seeds) offer(self, seed, true, env)
  if (self.phase !== 'joining') return
  if (env.config.joinRetry > 0 || since7.followsJoinRetry(env)) env.setTimer('join', env.config.joinRetry || IDLE)
}

/** No seed has answered in time. */
export function onJoinTimeout(self: ServerState, env: Env<Gossip>): void {
  if (!since7.followsJoinRetry(env)) return join(self, env)
  if (self.phase !== 'joining') return
  if (env.config.joinRetry > 0) join(self, env)
  else env.setTimer('join', IDLE)
}

/** The first servers of the cluster, excluding this one. */
export function seedsOf(env: Pick<Env<Gossip>, 'self' | 'config' | 'peers' | 'labVersion'>): readonly ProcessId[] {
  const { seeds } = env.config
  const others = env
    .peers('server')
    .slice(0, since6.sharesSeeds(env) ? seeds : seeds + 1)
    .filter((name) => name !== env.self)
  return others.slice(0, seeds)
}

export function onPushPullTick(self: ServerState, env: Env<Gossip>): void {
  schedulePushPull(self, env)
  const { staggered } = self
  self.staggered = true
  if (!staggered || env.config.pushPullInterval === 0) return
  const [to] = pick(self, 1, ({ standing }) => standing === 'alive', env)
  if (to !== undefined) offer(self, to, false, env)
}

/** The interval grows with the cluster size. */
export function schedulePushPull(self: ServerState, env: Env<Gossip>): void {
  const { pushPullInterval } = env.config
  env.setTimer(
    'pushPull',
    ms(pushPullScale(toMs(pushPullInterval === 0 ? IDLE : pushPullInterval), self.members.known)),
  )
}

/** Replies with its member list as it was before the merge, and merges the received list. */
export function onPushPull(
  self: ServerState,
  from: ProcessId,
  message: { members: MemberList; reply: boolean },
  env: Env<Gossip>,
): void {
  if (!message.reply) {
    sendStream(self, from, { type: 'PushPull', members: self.members.share(), join: false, reply: true }, env)
  }
  merge(self, from, message.members, env)
  if (env.config.pushPullRumours) sendRumours(self, from, env)
  if (!message.reply || self.phase !== 'joining') return
  self.phase = 'member'
  env.cancelTimer('join')
  env.note({ type: 'joined', via: from, known: self.members.known })
}

/** Serf keeps this many recent user events (`EventBuffer`). */
const RECENT_RUMOURS = 512

/** Anti-entropy: sends the recent rumours, however often they have been told. It must not overtake the rounds. */
function sendRumours(self: ServerState, to: ProcessId, env: Env<Gossip>): void {
  const recent: Update[] = []
  for (let i = self.heard.length - 1; i >= 0 && recent.length < RECENT_RUMOURS; i--) {
    const rumour = self.heard.at(i) as string
    if (!env.config.rounds || !isGossiping(self, rumour)) recent.push({ type: 'rumour', rumour })
  }
  if (recent.length > 0) sendStream(self, to, { type: 'Gossip', updates: recent.toReversed() }, env)
}

/** Announces that it is leaving, which skips suspicion. Shuts down after its queued updates have been sent. */
export function leave(self: ServerState, env: Env<Gossip>): void {
  self.phase = 'leaving'
  self.leftAt = env.elapsed()
  env.note({ type: 'leaves' })
  hearDead(self, env.self, self.incarnation, env.self, env)
  env.setTimer('leave', PROPAGATE)
}

export function onLeaveTick(self: ServerState, env: Env<Gossip>): void {
  const waited = env.elapsed() - self.leftAt
  if (self.news.length > 0 && waited < env.config.leaveTimeout) {
    env.setTimer('leave', newsInterval(env.config))
    return
  }
  self.phase = 'left'
  self.probe = null
  for (const timer of ['probe', 'gossip', 'pushPull', 'join', 'reconnect', 'rumour'] as const) env.cancelTimer(timer)
  for (const node of self.suspicions.keys()) env.cancelTimer(`suspect ${node}`)
  for (const seq of self.relays.keys()) env.cancelTimer(`relay ${seq >>> 0}`)
  env.note({ type: 'gone' })
  if (!since4.exitsAfterLeaving(env)) return
  env.persist({ hasLeft: true })
  env.exit()
}

/**
 * Reconnects to a random lost member, with a probability that grows with their number (`serf.go`, reconnect). This
 * reunites two halves that have forgotten each other.
 */
export function onReconnectTick(self: ServerState, env: Env<Gossip>): void {
  const { reconnectInterval } = env.config
  scheduleReconnect(env)
  if (reconnectInterval === 0 || self.lost.size === 0) return
  const alive = since3.reconnectsByAliveCount(env) ? aliveIn(self.members) : self.members.known - self.lost.size
  if (env.random() > self.lost.size / Math.max(1, alive)) return
  const to = [...self.lost][Math.floor(env.random() * self.lost.size)] as ProcessId
  env.note({ type: 'reconnects', to })
  offer(self, to, true, env)
}

function aliveIn(members: MemberList): number {
  let gone = 0
  for (const [, { standing }] of members.changed()) if (standing === 'dead' || standing === 'left') gone++
  return members.known - gone
}

function scheduleReconnect(env: Env<Gossip>): void {
  env.setTimer('reconnect', env.config.reconnectInterval === 0 ? IDLE : env.config.reconnectInterval)
}

/** Serf LeavePropagateDelay. */
const PROPAGATE = ms(1000)
/** How often a server checks whether a disabled feature has been enabled. */
const IDLE = ms(30_000)

function offer(self: ServerState, to: ProcessId, joining: boolean, env: Env<Gossip>): void {
  if (!isMember(self)) return
  sendStream(self, to, { type: 'PushPull', members: self.members.share(), join: joining, reply: false }, env)
}
