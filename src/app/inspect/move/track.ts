import type { Micros } from '../../../base/units.ts'
import type { ProcessId } from '../../../kernel/types.ts'

/** Where a diagram has its times and its lanes, in pixels from the corner of the handles' layer. */
export interface Track {
  /** The drawn stretch of time. */
  from: Micros
  to: Micros
  /** Time runs down. */
  isUpright: boolean
  along(at: Micros): number
  timeAt(along: number): Micros
  /** Undefined for a process without a lane. */
  across(process: ProcessId): number | undefined
}

/** The distance between two positions of a handle, where nothing happens between them. */
const SPACING = 40
const MOST_EVENTS = 10

/** The positions that a handle is tried at first: evenly along the diagram, and just before and after each event. */
export function positionsOn(track: Track, events: readonly Micros[], near: Micros): Micros[] {
  const start = track.along(track.from)
  const length = track.along(track.to) - start
  const count = Math.ceil(length / SPACING)
  const even = Array.from({ length: count + 1 }, (_, i) => Math.round(track.timeAt(start + (length * i) / count)))
  const nearest = [...new Set(events)]
    .filter((at) => at !== near && at >= track.from && at <= track.to)
    .toSorted((a, b) => Math.abs(a - near) - Math.abs(b - near))
    .slice(0, MOST_EVENTS)
  return [...even, ...nearest.flatMap((at) => [at - 1, at + 1])]
}
