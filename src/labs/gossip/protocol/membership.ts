import { type Env, ms, type ProcessId, toMs } from '../../../kit/index.ts'
import { since7 } from '../legacy/versions.ts'
import { withOneMore } from './probe-order.ts'
import type { Member, MemberList } from './member-list.ts'
import { type News, standingIn } from './messages.ts'
import { recordDeath } from './missed.ts'
import type { Standing } from './roster.ts'
import { broadcast } from './sending.ts'
import { MAX_TABLE, type ServerState, type Suspicion, writable } from './state.ts'
import { remainingSuspicionTime, suspicionTimeout } from './timing.ts'
import type { Gossip } from '../types.ts'

/**
 * Applies an update about a member, which may be this server (SWIM §4.2; memberlist `state.go`). alive(i) overrides
 * anything older; suspect(i) overrides alive(≤ i); dead(i) overrides alive and suspect (≤ i). An update that changes a
 * belief is gossiped on.
 */
export function hear(self: ServerState, from: ProcessId, news: News, env: Env<Gossip>): void {
  if (self.members.slots > MAX_TABLE) return apply(self, news, env)
  const before = self.members.get(news.node)
  apply(self, news, env)
  // Repeats would soon hide every comparison that is worth seeing.
  if (before?.incarnation === news.incarnation && before.standing === standingIn(news)) return
  const others = self.compared.filter((one) => one.news.node !== news.node)
  self.compared = [...others, { from, news, before, after: self.members.get(news.node) }]
}

/** A row as the news that `teller` would spread. */
export const newsOf = (node: ProcessId, { standing, incarnation }: Omit<Member, 'since'>, teller: ProcessId): News =>
  standing === 'alive'
    ? { type: 'alive', node, incarnation }
    : {
        type: standing === 'suspect' ? 'suspect' : 'dead',
        node,
        incarnation,
        from: standing === 'left' ? node : teller,
      }

function apply(self: ServerState, update: News, env: Env<Gossip>): void {
  switch (update.type) {
    case 'alive':
      return hearAlive(self, update.node, update.incarnation, env)
    case 'suspect':
      return hearSuspect(self, update.node, update.incarnation, update.from, env)
    case 'dead':
      return hearDead(self, update.node, update.incarnation, update.from, env)
  }
}

export function hearAlive(self: ServerState, node: ProcessId, incarnation: number, env: Env<Gossip>): void {
  if (node === env.self) {
    // The update is about this server before a restart, so it must announce a higher incarnation.
    const isOld = incarnation <= self.incarnation
    env.trace?.('alive.old', isOld, { node, incarnation, row: self.members.get(node) })
    if (!isOld && isMember(self)) refute(self, incarnation, 'alive', node, env)
    return
  }
  const member = self.members.get(node)
  const isOld = member !== undefined && !isNews(member, incarnation, env)
  env.trace?.('alive.old', isOld, { node, incarnation, row: member })
  if (isOld) return
  env.trace?.('alive.take', true, { node, incarnation, row: member })
  dropSuspicion(self, node, env)
  broadcast(self, { type: 'alive', node, incarnation }, env)
  believe(self, node, 'alive', incarnation, env)
}

export function hearSuspect(
  self: ServerState,
  node: ProcessId,
  incarnation: number,
  from: ProcessId,
  env: Env<Gossip>,
): void {
  const member = self.members.get(node)
  const isOld = member === undefined || incarnation < member.incarnation
  env.trace?.('suspect.old', isOld, { node, incarnation, row: member })
  if (isOld) return
  const suspicion = self.suspicions.get(node)
  env.trace?.('suspect.again', suspicion !== undefined, { node })
  if (suspicion !== undefined) {
    if (confirm(self, node, suspicion, from, env)) broadcast(self, { type: 'suspect', node, incarnation, from }, env)
    return
  }
  const isGone = member.standing !== 'alive'
  env.trace?.('suspect.gone', isGone, { node, row: member })
  if (isGone) return
  if (node === env.self) return refute(self, incarnation, 'suspect', from, env)
  env.trace?.('suspect.take', true, { node, incarnation, row: member })
  broadcast(self, { type: 'suspect', node, incarnation, from }, env)
  believe(self, node, 'suspect', incarnation, env)
  suspect(self, node, from, env)
  self.tally.suspicions++
  env.note({ type: 'suspects', node, incarnation, by: from })
}

export function hearDead(
  self: ServerState,
  node: ProcessId,
  incarnation: number,
  from: ProcessId,
  env: Env<Gossip>,
): void {
  const member = self.members.get(node)
  const isOld = member === undefined || incarnation < member.incarnation
  env.trace?.('dead.old', isOld, { node, incarnation, row: member })
  if (isOld) return
  dropSuspicion(self, node, env)
  const isGone = member.standing === 'dead' || member.standing === 'left'
  env.trace?.('dead.gone', isGone, { node, row: member })
  if (isGone) return
  if (node === env.self && self.phase !== 'leaving') return refute(self, incarnation, 'dead', from, env)
  env.trace?.('dead.take', true, { node, incarnation, row: member, from })
  broadcast(self, { type: 'dead', node, incarnation, from }, env)
  recordDeath(self, node, env.elapsed())
  believe(self, node, from === node ? 'left' : 'dead', incarnation, env)
}

/**
 * Merges another server's member list. A member that is dead there only becomes a suspect here, so that it can refute.
 * A leave is accepted as it is (memberlist `state.go`, mergeState).
 */
export function merge(self: ServerState, from: ProcessId, theirs: MemberList, env: Env<Gossip>): void {
  for (const [node, row] of self.members.news(theirs)) {
    const softens = row.standing === 'dead' && !env.config.mistakes.pushPullKills
    hear(self, from, newsOf(node, softens ? { ...row, standing: 'suspect' } : row, env.self), env)
  }
}

/** Declares a suspect dead, because it did not refute in time. */
export function onSuspicionTimeout(self: ServerState, node: ProcessId, env: Env<Gossip>): void {
  const suspicion = self.suspicions.get(node)
  const member = self.members.get(node)
  if (suspicion === undefined || member?.standing !== 'suspect') return
  const { incarnation } = member
  const { confirmations, startedAt: since } = suspicion
  env.trace?.('timeout.dead', true, { node, incarnation })
  self.tally.deaths++
  env.note({ type: 'declares', node, incarnation, confirmations, since })
  hearDead(self, node, incarnation, env.self, env)
}

/** Announces an incarnation higher than the accused one, and worsens its own health score. */
export function refute(
  self: ServerState,
  accused: number,
  of: 'alive' | 'suspect' | 'dead',
  by: ProcessId,
  env: Env<Gossip>,
): void {
  const refutes = !env.config.mistakes.noRefutation
  const raised = Math.max(self.incarnation, accused) + 1
  env.trace?.('self.refute', refutes, { standing: of, incarnation: accused, raised })
  if (!refutes) return
  self.incarnation = raised
  self.tally.refutations++
  applyHealth(self, 1, env)
  believe(self, env.self, 'alive', self.incarnation, env)
  env.note({ type: 'refutes', incarnation: self.incarnation, accused: of, by })
  broadcast(self, { type: 'alive', node: env.self, incarnation: self.incarnation }, env)
}

/** Changes the local health score, within 0 and its limit (memberlist `awareness.go`). */
export function applyHealth(self: ServerState, delta: number, env: Env<Gossip>): void {
  const { localHealth, maxHealth } = env.config
  if (localHealth) self.score = Math.max(0, Math.min(maxHealth - 1, self.score + delta))
  else if (since7.resetsHealth(env)) self.score = 0
}

/** Records a belief. A new member is added to the probe order at once. */
export function believe(
  self: ServerState,
  node: ProcessId,
  standing: Standing,
  incarnation: number,
  env: Env<Gossip>,
): void {
  const before = self.members.get(node)
  const stays = before?.standing === standing
  const since = stays ? before.since : env.elapsed()
  const { slots } = self.members
  self.members = self.members.with(node, { standing, incarnation, since })
  if (self.members.slots > slots) {
    self.order = withOneMore(self.order, () => env.random())
    self.upcoming = -1
  }
  self.touched = [...self.touched, node]
  if (standing === 'dead') self.lost = self.lost.size === 0 ? new Set([node]) : self.lost.add(node)
  else if (standing !== 'suspect') self.lost.delete(node)
  if (stays || node === env.self) return
  env.note({ type: 'believes', node, standing, incarnation, before: before?.standing ?? 'unknown' })
}

export const isMember = (self: ServerState): boolean => self.phase === 'member' || self.phase === 'joining'

/** An alive message counts if it is of a later incarnation. */
function isNews({ incarnation }: Member, heard: number, { config }: Env<Gossip>): boolean {
  return config.mistakes.believeOldNews ? heard !== incarnation : heard > incarnation
}

/**
 * Starts a suspicion timer. It expects k = mult − 2 confirmations, or none if the cluster is too small. Each
 * confirmation shortens the timeout, from the maximum towards the minimum.
 */
export function suspect(self: ServerState, node: ProcessId, from: ProcessId, env: Env<Gossip>): void {
  const { suspicionMult, suspicionMaxMult, probeInterval, dynamicSuspicion, mistakes } = env.config
  const { known } = self.members
  const wanted = Math.max(0, suspicionMult - 2)
  const hopedFor = dynamicSuspicion && known - 2 >= wanted ? wanted : 0
  const min = ms(suspicionTimeout(suspicionMult, known, toMs(probeInterval)))
  const max = suspicionMaxMult * min
  const startedAt = env.elapsed()
  self.suspicions = writable(self.suspicions)
  self.suspicions.set(node, { from: [from], confirmations: 0, hopedFor, startedAt, min, max })
  if (!mistakes.waitForConfirmation) env.setTimer(`suspect ${node}`, hopedFor === 0 ? min : max)
}

/** Counts a confirmation and shortens the timeout. Returns false for a repeated or surplus one. */
function confirm(self: ServerState, node: ProcessId, it: Suspicion, from: ProcessId, env: Env<Gossip>): boolean {
  if (it.confirmations >= it.hopedFor || it.from.includes(from)) return false
  const confirmations = it.confirmations + 1
  self.suspicions.set(node, { ...it, from: [...it.from, from], confirmations })
  const passed = toMs(env.elapsed() - it.startedAt)
  const left = ms(remainingSuspicionTime(confirmations, it.hopedFor, passed, toMs(it.min), toMs(it.max)))
  env.setTimer(`suspect ${node}`, Math.max(0, left))
  env.note({ type: 'confirms', node, by: from, confirmations })
  return true
}

function dropSuspicion(self: ServerState, node: ProcessId, env: Env<Gossip>): void {
  if (self.suspicions.delete(node)) env.cancelTimer(`suspect ${node}`)
}
