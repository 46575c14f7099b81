import { groups } from 'd3'
import { rounded } from '../../../base/space-time/plane.ts'
import { crossPath } from '../../../base/space-time/arrows.ts'
import { type TimeScale, xOf } from '../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../base/units.ts'
import type { LaneMessage } from '../../../features/narration/lanes.ts'
import { hueColor } from '../../hue.ts'
import type { Rows } from './rows.ts'

/** A message as a line. */
export interface Segment {
  message: LaneMessage
  x1: number
  y1: number
  x2: number
  y2: number
  lost: boolean
}

/** A lost message ends between the lanes, far enough from both to look sent but not delivered. */
const EARLIEST = 0.25
const LATEST = 0.85

/** Null if a lane is hidden, or if the line's end is not yet known. */
export function segmentOf(message: LaneMessage, rows: Rows, scale: TimeScale): Segment | null {
  const from = rows.byId.get(message.from) ?? rows.rest
  const to = rows.byId.get(message.to) ?? rows.rest
  if (from === null || to === null || from === to) return null
  const { sentAt, arrivesAt, endedAt, fate } = message
  if (fate === 'flying' && arrivesAt <= sentAt) return null
  const lost = fate !== 'arrived' && fate !== 'flying'
  const end: Micros = lost ? endedAt : Math.max(arrivesAt, sentAt)
  const share = lost ? shareOf(message) : 1
  return {
    message,
    x1: xOf(scale, sentAt),
    y1: from.y,
    x2: xOf(scale, lost && share === LATEST ? sentAt + (end - sentAt) * LATEST : end),
    y2: from.y + (to.y - from.y) * share,
    lost,
  }
}

function shareOf({ sentAt, arrivesAt, endedAt }: LaneMessage): number {
  if (arrivesAt <= sentAt) return 0.5
  return Math.min(LATEST, Math.max(EARLIEST, (endedAt - sentAt) / (arrivesAt - sentAt)))
}

export function segmentsOf(messages: readonly LaneMessage[], rows: Rows, scale: TimeScale): Segment[] {
  return messages.flatMap((message) => segmentOf(message, rows, scale) ?? []).filter(({ x2 }) => x2 >= 0)
}

/** All lines of one colour as one path. */
export const strandsOf = (segments: readonly Segment[]) =>
  groups(segments, ({ message }) => hueColor(message.hue)).map(([color, lines]) => ({
    color,
    count: lines.length,
    d: lines.map(({ x1, y1, x2, y2 }) => `M${rounded(x1)} ${rounded(y1)}L${rounded(x2)} ${rounded(y2)}`).join(''),
  }))

/** A small cross where each lost message ended. */
export function crossesOf(segments: readonly Segment[], size = 2.6): string {
  return segments
    .filter(({ lost }) => lost)
    .map(({ x2, y2 }) => crossPath({ x: x2, y: y2 }, size))
    .join('')
}
