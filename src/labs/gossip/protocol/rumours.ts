import { type Env, LayeredMap, Log, type ProcessId } from '../../../kit/index.ts'
import { type GossipConfig, paceOf } from './config.ts'
import { broadcast, mayPassOn, pick, sendDatagram, untilGossip } from './sending.ts'
import { newerWrite } from './stamps.ts'
import type { Rumour, ServerState } from './state.ts'
import type { Gossip } from '../types.ts'

/**
 * Starts a rumour. It spreads through memberlist's queue (Serf's user events) or by a classic protocol of Demers et al.
 * 1987 §1.4: one partner per cycle, with feedback and a counter.
 */
export function tell(self: ServerState, rumour: string, env: Env<Gossip>): boolean {
  if (self.rumours.has(rumour)) return false
  env.note({ type: 'tells', rumour })
  learn(self, rumour, env.self, env)
  return true
}

/** Learns a rumour from another server. Returns false if it was already known. */
export function hearRumour(self: ServerState, rumour: string, from: ProcessId, env: Env<Gossip>): boolean {
  const isKnown = self.rumours.has(rumour)
  env.trace?.('rumour.known', isKnown, { rumour })
  if (isKnown) return false
  env.trace?.('rumour.learn', true, { rumour, from })
  env.note({ type: 'hears', rumour, from })
  learn(self, rumour, from, env)
  return true
}

export const mustStartAsking = (self: ServerState, config: GossipConfig): boolean => !self.asking && asks(config)

/** Starts the pull cycle, if the rumour mode pulls and the cycle is not running. */
export function startAsking(self: ServerState, env: Env<Gossip>): void {
  if (!mustStartAsking(self, env.config)) return
  self.asking = true
  env.setTimer('rumour', untilGossip(self, env.config.rumourInterval, env))
}

/** One cycle: pushes hot rumours to a random partner, pulls from it, or both. */
export function onRumourTick(self: ServerState, env: Env<Gossip>): void {
  const { rumourMode, rumourInterval } = env.config
  self.asking = asks(env.config)
  countRedundantCycle(self, env)
  const { hot } = self
  if (hot.length > 0 || asks(env.config)) {
    env.setTimer('rumour', untilGossip(self, rumourInterval, env))
    const rumours = rumourMode === 'pull' ? [] : due(self, hot, env)
    const [to] = pick(self, 1, ({ standing }) => standing === 'alive', env)
    if (to === undefined) return
    env.trace?.('round.push', rumours.length > 0, { node: to, rumours })
    env.trace?.('round.pull', self.asking, { node: to })
    sendDatagram(self, to, { type: 'Rumours', rumours, ask: asks(env.config) }, env)
  }
}

export function onRumours(
  self: ServerState,
  from: ProcessId,
  { rumours, ask }: { rumours: readonly string[]; ask: boolean },
  env: Env<Gossip>,
): void {
  const mine = ask ? due(self, self.hot, env).filter((rumour) => !rumours.includes(rumour)) : []
  const fresh = rumours.filter((rumour) => hearRumour(self, rumour, from, env))
  const known = rumours.filter((rumour) => !fresh.includes(rumour))
  if (rumours.length > 0) sendDatagram(self, from, { type: 'Feedback', known, fresh }, env)
  if (mine.length > 0) sendDatagram(self, from, { type: 'Rumours', rumours: mine, ask: false }, env)
}

/**
 * Counts redundant transmissions. A push counts each partner that already knew. A pull counts a whole cycle, and only
 * if no partner needed the rumour (Demers et al. 1987, Table 3).
 */
export function onFeedback(
  self: ServerState,
  { known, fresh }: { known: readonly string[]; fresh: readonly string[] },
  env: Env<Gossip>,
): void {
  const counts = env.config.rumourMode === 'push'
  for (const rumour of known) {
    change(self, rumour, (it) => (counts ? { ...it, vain: it.vain + 1 } : { ...it, known: true }))
    if (counts) loseInterest(self, rumour, env)
  }
  for (const rumour of fresh) change(self, rumour, (it) => ({ ...it, needed: true }))
}

/** Whether the server has yet to finish passing this rumour on. */
export const isGossiping = (self: ServerState, rumour: string): boolean =>
  self.hot.includes(rumour) || self.events.has({ type: 'rumour', rumour })

const due = (self: ServerState, rumours: readonly string[], env: Env<Gossip>): string[] =>
  rumours.filter((rumour) => mayPassOn(self, rumour, env.config.rumourInterval, env))

const asks = ({ rumourMode }: GossipConfig): boolean => rumourMode === 'pull' || rumourMode === 'push-pull'

function learn(self: ServerState, rumour: string, from: ProcessId, env: Env<Gossip>): void {
  const classic = env.config.rumourMode !== 'memberlist'
  const heardAt = env.elapsed()
  if (self.rumours.size === 0) [self.rumours, self.heard] = [new LayeredMap(), new Log()]
  self.rumours.set(rumour, { heardAt, from, pace: paceOf(env.config), vain: 0, needed: false, known: false })
  self.heard.append(rumour)
  self.newestWrite = newerWrite(self.newestWrite, rumour)
  if (classic) self.hot = [...self.hot, rumour]
  if (!classic) broadcast(self, { type: 'rumour', rumour }, env)
  else if (!asks(env.config)) env.setTimer('rumour', untilGossip(self, env.config.rumourInterval, env))
}

/** Ends a pull cycle: raises the counter of each rumour that no partner needed, and resets the others. */
function countRedundantCycle(self: ServerState, env: Env<Gossip>): void {
  for (const rumour of self.hot) {
    const { needed, known, vain } = self.rumours.get(rumour) as Rumour
    if (!needed && !known) continue
    const count = env.config.rumourMode === 'push' ? vain : needed ? 0 : vain + 1
    change(self, rumour, (it) => ({ ...it, vain: count, needed: false, known: false }))
    loseInterest(self, rumour, env)
  }
}

function loseInterest(self: ServerState, rumour: string, env: Env<Gossip>): void {
  const it = self.rumours.get(rumour)
  if (it === undefined || it.vain < env.config.rumourInterest || !self.hot.includes(rumour)) return
  self.hot = self.hot.filter((one) => one !== rumour)
  env.note({ type: 'losesInterest', rumour })
}

function change(self: ServerState, rumour: string, to: (it: Rumour) => Rumour): void {
  const it = self.rumours.get(rumour)
  if (it !== undefined) self.rumours.set(rumour, to(it))
}
