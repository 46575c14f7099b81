import type { Env, Micros, ProcessId } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import type { GossipConfig } from './config.ts'
import { givenState } from './given-state.ts'
import { groupOf, watchersOf } from './heartbeats.ts'
import { believe } from './membership.ts'
import type { Count } from './messages.ts'
import { FIRST_INCARNATION } from './roster.ts'
import { sendDatagram } from './sending.ts'
import type { Counter, ServerState } from './state.ts'

/** Failure detection by gossiped tables of heartbeat counters (van Renesse, Minsky and Hayden, 1998). */

/** A member without a row is new, even if its row was removed a moment ago. */
export const isRise = (count: number, row: Pick<Counter, 'count' | 'state'> | undefined): boolean =>
  row === undefined || row.state === 'removed' || count > row.count

/** What becomes of a row that last rose at `at`, and when that state ends. */
export function ageOf(
  at: Micros,
  now: Micros,
  { failTime, cleanupTime }: Pick<GossipConfig, 'failTime' | 'cleanupTime'>,
): Pick<Counter, 'state' | 'until'> {
  if (now < at + failTime) return { state: 'alive', until: at + failTime }
  const until = at + failTime + cleanupTime
  return { state: now < until ? 'failed' : 'removed', until }
}

/** What a server's clock shows at the start of the run. */
export const clockAtStart = (id: ProcessId, config: GossipConfig): Micros =>
  givenState(config)?.counters?.clocks[id] ?? 0

const localTime = (env: Env<Gossip>): Micros => clockAtStart(env.self, env.config) + env.elapsed()

/** A server that restarts has only its own row. */
export function startCounters(self: ServerState, env: Env<Gossip>): void {
  const isFirst = env.elapsed() === 0
  const given = givenState(env.config)?.counters?.tables
  for (const node of groupOf(env.self, env.founders('server'))) {
    const row = !isFirst ? undefined : given ? given[env.self]?.[node] : { count: 0, at: 0 }
    if (row === undefined && node !== env.self) self.members = self.members.without(node)
    else setRow(self, node, { count: 0, at: localTime(env), ...row, isGhost: false }, env)
  }
  env.setTimer('heartbeat', Math.floor(env.random() * env.config.heartbeatInterval))
}

export function onCounterTick(self: ServerState, env: Env<Gossip>): void {
  const count = (self.counters[env.self]?.count ?? 0) + 1
  env.trace?.('counters.raise', true, { count })
  setRow(self, env.self, { count, at: localTime(env), isGhost: false }, env)
  const others = watchersOf(env.self, env.founders('server'), env.config)
  const to = others[Math.floor(env.random() * others.length)]
  if (to !== undefined) sendCounters(self, to, env)
  env.setTimer('heartbeat', env.config.heartbeatInterval)
}

export function sendCounters(self: ServerState, to: ProcessId, env: Env<Gossip>): void {
  const rows = Object.entries(self.counters).flatMap(([node, { count, state }]) =>
    state === 'alive' ? { node, count } : [],
  )
  env.trace?.('counters.send', true, { node: to, rows })
  sendDatagram(self, to, { type: 'Counters', rows }, env)
}

export function onCounters(self: ServerState, from: ProcessId, rows: readonly Count[], env: Env<Gossip>): void {
  if (env.config.detector !== 'gossip') return
  const at = localTime(env)
  self.merged = { from, at, rows, before: self.counters }
  for (const { node, count } of rows) {
    const row = self.counters[node]
    const rises = isRise(count, row)
    env.trace?.('counters.old', !rises, { node, count, own: row?.state === 'removed' ? undefined : row?.count })
    if (!rises) continue
    env.trace?.('counters.take', true, { node, count, at })
    setRow(self, node, { count, at, isGhost: row !== undefined && count <= row.count }, env)
  }
}

export function onCounterTimer(self: ServerState, node: ProcessId, env: Env<Gossip>): void {
  const row = self.counters[node]
  if (row?.state === 'alive') {
    env.trace?.('counters.fail', true, { node, at: row.at })
    self.tally.deaths++
    env.note({ type: 'misses', node })
    enter(self, node, { ...row, state: 'failed', until: localTime(env) + env.config.cleanupTime }, env)
  } else if (row?.state === 'failed') {
    env.trace?.('counters.remove', true, { node })
    enter(self, node, { ...row, state: 'removed' }, env)
    env.note({ type: 'forgets', nodes: [node] })
  }
}

function setRow(self: ServerState, node: ProcessId, row: Omit<Counter, 'state' | 'until'>, env: Env<Gossip>): void {
  if (node !== env.self) enter(self, node, { ...row, ...ageOf(row.at, localTime(env), env.config) }, env)
  else self.counters = { ...self.counters, [node]: { ...row, state: 'alive', until: 0 } }
}

/** Stores another member's row, keeps the member list in step, and sets the timer that ends the row's state. */
function enter(self: ServerState, node: ProcessId, row: Counter, env: Env<Gossip>): void {
  self.counters = { ...self.counters, [node]: row }
  if (row.state === 'removed') return void (self.members = self.members.without(node))
  const standing = row.state === 'alive' ? 'alive' : 'dead'
  if (self.members.get(node)?.standing !== standing) believe(self, node, standing, FIRST_INCARNATION, env)
  env.setTimer(`row ${node}`, row.until - localTime(env))
}
