import type { Interval } from '../../base/space-time/time-scale.ts'
import type { Micros } from '../../base/units.ts'
import type { LossReason } from '../../kernel/event.ts'
import type { Link, MessageId, ProcessId } from '../../kernel/types.ts'
import type { LaneStyle } from '../definition/definition.ts'

/** What happened in an interval, as the space-time diagram draws it. Plain data, rebuilt by executing the interval again. */
export interface Lanes extends Interval {
  /** The state of each process over time, as consecutive pieces. */
  pieces: readonly LanePiece[]
  messages: readonly LaneMessage[]
  marks: readonly LaneMark[]
  /** Shaded: a process that was down or stood still, or links that were cut (`process` is null). */
  spans: readonly LaneSpan[]
  /** There were more messages than are listed. */
  truncated: boolean
}

/** A summary of an interval of any length. It has message counts instead of messages, and is updated during the run. */
export interface Overview {
  counts: LaneCounts
  /** Omits messages and client operations. */
  lanes: Lanes
  /** Faults that ended before this instant were dropped, because there were too many. */
  forgotten: Micros
}

/** Message counts in time bins, starting at `from`. */
export interface LaneCounts {
  from: Micros
  /** The duration of a bin. */
  column: Micros
  columns: number
  /** The rows that are not empty. */
  rows: readonly CountRow[]
}

/**
 * The counts of one process and message type: messages sent, by the time of sending, or lost, by the time of the loss.
 */
export interface CountRow {
  /** Empty for the row that sums up all remaining ones. */
  process: ProcessId
  type: string
  fate: 'sent' | 'lost'
  counts: Uint32Array
}

export interface LanePiece extends LaneStyle, Interval {
  process: ProcessId
}

export interface LaneMessage {
  id: MessageId
  from: ProcessId
  to: ProcessId
  type: string
  label: string
  hue: number | null
  /** Set if the lab says that it carries no data, like a heartbeat. */
  routine?: true
  /** The data that it carries, in a few letters. */
  payload?: string
  sentAt: Micros
  /** When it arrived or was lost; the interval's end if it was still in flight. */
  endedAt: Micros
  /** Its scheduled arrival. */
  arrivesAt: Micros
  fate: 'arrived' | 'flying' | LossReason
  /** The effects of its delivery, in short sentences. Omitted if there were none or they are unknown. */
  effects?: readonly string[]
}

export interface LaneMark {
  process: ProcessId
  at: Micros
  type: 'crashed' | 'started' | 'paused' | 'resumed' | 'stalled' | 'invoked' | 'completed' | 'violation'
  text: string
  /** For a request or its answer: the operation, and the page's words for that end of it. */
  request?: { id: string; words: string }
}

export interface LaneSpan extends Interval {
  process: ProcessId | null
  type: 'down' | 'paused' | 'stalled' | 'cut'
  /** For a cut, the links between servers. */
  links: readonly Link[]
}

/** The fields of a message that follow from the lab's `payload`. */
export const carrying = (payload: string | null | undefined): Pick<LaneMessage, 'routine' | 'payload'> =>
  payload === null ? { routine: true } : payload === undefined ? {} : { payload }
