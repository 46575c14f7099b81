import { broken } from '../../base/assert.ts'
import { drawUnit, sample, type Stream } from '../../base/random.ts'
import { mix, mixValue } from '../../base/hash.ts'
import { SECOND, type Micros } from '../../base/units.ts'
import type { Core } from '../core.ts'
import { arrivalOf, changedFlight, type Course, type Flight, makeFlight, messageId, PLAIN, sendNumber } from '../due.ts'
import { eventCode, LOSS_REASONS, type LossReason } from '../event.ts'
import type { Machine, LinkQueue } from '../machine.ts'
import { blameFor, rememberMissed } from '../omission.ts'
import type { Channel, LabTypes, LinkSettings, ProcessId } from '../types.ts'

/**
 * Sends a message on its link. `cause` is the command or disk write that released it, if any. Latency and loss are
 * drawn now, but a later cut can still lose it.
 */
export function transmit<T extends LabTypes>(
  core: Core<T>,
  from: Machine<T>,
  to: ProcessId,
  message: T['message'],
  channel: Channel,
  cause = 0,
  kind: 'command' | 'disk' = 'command',
): void {
  const target = core.placeOf(to)
  if (target === undefined) broken(`${from.id} sends to ${to}, which does not exist`)
  const link = from.links?.get(target)
  const settings = link === undefined || link.own === null ? core.network : { ...core.network, ...link.own }
  const n = from.sends.next(target)
  const { protocol } = core.engine
  const digest = protocol.digest === undefined ? mixValue(17, message) : protocol.digest(message)
  const sentSeq = announce(core, from, target, to, n, message, digest, channel, cause, kind)
  const randomness = core.linkStream(from, target)
  const usual = link?.own?.latency ?? protocol.latency?.(from.id, to, core.config, core.labVersion) ?? settings.latency
  const latency = protocol.isLocal?.(from.id, to) === true ? 0 : sample(usual, drawUnit(randomness, n * DRAWS))
  const arrivesAt = isPlain(settings, channel)
    ? core.now + latency
    : orderedArrival(core, core.queueTo(from, target), settings, message, channel, latency)
  const course = courseOf(core, link?.cut === true, settings, randomness, n, target, arrivesAt, channel)
  const at = course.fate === 'arrives' ? arrivesAt : halfWay(core.now, arrivesAt)
  const flight = makeFlight<T>(at, core.nextOrder(), from.index, target, n, message, digest, core.now, sentSeq, course)
  core.agenda.push(flight)
  core.prefetchReceiver(from, target)
  if (settings.duplication > 0 && course === PLAIN && !core.frozen) maybeDouble(core, flight, from, settings)
}

/**
 * Duplicates a message in flight under the next copy number. If a cut will lose the original, it loses the copy too.
 */
export function double<T extends LabTypes>(core: Core<T>, flight: Flight<T>, arrivesAt: Micros, copy: number): void {
  const order = core.nextOrder()
  const twin =
    flight.course.fate === 'cut'
      ? changedFlight(flight, { order }, { copy })
      : changedFlight(flight, { order, at: arrivesAt }, { copy, fate: 'arrives' })
  recordFlight(core, twin, 'doubled')
  core.agenda.push(twin)
}

/** Records an event about a message in flight. */
export function recordFlight<T extends LabTypes>(
  core: Core<T>,
  flight: Flight<T>,
  type: 'doubled' | 'delayed' | 'replaced',
): void {
  const from = core.machines[flight.from] as Machine<T>
  const to = core.machines[flight.to] as Machine<T>
  const seq = core.record(
    eventCode(type),
    flight.from,
    sendNumber(flight.to, flight.n, flight.course.copy),
    flight.digest ^ arrivalOf(flight),
  )
  if (core.wants(eventCode(type))) {
    const causes = [{ seq: flight.sentSeq, kind: 'message' as const }]
    const id = core.nameOf(flight)
    core.emit({ seq, at: core.now, causes, type, process: from.id, to: to.id, id, message: flight.message })
  }
}

/** Records the loss of a message. */
export function recordLoss<T extends LabTypes>(core: Core<T>, flight: Flight<T>, why: LossReason, by = 0): number {
  const cause = by === 0 ? blameFor(core, flight, why) : by
  const way = mix(sendNumber(flight.to, flight.n, flight.course.copy), LOSS_REASONS.indexOf(why))
  const seq = core.record(LOST, flight.from, way, flight.digest)
  if (core.wants(LOST)) {
    const from = core.machines[flight.from] as Machine<T>
    const to = core.machines[flight.to] as Machine<T>
    core.emit({
      seq,
      at: core.now,
      causes: [
        { seq: flight.sentSeq, kind: 'message' },
        ...(cause === 0 ? [] : [{ seq: cause, kind: why === 'down' ? ('omission' as const) : ('command' as const) }]),
      ],
      type: 'lost',
      process: from.id,
      to: to.id,
      id: core.flightId(flight),
      message: flight.message,
      why,
      bytes: core.engine.protocol.size(flight.message),
      sentAt: flight.sentAt,
      arrivesAt: arrivalOf(flight),
    })
  }
  rememberMissed(core, flight, why, seq)
  if (flight.course.channel === 'stream') breakStream(core, flight, seq)
  return seq
}

/** The most random draws per message: latency, loss, duplication and the duplicate's latency. */
const DRAWS = 4
const SENT = eventCode('sent')
const LOST = eventCode('lost')

function announce<T extends LabTypes>(
  core: Core<T>,
  from: Machine<T>,
  target: number,
  to: ProcessId,
  n: number,
  message: T['message'],
  digest: number,
  channel: Channel,
  cause: number,
  kind: 'command' | 'disk',
): number {
  const seq = core.record(SENT, from.index, sendNumber(target, n, channel === 'stream' ? 1 : 0), digest)
  if (core.wants(SENT)) {
    const causes = core.causesAt(from, cause, kind)
    const id = core.named ? messageId(from.id, to, n, 0) : ''
    const bytes = core.engine.protocol.size(message)
    core.emit({ seq, at: core.now, causes, type: 'sent', process: from.id, to, id, message, bytes, channel })
  }
  from.lastSeq = seq
  return seq
}

/** Whether the arrival is independent of earlier messages on the link. */
const isPlain = (settings: LinkSettings, channel: Channel): boolean =>
  channel === 'datagram' && !settings.fifo && settings.bandwidth === 0

function courseOf<T extends LabTypes>(
  core: Core<T>,
  isCut: boolean,
  settings: LinkSettings,
  randomness: Stream,
  n: number,
  target: number,
  wouldArriveAt: Micros,
  channel: Channel,
): Course {
  const isStream = channel === 'stream'
  const isLost = !isStream && settings.loss !== 0 && !core.frozen && drawUnit(randomness, n * DRAWS + 1) < settings.loss
  if (!isCut && !isLost && !isStream) return PLAIN
  const fate = isCut ? 'cut' : isLost ? 'loss' : 'arrives'
  const { life } = core.machines[target] as Machine<T>
  return { copy: 0, channel, fate, wouldArriveAt, life, freedBy: 0 }
}

/** The arrival time on a link with ordering or a bandwidth limit. */
function orderedArrival<T extends LabTypes>(
  core: Core<T>,
  turn: LinkQueue,
  settings: LinkSettings,
  message: T['message'],
  channel: Channel,
  latency: Micros,
): Micros {
  let leaves = core.now
  if (settings.bandwidth > 0) {
    const bytes = core.engine.protocol.size(message)
    leaves = Math.max(core.now, turn.freeAt) + Math.ceil((bytes * SECOND) / settings.bandwidth)
    turn.freeAt = leaves
  }
  const at = leaves + latency
  if (channel === 'datagram' && !settings.fifo) return at
  turn.lastArrival = Math.max(at, turn.lastArrival)
  return turn.lastArrival
}

function maybeDouble<T extends LabTypes>(
  core: Core<T>,
  flight: Flight<T>,
  from: Machine<T>,
  settings: LinkSettings,
): void {
  const randomness = core.linkStream(from, flight.to)
  if (drawUnit(randomness, flight.n * DRAWS + 2) >= settings.duplication) return
  const at = core.now + sample(settings.latency, drawUnit(randomness, flight.n * DRAWS + 3))
  if (!settings.fifo) double(core, flight, at, 1)
  else {
    const turn = core.queueTo(from, flight.to)
    turn.lastArrival = Math.max(at, turn.lastArrival)
    double(core, flight, turn.lastArrival, 1)
  }
}

function breakStream<T extends LabTypes>(core: Core<T>, flight: Flight<T>, lostSeq: number): void {
  const sender = core.machines[flight.from] as Machine<T>
  core.agenda.push({
    type: 'break',
    at: core.now,
    order: core.nextOrder(),
    process: flight.from,
    peer: flight.to,
    life: sender.life,
    lostSeq,
    lost: flight.message,
  })
}

/** A lost message is shown disappearing halfway along its link. */
const halfWay = (sentAt: Micros, arrivesAt: Micros): Micros => sentAt + ((arrivesAt - sentAt) >> 1)
