import type { Micros } from '../base/units.ts'
import type { Channel, LabTypes, MessageId } from './types.ts'

/** An agenda entry. Immutable, so that checkpoints can share it. */
export type Due<T extends LabTypes> =
  Flight<T> | TimerCode | TimerDue | SyncDue | WorkDue | BreakDue | ExitDue | Deferred<T>

/** A message in flight. `from` and `to` are process indices. */
export interface Flight<T extends LabTypes> {
  readonly type: 'flight'
  /** When it arrives or is lost. */
  readonly at: Micros
  readonly order: number
  readonly from: number
  readonly to: number
  /** The n-th send on its link. */
  readonly n: number
  readonly message: T['message']
  readonly digest: number
  readonly sentAt: Micros
  readonly sentSeq: number
  readonly course: Course
}

/** Delivery details of a flight. Ordinary datagrams that arrive all share one instance. */
export interface Course {
  /** Which copy of the n-th send. */
  readonly copy: number
  readonly channel: Channel
  readonly fate: 'arrives' | 'loss' | 'cut'
  /** For a lost message, when it would have arrived. */
  readonly wouldArriveAt: Micros
  /** The receiver's incarnation when the stream was opened. */
  readonly life: number
  /** The command that released it from a hold, or 0. A released message is not held again. */
  readonly freedBy: number
}

export const PLAIN: Course = Object.freeze({
  copy: 0,
  channel: 'datagram',
  fate: 'arrives',
  wouldArriveAt: 0,
  life: 0,
  freedBy: 0,
})

/** All flights are created here, so that they share one object shape. */
export function makeFlight<T extends LabTypes>(
  at: Micros,
  order: number,
  from: number,
  to: number,
  n: number,
  message: T['message'],
  digest: number,
  sentAt: Micros,
  sentSeq: number,
  course: Course,
): Flight<T> {
  return { type: 'flight', at, order, from, to, n, message, digest, sentAt, sentSeq, course }
}

/** Copies a flight with some fields changed. */
export function changedFlight<T extends LabTypes>(
  of: Flight<T>,
  change: Partial<Pick<Flight<T>, 'at' | 'order' | 'message' | 'digest'>>,
  course: Partial<Course> = {},
): Flight<T> {
  const { at, order, message, digest } = { ...of, ...change }
  const next = { ...of.course, ...course }
  return makeFlight<T>(at, order, of.from, of.to, of.n, message, digest, of.sentAt, of.sentSeq, next)
}

/** When it arrives, or would have arrived. */
export const arrivalOf = ({ at, course }: Flight<LabTypes>): Micros =>
  course.fate === 'arrives' ? at : course.wouldArriveAt

/** A message held at its receiver until a command releases it. */
export interface HeldFlight<T extends LabTypes> {
  readonly flight: Flight<T>
  readonly heldSeq: number
}

/** Has no deadline, so one entry is reused each time the timer is armed. */
export interface TimerDue {
  readonly type: 'timer'
  readonly process: number
  readonly timer: string
  readonly life: number
}

/** A `TimerDue` packed into a small integer to avoid allocation: process, incarnation and index in `NAMES`. */
export type TimerCode = number

/** The agenda entry for a timer, packed if it fits. */
export function timerDue(process: number, timer: string, life: number): TimerCode | TimerDue {
  let name = NAMES.indexOf(timer)
  if (name < 0 && NAMES.length < MAX_NAMES) name = NAMES.push(timer) - 1
  if (name < 0 || process >= MAX_PACKED_PROCESSES || life >= MAX_LIVES) return { type: 'timer', process, timer, life }
  return (((life << PROCESS_BITS) | process) << NAME_BITS) | name
}

export const processOf = (due: TimerCode | TimerDue): number =>
  typeof due === 'number' ? (due >> NAME_BITS) & (MAX_PACKED_PROCESSES - 1) : due.process
export const lifeOf = (due: TimerCode | TimerDue): number =>
  typeof due === 'number' ? due >> (NAME_BITS + PROCESS_BITS) : due.life
export const timerOf = (due: TimerCode | TimerDue): string =>
  typeof due === 'number' ? (NAMES[due & (MAX_NAMES - 1)] as string) : due.timer

export const isTimer = <T extends LabTypes>(due: Due<T>): due is TimerCode | TimerDue =>
  typeof due === 'number' || due.type === 'timer'
export const isFlight = <T extends LabTypes>(due: Due<T>): due is Flight<T> =>
  typeof due !== 'number' && due.type === 'flight'

export const isDeferred = <T extends LabTypes>(due: Due<T>): due is Deferred<T> =>
  typeof due !== 'number' && due.type === 'again'

/** Interned timer names. Their order does not affect any run. */
const NAMES: string[] = []
/* 30 bits in total: browsers would allocate a larger integer on the heap. */
const NAME_BITS = 4
const PROCESS_BITS = 17
const MAX_NAMES = 1 << NAME_BITS
const MAX_PACKED_PROCESSES = 1 << PROCESS_BITS
const MAX_LIVES = 1 << 9

export interface SyncDue {
  readonly type: 'sync'
  readonly at: Micros
  readonly order: number
  readonly process: number
  readonly life: number
}

/** The workload's next operation. */
export interface WorkDue {
  readonly type: 'work'
  readonly at: Micros
  readonly order: number
  readonly generation: number
}

/** A process learns that its stream to another broke. */
export interface BreakDue {
  readonly type: 'break'
  readonly at: Micros
  readonly order: number
  readonly process: number
  readonly peer: number
  readonly life: number
  readonly lostSeq: number
  readonly lost: LabTypes['message']
}

/** A process exits after the handler that called `env.exit()` returns. */
export interface ExitDue {
  readonly type: 'exit'
  readonly at: Micros
  readonly order: number
  readonly process: number
  readonly life: number
  /** The process's last event. */
  readonly seq: number
}

/** An entry deferred because its process was busy. `handled` means its processing time has already been spent. */
export interface Deferred<T extends LabTypes> {
  readonly type: 'again'
  readonly at: Micros
  readonly order: number
  readonly due: Due<T>
  readonly handled?: boolean
}

export function messageId(from: string, to: string, n: number, copy: number): MessageId {
  return copy === 0 ? `${from}>${to}#${n}` : `${from}>${to}#${n}+${copy}`
}

/** The id of the message that the network has duplicated, or else the id itself. */
export const originalOf = (id: MessageId): MessageId => id.replace(/\+\d+$/, '')

/** Packs peer, send number and copy into 32 bits for the fingerprint. */
export const sendNumber = (peer: number, n: number, copy: number): number =>
  (peer << 16) ^ n ^ Math.imul(copy, 0x9e3779b1)
