import { instantAt, type Micros, type ProcessId, type TimerView, type World } from '../../../kit/index.ts'
import { quorumOf, votersOf } from '../protocol/config.ts'
import { isForwarded } from '../protocol/server/broadcast.ts'
import type { Zoo } from '../types.ts'
import { leaderOf, serverState } from './states.ts'

/** For each server, those that it can talk to both ways. A link that holds messages back counts as cut. */
export function reachOf(world: World<Zoo>): (id: ProcessId) => ProcessId[] {
  const held = new Set(world.flights().flatMap((flight) => (flight.held ? `${flight.from} ${flight.to}` : [])))
  const isOpen = (a: ProcessId, b: ProcessId) =>
    world.status(a) === 'up' && !world.isCut(a, b) && !held.has(`${a} ${b}`)
  return (id) => world.ids('server').filter((other) => isOpen(id, other) && isOpen(other, id))
}

/** The time until a server gives up its silent leader, or its silent followers. */
export function patienceOf(world: World<Zoo>, id: ProcessId, reaches: readonly ProcessId[]): TimerView | null {
  const role = serverState(world, id)?.role
  const running = (name: string) => world.timers(id).find(({ timer }) => timer === name) ?? null
  if (role === undefined || role.type === 'looking' || reaches.length === 0) return null
  if (role.type === 'learner') return reaches.includes(role.leader) ? null : running('leaderSilent')
  const { tickTime, syncLimit } = world.config
  const voters = votersOf(world.ids('server'), world.config)
  const quorum = quorumOf(voters.length, world.config)
  const followers = [...role.learners].filter(([other, learner]) => voters.includes(other) && isForwarded(learner))
  const silent = followers.flatMap(([other, { deadline }]) => (reaches.includes(other) ? [] : deadline))
  const missing = quorum - 1 - (followers.length - silent.length)
  const tick = running('tick')
  if (tick === null)
    return reaches.filter((other) => voters.includes(other)).length < quorum ? running('initLimit') : null
  if (missing <= 0) return null
  const lastTick = Math.max(silent.toSorted((a, b) => b - a)[missing - 1] ?? 0, role.halfTicks >> 1)
  const dueAt = tick.dueAt + (2 * lastTick + 1 - role.halfTicks) * (tickTime >> 1)
  return { timer: 'quorum', setAt: dueAt - (syncLimit + 1) * tickTime, dueAt }
}

/** When the leader will close a session: 0 if it is doing so, and null while there is no leader. */
export function expiryOf(world: World<Zoo>, session: number): Micros | null {
  const leader = leaderOf(world)
  const role = serverState(world, leader ?? '')?.role
  if (leader === null || role?.type !== 'leader') return null
  const lease = role.leases.get(session)
  const clock = world.clock(leader)
  const offset = world.config.mistakes.wallClockSessions ? clock.offset : 0
  return lease === undefined ? 0 : instantAt(clock, lease.expiresAt - offset)
}
