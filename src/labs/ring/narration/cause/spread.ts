import { diskLies, type Event, type ProcessId, type Trace, type Trip, type World } from '../../../../kit/index.ts'
import type { Version, Versions } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { copyOn } from '../../view-model/cluster.ts'
import { hintsOf } from '../stand-ins.ts'
import { isSame, placementIn, versionOf, type Write } from './exchange.ts'

export const includes = (versions: Versions | null, version: Version | undefined): boolean =>
  version !== undefined && versions !== null && versions.siblings.some((one) => isSame(one, version))

/** A server's copy of a key and its hints. */
export const heldBy = (world: World<Ring>, server: ProcessId, key: string): Versions[] => [
  ...[world.has(server) ? copyOn(world, server, key) : null].filter((copy) => copy !== null),
  ...hintsOf(world, key).flatMap(({ keeper, versions }) => (keeper === server ? versions : [])),
]

/** All copies of a key, and all hints of it. */
export const copiesOf = (world: World<Ring>, key: string): Versions[] =>
  world.ids('server').flatMap((id) => heldBy(world, id, key))

export const hasWrite = (world: World<Ring>, server: ProcessId, write: Write): boolean =>
  heldBy(world, server, write.key).some((one) => includes(one, versionOf(write)))

/** A version reaches a server. */
export interface Arrival {
  server: ProcessId
  event: Event<Ring>
  /** Null at the coordinator. */
  trip: Trip<Ring> | null
  /** `copy` is the write's own message. */
  how: string
  /** The server keeps it for an owner. */
  isHint: boolean
}

/** Each time that a write's version was brought to a server, in order. */
export function arrivalsOf(trace: Trace<Ring>, write: Write): Arrival[] {
  const { key, wrote, owners, coming, standIns } = write
  const version = versionOf(write)
  const carried = trace.trips('WriteReplica', 'HandOff', 'Exchange').flatMap((trip): Arrival[] => {
    const { message, to, end, fate } = trip
    const items = message.type === 'WriteReplica' ? [message] : message.items
    if (fate !== 'arrived' || !end || !items.some((one) => one.key === key && includes(one.versions, version)))
      return []
    const how = write.sent.some(({ sent }) => sent === trip.sent) ? 'copy' : howOf(message)
    return [{ server: to, event: end, trip, how, isHint: 'hintFor' in message && Boolean(message.hintFor) }]
  })
  // A coordinator repairs its own copy from the answers to its read.
  const repaired = trace.notes('repaired').flatMap((event): Arrival[] => {
    const { process: server, note, seq } = event
    if (note.key !== key || !note.servers.includes(server)) return []
    const trip = trace
      .trips('ReplicaValue', { to: server, arrivedBefore: seq })
      .findLast(({ message }) => includes(message.versions, version))
    return trip?.message.key === key ? [{ server, event, trip, how: 'read repair', isHint: false }] : []
  })
  const isHint = standIns.includes(wrote.process)
  const keeps = isHint || [...owners, ...(coming ?? [])].includes(wrote.process)
  const own = keeps ? [{ server: wrote.process, event: wrote, trip: null, how: 'copy', isHint }] : []
  return [...own, ...carried, ...repaired].toSorted((a, b) => a.event.seq - b.event.seq)
}

function howOf(message: Ring['message']): string {
  if (message.type === 'HandOff') return message.why === 'hint' ? 'hinted handoff' : 'key transfer'
  if (message.type === 'Exchange') return 'anti-entropy'
  return message.type === 'WriteReplica' && !message.repair ? 'a later write' : 'read repair'
}

/** The first arrival in a server's own copy. */
export const firstAt = (arrivals: readonly Arrival[], server: ProcessId, since = 0): Arrival | undefined =>
  arrivals.find((one) => one.server === server && !one.isHint && one.event.seq > since)

/** The wipe or crash with which a server lost a write that it had received. */
export function diskLossOf(trace: Trace<Ring>, write: Write, { server, event }: Arrival, until: Event<Ring>) {
  const has = (world: World<Ring>) => hasWrite(world, server, write)
  return trace
    .events(['wiped', 'crashed'], { process: server, after: event, until })
    .find((loss) => has(trace.worldBefore(loss)) && !has(trace.worldAfter(loss)))
}

/** The command since which a server's disk confirms writes that it has not stored. */
export function lieOf(trace: Trace<Ring>, server: ProcessId, until: Event<Ring>) {
  if (!diskLies(trace.worldBefore(until), server)) return undefined
  return trace.lastEvent('commanded', {
    command: { type: 'disk', lying: true, process: [server, undefined] },
    before: until,
  })
}

/** Whether a server is an owner of a key, or one of its next owners. */
export function ownsIn(world: World<Ring>, key: string, server: ProcessId): boolean {
  const { owners, coming } = placementIn(world, key)
  return [...owners, ...(coming ?? [])].includes(server)
}

const PLACING = ['n', 'copies', 'mistakes', 'layout', 'splitAt']
const MOST_CHANGES = 8

/** The last command before which this server's part in the key was another one than at `until`. */
export function changeOfOwners(trace: Trace<Ring>, key: string, server: ProcessId, until: Event<Ring>) {
  const isOwner = ownsIn(trace.worldAfter(until), key, server)
  return trace
    .events('commanded', { until })
    .filter(({ command }) => {
      if (command.type === 'configure') return PLACING.some((name) => name in command.config)
      if (command.type === 'act') return ['remove', 'leave', 'moveToken'].includes(command.action.type)
      return command.type === 'join'
    })
    .slice(-MOST_CHANGES)
    .findLast((event) => ownsIn(trace.worldBefore(event), key, server) !== isOwner)
}
