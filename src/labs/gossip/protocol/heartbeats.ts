import type { Distribution, Env, Micros, ProcessId } from '../../../kit/index.ts'
import { since5 } from '../legacy/versions.ts'
import type { Gossip } from '../types.ts'
import { type GossipConfig, MAX_WATCHERS } from './config.ts'
import { believe } from './membership.ts'
import { FIRST_INCARNATION } from './roster.ts'
import { sendDatagram } from './sending.ts'
import type { ServerState } from './state.ts'
import { givenRoutes, timeoutOn } from './given-state.ts'

const MAX_ARRIVALS = 24

/** Failure detection by plain heartbeats. The members are fixed, and a watcher keeps its verdicts to itself. */

/** The servers that gossip counters with `id`, and `id` itself. A large cluster is divided into equal groups. */
export function groupOf(id: ProcessId, all: readonly ProcessId[]): ProcessId[] {
  const groups = Math.ceil(all.length / MAX_WATCHERS)
  const own = Math.floor((all.indexOf(id) * groups) / all.length)
  const startOf = (group: number) => Math.ceil((group * all.length) / groups)
  return all.slice(startOf(own), startOf(own + 1))
}

/** The servers to which `id` sends its heartbeats. */
export function watchersOf(id: ProcessId, all: readonly ProcessId[], config: GossipConfig): ProcessId[] {
  const routes = givenRoutes(config)
  const { detector } = config
  if (routes) return routes.flatMap(({ from, to }) => (from === id ? to : []))
  if (detector === 'central') return id === all[0] ? [] : all.slice(0, 1)
  return neighbours(id, all, detector, 1)
}

/** The servers whose heartbeats `id` expects. */
export function watchedBy(id: ProcessId, all: readonly ProcessId[], config: GossipConfig): ProcessId[] {
  const routes = givenRoutes(config)
  const { detector } = config
  if (routes) return routes.flatMap(({ from, to }) => (to === id ? from : []))
  if (detector === 'central') return id === all[0] ? all.slice(1) : []
  return neighbours(id, all, detector, -1)
}

const routeOf = (sender: ProcessId, watcher: ProcessId, config: GossipConfig) =>
  givenRoutes(config)?.find(({ from, to }) => from === sender && to === watcher)

export function givenLatency(
  from: ProcessId,
  to: ProcessId,
  config: GossipConfig,
  labVersion: number,
): Distribution | undefined {
  const delay = config.start ? routeOf(from, to, config)?.delay : null
  return delay && since5.usesGivenDelays({ labVersion }) ? { type: 'uniform', min: delay[0], max: delay[1] } : undefined
}

export function timeoutOf(sender: ProcessId, watcher: ProcessId, config: GossipConfig): Micros {
  if (config.detector === 'gossip') return config.failTime
  const route = routeOf(sender, watcher, config)
  return route ? timeoutOn(route, config.heartbeatInterval) : config.heartbeatTimeout
}

function neighbours(
  id: ProcessId,
  all: readonly ProcessId[],
  detector: GossipConfig['detector'],
  way: 1 | -1,
): ProcessId[] {
  if (detector === 'gossip') return groupOf(id, all).filter((other) => other !== id)
  const place = all.indexOf(id)
  const length = Math.min(detector === 'ring' ? 1 : MAX_WATCHERS, all.length - 1)
  return place < 0 ? [] : Array.from({ length }, (_, i) => all.at((place + way * (i + 1)) % all.length) as ProcessId)
}

export function startHeartbeats(self: ServerState, env: Env<Gossip>): void {
  env.setTimer('heartbeat', 0)
  for (const node of watchedBy(env.self, env.founders('server'), env.config)) awaitNext(self, node, null, env)
}

export function onHeartbeatTick(self: ServerState, env: Env<Gossip>): void {
  const watchers = watchersOf(env.self, env.founders('server'), env.config)
  env.trace?.('heartbeat.send', watchers.length > 0, { servers: watchers })
  for (const to of watchers) sendDatagram(self, to, { type: 'Heartbeat', sentAt: env.elapsed() }, env)
  env.setTimer('heartbeat', env.config.heartbeatInterval)
}

export function onHeartbeat(self: ServerState, node: ProcessId, sentAt: Micros, env: Env<Gossip>): void {
  if (env.config.detector === 'swim' || env.config.detector === 'gossip') return
  env.trace?.('heartbeat.arrives', true, { node, timeout: timeoutOf(node, env.self, env.config) })
  if (self.members.get(node)?.standing === 'dead') believe(self, node, 'alive', FIRST_INCARNATION, env)
  awaitNext(self, node, sentAt, env)
}

export function onSilence(self: ServerState, node: ProcessId, env: Env<Gossip>): void {
  const last = self.heartbeats.findLast(({ from }) => from === node)
  env.trace?.('heartbeat.silence', true, { node })
  self.heartbeats = self.heartbeats.map((one) => (one === last ? { ...one, alarmAt: env.elapsed() } : one))
  self.tally.deaths++
  env.note({ type: 'misses', node })
  believe(self, node, 'dead', FIRST_INCARNATION, env)
}

function awaitNext(self: ServerState, from: ProcessId, sentAt: Micros | null, env: Env<Gossip>): void {
  // The first wait does not begin with an arrival, so it must cover the least delay too.
  const head = sentAt === null ? (routeOf(from, env.self, env.config)?.delay?.[0] ?? 0) : 0
  const timeout = head + timeoutOf(from, env.self, env.config)
  self.heartbeats = [
    ...self.heartbeats.slice(1 - MAX_ARRIVALS),
    { from, sentAt, at: env.elapsed(), timeout, alarmAt: null },
  ]
  // A heartbeat that comes exactly at the timeout is in time.
  env.setTimer(`silence ${from}`, timeout + 1, { from, types: ['Heartbeat'] })
}
