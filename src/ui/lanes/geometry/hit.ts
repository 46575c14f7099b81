import { least } from 'd3'
import type { Point } from '../../../base/space-time/plane.ts'
import { timeAt, type TimeScale, xOf } from '../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../base/units.ts'
import type {
  LaneCounts,
  LaneMark,
  LaneMessage,
  LanePiece,
  Lanes,
  LaneSpan,
} from '../../../features/narration/lanes.ts'
import { type Column, columnAt, type Hidden } from './columns.ts'
import { GUTTER, restAt, rowAt, type Rows } from './rows.ts'
import type { Segment } from './segments.ts'

/** How far a point is from a stretch of line. */
export function distance({ x, y }: Point, { x1, y1, x2, y2 }: Omit<Segment, 'message' | 'lost'>): number {
  const dx = x2 - x1
  const dy = y2 - y1
  const length = dx * dx + dy * dy
  const t = length === 0 ? 0 : Math.min(1, Math.max(0, ((x - x1) * dx + (y - y1) * dy) / length))
  return Math.hypot(x - x1 - t * dx, y - y1 - t * dy)
}

/** The line nearest to a point, if it is near enough. */
export function nearestSegment(segments: readonly Segment[], point: Point, within: number): Segment | null {
  const near = segments.filter((one) => point.x >= one.x1 - within && point.x <= one.x2 + within)
  // Of lines that are equally near, the last lies on top.
  const best = least(near.toReversed(), (segment) => distance(point, segment))
  return best && distance(point, best) <= within ? best : null
}

export type Found =
  | { type: 'mark'; mark: LaneMark }
  | { type: 'message'; message: LaneMessage; segment: Segment }
  | { type: 'span'; span: LaneSpan }
  | { type: 'piece'; piece: LanePiece }
  | { type: 'column'; column: Column }

/** The columns that are drawn: on all lanes, or on that of those that have none of their own. */
export interface DrawnCounts {
  list: LaneCounts
  dense: boolean
  hidden: Hidden
}

const MARK = 7
const LINE = 5
/** On a lane itself the lane is meant, though lines begin and end there. */
const ON_LANE = 2.5

/** Finds the item at a point of the drawing. Smaller items win. */
export function find(
  lanes: Lanes,
  segments: readonly Segment[],
  rows: Rows,
  scale: TimeScale,
  point: Point,
  counts: DrawnCounts | null = null,
): Found | null {
  const mark = nearestMark(lanes.marks, rows, scale, point)
  if (mark !== null) return { type: 'mark', mark }
  const at = timeAt(scale, point.x)
  const row = rowAt(rows, point.y) ?? restAt(rows, point.y)
  const onLane = row !== null && Math.abs(row.y - point.y) <= ON_LANE
  const segment = nearestSegment(segments, point, onLane ? 1 : LINE)
  if (segment !== null) return { type: 'message', message: segment.message, segment }
  const holds = (one: LanePiece | LaneSpan) => one.from <= at && (at <= one.to || one.to >= lanes.to)
  if (row === null || point.y < GUTTER) {
    const cut = lanes.spans.findLast((span) => span.process === null && holds(span))
    return cut === undefined ? null : { type: 'span', span: cut }
  }
  if (row === rows.rest) {
    const column = counts === null ? null : columnAt(counts.list, null, at, counts.hidden)
    return column === null ? null : { type: 'column', column }
  }
  const span = lanes.spans.findLast((one) => one.process === row.id && holds(one))
  if (span !== undefined) return { type: 'span', span }
  if (counts?.dense === true && !onLane) {
    const column = columnAt(counts.list, row.id, at, counts.hidden)
    if (column !== null) return { type: 'column', column }
  }
  const piece = lanes.pieces.findLast((one) => one.process === row.id && holds(one))
  return piece === undefined ? null : { type: 'piece', piece }
}

function nearestMark(marks: readonly LaneMark[], rows: Rows, scale: TimeScale, { x, y }: Point): LaneMark | null {
  const gapTo = ({ type, at, process }: LaneMark) => {
    const isOnFlag = type === 'violation' && y < GUTTER + 4
    return Math.hypot(xOf(scale, at) - x, isOnFlag ? 0 : (rows.byId.get(process)?.y ?? Infinity) - y)
  }
  const best = least(marks, gapTo)
  return best && gapTo(best) <= MARK ? best : null
}

/** The process that a find is about: of a message, who hears it. */
export function processOf(found: Found): string | null {
  if (found.type === 'mark') return found.mark.process || null
  if (found.type === 'message') return found.message.to
  if (found.type === 'span') return found.span.process
  return found.type === 'piece' ? found.piece.process : found.column.process
}

/** The instant that a click on it means; null for the very place of the click. */
export function instantOf(found: Found): Micros | null {
  if (found.type === 'mark') return found.mark.at
  return found.type === 'message' ? Math.max(found.message.endedAt, found.message.sentAt) : null
}
