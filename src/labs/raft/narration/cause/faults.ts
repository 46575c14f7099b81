import {
  distinct,
  type Event,
  type Inquiry,
  isLostTrip,
  type ProcessId,
  type Trace,
  type Trip,
  verb,
  type World,
} from '../../../../kit/index.ts'
import type { Raft } from '../../types.ts'
import type { MaybeEvent } from './lookups.ts'

/** What has kept some messages from their receivers. */
export interface Obstacle {
  /** For `sketch.fault`. */
  causes: (Trip<Raft> | MaybeEvent)[]
  /** `n2 and n3 are down`. Empty if nothing has. */
  clause: string
}

export const isAsleep = (world: World<Raft>, id: ProcessId): boolean =>
  world.has(id) && /paused|stalled/.test(world.status(id))

/** The losses among these messages, and the receivers that are paused in `world`. */
export function obstacleOf(
  { trace, sketch }: Inquiry<Raft>,
  trips: readonly (Trip<Raft> | null | undefined)[],
  world: World<Raft>,
): Obstacle {
  const all = trips.filter((trip) => trip != null)
  const lost = all.filter(isLostTrip)
  const isUnread = (trip: Trip<Raft>) =>
    !isLostTrip(trip) && isAsleep(world, trip.to) && trip.arrival > world.stopOf(trip.to)
  const asleep = distinct(all.filter(isUnread).map(({ to }) => to))
  const shutDown = lost.flatMap(({ to, fate }) => (fate === 'down' && world.has(to) && world.isShutDown(to) ? to : []))
  const clauses = [sketch.obstacle(lost), asleep.length > 0 && `${verb(asleep, 'is', 'are')} paused`]
  return {
    causes: [...lost, ...[...asleep, ...shutDown].map((id) => stopOf(trace, world, id))],
    clause: clauses.filter(Boolean).join(', and '),
  }
}

/** `The link is cut. `, to stand before another sentence. A server's name keeps its spelling. */
export const opening = (clause: string): string =>
  clause && `${clause.replace(/^the\b/, 'The').replace(/^some\b/, 'Some')}. `

/** The last command of this type that was aimed at a server before an event. */
export const commandOn = (trace: Trace<Raft>, type: 'clock' | 'disk' | 'slow', id: ProcessId, before: Event<Raft>) =>
  trace
    .events('commanded', { before })
    .findLast(({ command }) => command.type === type && (command.process ?? id) === id)

/** The event that has stopped a server. For a clean shutdown, it is the request to stop. */
export function stopOf(trace: Trace<Raft>, world: World<Raft>, id: ProcessId): MaybeEvent {
  const stop = trace.event(world.stopOf(id))
  if (stop?.type !== 'crashed' || !stop.isShutdown) return stop
  return trace.lastEvent('acted', { process: id, action: { type: 'stop' }, before: stop }) ?? stop
}

/** The stops and cuts that keep a server from these others. */
export function faultsAround(trace: Trace<Raft>, world: World<Raft>, id: ProcessId, others: readonly ProcessId[]) {
  return others
    .filter((other) => other !== id && world.has(other))
    .map((other) => stopOf(trace, world, other) ?? trace.event(world.cutOf(id, other) || world.cutOf(other, id)))
}
