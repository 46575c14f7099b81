import type { Core } from './core.ts'
import { crash, kill, stopped } from './crash.ts'
import { isTimer, timerOf } from './due.ts'
import type { KernelEnv } from './env.ts'
import { eventCode } from './event.ts'
import { afterSync, start } from './handlers.ts'
import { findTimer, type Machine, OFF } from './machine.ts'
import { rememberLate } from './omission.ts'
import { type LifecycleAction, lifecycleRefusal, unknownProcess } from './refusal.ts'
import type { LabTypes, ProcessId, World } from './types.ts'

/* The commands crash, restart, pause, stall, resume and wipe. */

/** Applies a lifecycle command. Returns the reason for a refusal, or null. */
export function lifecycle<T extends LabTypes>(
  core: Core<T>,
  env: KernelEnv<T>,
  what: LifecycleAction,
  id: ProcessId,
  cause: number,
  world: World<T>,
): string | null {
  const found = core.find(id)
  if (found === null) return unknownProcess(id)
  const why = lifecycleRefusal(what, id, found.status)
  if (why !== null) return why
  const m = core.own(found.index)
  switch (what) {
    case 'crash':
      crash(core, m, { seq: cause, kind: 'command' })
      break
    case 'kill':
      if (m.process.killed !== undefined) {
        m.lastSeq = cause
        env.enter(m)
        m.process.killed(m.state as T['state'], env)
      }
      kill(core, m, { seq: cause, kind: 'command' })
      break
    case 'restart':
      start(core, env, m, cause, world)
      break
    case 'pause':
      m.status = 'paused'
      recordEffect(core, m, 'paused', cause)
      break
    case 'stall':
      m.status = 'stalled'
      recordEffect(core, m, 'stalled', cause)
      break
    case 'resume':
      resume(core, env, m, cause)
      break
    case 'wipe':
      m.disk = { ...m.disk, kept: null, written: null }
      recordEffect(core, m, 'wiped', cause)
      break
  }
  return null
}

/** Resumes a process and reschedules its waiting entries in their original order. */
function resume<T extends LabTypes>(core: Core<T>, env: KernelEnv<T>, m: Machine<T>, cause: number): void {
  m.status = 'up'
  m.stoppedUntil = core.now
  recordEffect(core, m, 'resumed', cause)
  const { waiting } = m
  m.waiting = []
  rememberLate(m, waiting)
  for (const due of waiting) {
    if (isTimer(due)) {
      const timer = findTimer(m, timerOf(due))
      // This is the timer's current entry: stale entries are dropped before they reach the waiting list.
      if (timer !== undefined && timer.armedAt !== OFF) timer.armedAt = core.now
      core.agenda.pushAt(due, core.now, core.waitedOrder())
    } else if (due.type !== 'sync') {
      m.againUntil = core.now
      core.agenda.push({ type: 'again', at: core.now, order: core.waitedOrder(), due })
    }
  }
  if (waiting.some((due) => !isTimer(due) && due.type === 'sync')) afterSync(core, env, m, m.disk.synced)
}

/** Records and emits the event for a command's effect on a process. */
export function recordEffect<T extends LabTypes>(
  core: Core<T>,
  m: Machine<T>,
  type: 'paused' | 'resumed' | 'stalled' | 'wiped' | 'adjusted',
  cause: number,
): void {
  const seq = core.record(eventCode(type), m.index, 0, 0)
  if (core.wants(eventCode(type))) {
    const causes = core.causesAt(m, cause, 'command')
    core.emit({ seq, at: core.now, causes, type, process: m.id })
  }
  m.lastSeq = seq
  if (type === 'paused' || type === 'stalled') stopped(m, seq)
}
