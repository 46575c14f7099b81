import type { Core } from './core.ts'
import { releaseHeld, syncOldest } from './disk.ts'
import {
  type BreakDue,
  type Due,
  type Flight,
  sendNumber,
  type SyncDue,
  type TimerCode,
  type TimerDue,
  lifeOf,
  processOf,
  timerOf,
} from './due.ts'
import type { KernelEnv } from './env.ts'
import { armTimer } from './env.ts'
import { eventCode, type Cause } from './event.ts'
import { findTimer, forgetTimer, type Machine, OFF, ownDisk } from './machine.ts'
import { recordLoss } from './network/network.ts'
import { omissions } from './omission.ts'
import { hold, holdsFlight } from './network/tray.ts'
import { mixString } from '../base/hash.ts'
import type { Micros } from '../base/units.ts'
import type { LabTypes, OperationId, WriteId, World } from './types.ts'
import { beginOperation } from './operations.ts'

/** Each function here runs one handler, and returns whether that counts as a step for the user. */

export function land<T extends LabTypes>(core: Core<T>, env: KernelEnv<T>, flight: Flight<T>): boolean {
  const { fate, channel } = flight.course
  // In a frozen run, a command also decides when a stream breaks.
  if (core.frozen && (fate === 'arrives' || channel === 'stream')) {
    hold(core, flight)
    return true
  }
  if (fate !== 'arrives') {
    recordLoss(core, flight, fate)
    return true
  }
  if (core.holding && !isOrphan(core, flight) && holdsFlight(core, flight)) {
    hold(core, flight)
    return true
  }
  return arrive(core, env, flight)
}

/** Handles the arrival of a message that is not held. `handled` means its processing time has already been spent. */
export function arrive<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  flight: Flight<T>,
  handled = false,
): boolean {
  const m = core.own(flight.to)
  if (m.status === 'down' || isOrphan(core, flight)) {
    recordLoss(core, flight, 'down')
    return true
  }
  if (waits(core, m, flight) || (m.slowness > 1 && !handled && takesTime(core, m, flight))) return false
  deliver(core, env, m, flight)
  return true
}

/** Whether the message is on a stream to an earlier incarnation of its receiver. */
function isOrphan<T extends LabTypes>(core: Core<T>, { course, to }: Flight<T>): boolean {
  return course.channel === 'stream' && course.life !== (core.machines[to] as Machine<T>).life
}

export function expire<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  due: TimerCode | TimerDue,
  at: Micros,
): boolean {
  const m = core.own(processOf(due))
  const name = timerOf(due)
  const timer = findTimer(m, name)
  if (m.life !== lifeOf(due) || timer === undefined || timer.armedAt !== at || core.frozen) return false
  if (timer.dueAt === OFF || timer.dueAt > at) {
    timer.armedAt = OFF
    if (timer.dueAt === OFF) forgetTimer(m, timer)
    else armTimer(core, timer)
    return false
  }
  if (core.now < m.busyUntil) {
    timer.armedAt = m.busyUntil
    core.agenda.pushAt(due, m.busyUntil, core.waitedOrder())
    return false
  }
  if (m.status === 'paused') {
    m.waiting.push(due)
    return false
  }
  const missed = core.causal && core.wants(EXPIRED) ? omissions(core, m, timer) : NOTHING
  runTimer(core, env, m, name, { seq: timer.setSeq, kind: 'timer' }, missed)
  return true
}

/** Lets a timer expire, due or not. */
export function runTimer<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  m: Machine<T>,
  name: string,
  cause: Cause,
  missed: readonly Cause[] = NOTHING,
): void {
  const timer = findTimer(m, name)
  if (timer !== undefined) {
    timer.dueAt = OFF
    timer.armedAt = OFF
  }
  const seq = core.record(EXPIRED, m.index, mixString(0, name), 0)
  if (core.wants(EXPIRED)) {
    const causes = [...core.causesAt(m, cause.seq, cause.kind), ...missed]
    const awaits = timer?.awaits ?? null
    core.emit({ seq, at: core.now, causes, type: 'expired', process: m.id, timer: name, awaits })
  }
  m.lastSeq = seq
  const { synced } = m.disk
  env.enter(m)
  m.process.expire(m.state as T['state'], name, env)
  // Drop timers that were not set again, because a protocol may use one name per request.
  if (timer?.armedAt === OFF) forgetTimer(m, timer)
  notifyInstantSyncs(env, m, synced)
}

export function sync<T extends LabTypes>(core: Core<T>, env: KernelEnv<T>, due: SyncDue): boolean {
  const m = core.own(due.process)
  if (m.life !== due.life) return false
  const write = syncOldest(core, m)
  if (m.status === 'paused') m.waiting.push(due)
  else afterSync(core, env, m, write)
  return true
}

/** Releases the output that waited for a sync, then notifies the process. */
export function afterSync<T extends LabTypes>(core: Core<T>, env: KernelEnv<T>, m: Machine<T>, write: WriteId): void {
  releaseHeld(core, m)
  if (m.process.synced === undefined) return
  env.enter(m)
  m.process.synced(m.state as T['state'], write, env)
  notifyInstantSyncs(env, m, write)
}

export function breakOff<T extends LabTypes>(core: Core<T>, env: KernelEnv<T>, due: BreakDue): boolean {
  const m = core.own(due.process)
  if (m.life !== due.life || m.status === 'down' || waits(core, m, due)) return false
  const peer = (core.machines[due.peer] as Machine<T>).id
  const seq = core.record(BROKE, m.index, due.peer, 0)
  if (core.wants(BROKE)) {
    const causes = core.causesAt(m, due.lostSeq, 'message')
    core.emit({ seq, at: core.now, causes, type: 'broke', process: m.id, peer })
  }
  m.lastSeq = seq
  if (m.process.unreachable === undefined) return true
  const { synced } = m.disk
  env.enter(m)
  m.process.unreachable(m.state as T['state'], peer, env, due.lost)
  notifyInstantSyncs(env, m, synced)
  return true
}

export function invoke<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  m: Machine<T>,
  what: T['operation'],
  cause: number,
): OperationId {
  const id = beginOperation(core, m, what, cause)
  const { synced } = m.disk
  env.enter(m)
  m.process.invoke?.(m.state as T['state'], { id, what }, env)
  notifyInstantSyncs(env, m, synced)
  return id
}

export function act<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  m: Machine<T>,
  action: T['action'],
  cause: number,
): void {
  // The action is already in the fingerprint, as part of its command.
  const seq = core.record(ACTED, m.index, cause, 0)
  if (core.wants(ACTED)) {
    const causes = core.causesAt(m, cause, 'command')
    core.emit({ seq, at: core.now, causes, type: 'acted', process: m.id, action })
  }
  m.lastSeq = seq
  const { synced } = m.disk
  env.enter(m)
  m.process.act?.(m.state as T['state'], action, env)
  notifyInstantSyncs(env, m, synced)
}

/** Boots a process, for the first time or from what its disk kept. */
export function start<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  m: Machine<T>,
  cause: number,
  world: World<T>,
): void {
  const restarted = m.life > 0
  m.life++
  m.status = 'up'
  if (restarted) m.stoppedUntil = core.now
  const seq = core.record(STARTED, m.index, m.life, 0)
  if (core.wants(STARTED)) {
    const causes = core.causesAt(m, cause, 'command')
    core.emit({ seq, at: core.now, causes, type: 'started', process: m.id, restarted })
  }
  m.lastSeq = seq
  env.enter(m)
  const initial = restarted ? null : (m.process.initialDisk?.(env) ?? null)
  if (initial !== null) Object.assign(ownDisk(m), { kept: initial, written: initial })
  const { synced } = m.disk
  const flags = restarted ? m.process.flags?.(env, world) : undefined
  m.state = m.process.start(m.disk.kept, env, restarted, flags)
  notifyInstantSyncs(env, m, synced)
}

/** Delivers a message to a process that is ready. `command` is the command that caused the delivery, or 0. */
export function deliver<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  m: Machine<T>,
  flight: Flight<T>,
  command = flight.course.freedBy,
): void {
  const from = core.senderAt(flight.from)
  const seq = core.record(DELIVERED, m.index, sendNumber(flight.from, flight.n, flight.course.copy), flight.digest)
  if (core.wants(DELIVERED)) {
    const before = core.causesAt(m, flight.sentSeq, 'message')
    const causes = command === 0 || !core.causal ? before : [...before, { seq: command, kind: 'command' as const }]
    const id = core.nameOf(flight)
    core.emit({ seq, at: core.now, causes, type: 'delivered', process: m.id, from, id, message: flight.message })
  }
  m.lastSeq = seq
  const { synced } = m.disk
  env.enter(m)
  const { protocol } = core.engine
  const message =
    protocol.read === undefined
      ? flight.message
      : protocol.read(flight.message, from, (core.machines[flight.from] as Machine<T>).config ?? core.config, env)
  if (message !== null) m.process.receive(m.state as T['state'], from, message, env)
  if (m.disk.synced !== synced) notifyInstantSyncs(env, m, synced)
}

/** Queues the entry if its process is busy or not running. Returns whether it did. */
function waits<T extends LabTypes>(core: Core<T>, m: Machine<T>, due: Due<T>): boolean {
  if (core.now < m.busyUntil) {
    m.againUntil = m.busyUntil
    core.agenda.push({ type: 'again', at: m.busyUntil, order: core.waitedOrder(), due })
    return true
  }
  if (m.status === 'up') return false
  m.waiting.push(due)
  return true
}

/**
 * Keeps a slowed process busy before it handles a message; other input waits. Normal processing time is part of the
 * link latency.
 */
function takesTime<T extends LabTypes>(core: Core<T>, m: Machine<T>, flight: Flight<T>): boolean {
  if (core.handling === 0) return false
  m.busyUntil = core.now + Math.round(core.handling * (m.slowness - 1))
  m.againUntil = m.busyUntil
  core.agenda.push({ type: 'again', at: m.busyUntil, order: core.waitedOrder(), due: flight, handled: true })
  return true
}

/** A zero-latency disk syncs during the handler. This notifies the process after the handler returns. */
function notifyInstantSyncs<T extends LabTypes>(env: KernelEnv<T>, m: Machine<T>, before: WriteId): void {
  let told = before
  while (m.disk.synced > told) {
    told = m.disk.synced
    m.process.synced?.(m.state as T['state'], told, env)
  }
}

const NOTHING: readonly Cause[] = []
const DELIVERED = eventCode('delivered')
const EXPIRED = eventCode('expired')
const STARTED = eventCode('started')
const ACTED = eventCode('acted')
const BROKE = eventCode('broke')
