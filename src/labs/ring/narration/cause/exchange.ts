import type { Event, Noted, ProcessId, Requested, Trace, Trip, World } from '../../../../kit/index.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { keyPlace, type Placement, placement } from '../../protocol/placement.ts'
import { distinct } from '../../protocol/quorum.ts'
import type { Request } from '../../protocol/state.ts'
import { sameDot, type Version } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { commonView, diskOf, serverState } from '../../view-model/cluster.ts'

/** The messages of one request. Its owners and settings are those of the moment when it began. */
export interface Exchange extends Placement {
  request: Requested<Ring>
  key: string
  config: RingConfig
  /** From the client to the coordinator, perhaps by way of another server. */
  asked: readonly Trip<Ring>[]
  coordinator: ProcessId | null
  /** The step in which the coordinator began. */
  begun: Event<Ring> | null
  wrote: Noted<Ring, 'wrote'> | null
  /** The coordinator's messages to the replicas, and their replies. */
  sent: readonly Trip<Ring, 'WriteReplica' | 'ReadReplica'>[]
  answers: readonly Trip<Ring, 'ReplicaStored' | 'ReplicaValue'>[]
  reply: Trip<Ring> | null
  /** The replicas that confirmed or answered in time. Empty unless it succeeded. */
  quorum: readonly ProcessId[]
  /** The servers that were asked in place of an owner. */
  standIns: readonly ProcessId[]
}

/** A write that a coordinator has made a version of. */
export interface Write extends Exchange {
  wrote: Noted<Ring, 'wrote'>
}

export const isWrite = (exchange: Exchange | undefined): exchange is Write => Boolean(exchange?.wrote)

export const keyOf = ({ what }: Requested<Ring>): string | null => ('key' in what ? what.key : null)

export const versionOf = ({ wrote }: Write): Version => wrote.note.version

/** A server that has lost its disk may use a dot again. */
export const isSame = (a: Version, b: Version): boolean => sameDot(a.dot, b.dot) && a.stamp === b.stamp

/** A key's owners, by this server's ring or else by the one that most servers know. */
export function placementIn(world: World<Ring>, key: string, server?: ProcessId | null): Placement {
  const view = (server && world.has(server) && diskOf(world, server)?.view) || commonView(world)
  return placement(world, view, world.ids('server'), key, keyPlace(world.config, key))
}

/** The coordinator's record of a request, with the id that its messages carry. */
export function openAt(world: World<Ring>, server: ProcessId | null, { id }: Requested<Ring>) {
  const open = server === null ? undefined : serverState(world, server)?.open
  return [...(open ?? new Map<string, Request>())].findLast(([, { operation }]) => operation === id)
}

/** @param made The version in question, if two owners have coordinated the same write. */
export function exchangeOf(trace: Trace<Ring>, request: Requested<Ring>, made?: Noted<Ring, 'wrote'>): Exchange {
  const key = keyOf(request) ?? ''
  const own = { message: { operation: request.id } }
  const asked = trace.trips(['Get', 'Put'], own)
  const firstReply = trace.firstTrip(['GetReply', 'PutReply', 'Refusal'], own)
  const reply = (request.completed && trace.broughtBy(request.completed)) ?? firstReply ?? null
  const wrote = made ?? wroteFor(trace, request) ?? null
  const last = asked.findLast(({ fate, to }) => fate === 'arrived' && to === (reply?.from ?? to))
  const begun = wrote ?? last?.end ?? null
  const coordinator = wrote?.process ?? last?.to ?? null
  const world = trace.worldAfter(begun ?? request.invoked)
  const [id] = openAt(world, coordinator, request) ?? []
  const isRead = request.what.type === 'get'
  const sent = trace.trips(isRead ? 'ReadReplica' : 'WriteReplica', { from: coordinator, message: { request: id } })
  const outcome = request.completed?.outcome
  const quorum = outcome?.type === 'written' ? outcome.acks : outcome?.type === 'read' ? outcome.from : []
  const { owners, coming } = placementIn(world, key, coordinator)
  const hinted = sent.filter(({ message }) => message.type === 'ReadReplica' || message.hintFor !== null)
  const others = [...hinted.map(({ to }) => to), ...quorum.filter((server) => server === coordinator)]
  return {
    request,
    key,
    config: world.config,
    asked,
    coordinator,
    begun,
    wrote,
    sent,
    reply,
    quorum,
    owners,
    coming,
    answers: trace.trips(isRead ? 'ReplicaValue' : 'ReplicaStored', { to: coordinator, message: { request: id } }),
    standIns: distinct(others).filter((server) => !owners.includes(server) && !coming?.includes(server)),
  }
}

function wroteFor(trace: Trace<Ring>, request: Requested<Ring>): Noted<Ring, 'wrote'> | undefined {
  const outcome = request.completed?.outcome
  const later = trace.notes('wrote', { after: request.invoked, note: { key: keyOf(request) } })
  if (outcome?.type === 'written') return later.find(({ note }) => sameDot(note.version.dot, outcome.dot))
  return request.what.type === 'get' ? undefined : later.find((wrote) => operationOf(trace, wrote) === request.id)
}

/** A write begins when its message arrives, or when the server stops waiting for an owner or for its peers. */
function operationOf(trace: Trace<Ring>, wrote: Noted<Ring, 'wrote'>): string | undefined {
  const message = trace.broughtBy(wrote)?.message
  if (message?.type === 'Put') return message.operation
  const { key, version } = wrote.note
  return trace.lastTrip('Put', { to: wrote.process, message: { key, value: version.value }, arrivedBefore: wrote })
    ?.message.operation
}

/** The write that made this version. Undefined if it is not recorded. */
export function writeOf(trace: Trace<Ring>, key: string, version: Version | undefined): Write | undefined {
  const wrote = version && trace.notes('wrote').find(({ note }) => note.key === key && isSame(note.version, version))
  const id = wrote && operationOf(trace, wrote)
  const request = trace.requests().find((one) => one.id === id)
  return [request && exchangeOf(trace, request, wrote)].find(isWrite)
}

/** The writes of a key that were confirmed by this event, the latest last. */
export const confirmedWrites = (trace: Trace<Ring>, key: string, until: Event<Ring>): Requested<Ring>[] =>
  trace
    .requests()
    .filter((one) => keyOf(one) === key && one.completed?.outcome.type === 'written' && one.completed.seq <= until.seq)
