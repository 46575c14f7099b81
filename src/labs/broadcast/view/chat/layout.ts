import type { ProcessId } from '../../../../kit/index.ts'
import {
  arcOver,
  type Box,
  clamp,
  gapsInRow,
  type Layout,
  type Point,
  type Room,
  type Route,
  type Standing,
} from '../../../../ui/index.ts'

/** A server stands on its chat window, and the reader of that chat beside it if there is room. */
export interface Column {
  window: Box
  person: (Point & { size: number }) | null
}

export interface ChatLayout extends Layout {
  columns: ReadonlyMap<ProcessId, Column>
  robot: number
  font: number
}

const MARGIN = 10

export const layOutChats = (room: Room, processes: readonly Standing[]): ChatLayout => layout(room, processes, Infinity)

/** For one message at a time: low windows under a high sky. */
export const layOutNetwork = (room: Room, processes: readonly Standing[]): ChatLayout => layout(room, processes, 172)

function layout({ width, height, narrow }: Room, processes: readonly Standing[], most: number): ChatLayout {
  const rows = narrow && processes.length > (width < 580 ? 3 : 4) ? 2 : 1
  const across = Math.ceil(processes.length / rows)
  const pitch = Math.min(470, (width - (narrow ? 6 : 2 * MARGIN)) / across)
  const isLow = most < height && rows === 1
  const robot = clamp(Math.min((isLow ? 0.21 : 0.17) * (height / rows), 0.5 * pitch), 44, isLow ? 96 : 78)
  const leastSky = rows > 1 ? 34 : narrow ? clamp(0.24 * height, 70, 120) : clamp(0.185 * height, 50, 100)
  const sky = Math.max(leastSky, isLow ? height - most - robot - MARGIN : 0)
  const rowHeight = (height - sky) / rows
  const tall = Math.min(rowHeight - robot - (rows > 1 ? 16 : MARGIN), 440)
  const personSize = pitch >= 285 ? Math.min(170, (isLow ? 0.95 : 0.72) * tall, 0.38 * pitch) : 0
  const gap = narrow ? 7 : personSize > 0 ? 0.075 * pitch : 12
  const wide = pitch - gap - 0.5 * personSize
  const spots = new Map<ProcessId, Point & { r: number }>()
  const columns = new Map<ProcessId, Column>()
  for (const [i, { id }] of processes.entries()) {
    const left = width / 2 + pitch * ((i % across) - across / 2) + gap / 2
    const y = sky + rowHeight * Math.floor(i / across) + robot
    const window = { x: left + 0.5 * personSize, y, width: wide, height: tall }
    const person = personSize > 0 ? { x: left + 0.24 * personSize, y: window.y + tall, size: personSize } : null
    spots.set(id, { x: window.x + wide / 2, y: window.y - robot / 2, r: robot / 2 })
    columns.set(id, { window, person })
  }
  const gapAt = (i: number) => ({ x: width / 2 + pitch * (i - across / 2), y: sky + robot - 16 })
  return {
    spots,
    columns,
    robot,
    font: fontFor(wide, isLow && tall >= 160 ? 230 : tall, narrow),
    hasSideLetters: rows > 1,
    gaps: rows > 1 || pitch < 150 ? [] : gapsInRow([...columns.keys()], gapAt),
    labels: [{ x: width / 2, y: height - tall / 2, width, height: tall }],
    mostPills: rows > 1 || (pitch < 200 && processes.length > 3) ? 0 : isLow ? 9 : 6,
    route(from, to) {
      const a = spots.get(from)
      const b = spots.get(to)
      if (a === undefined || a.y !== b?.y) return undefined
      const ceiling = a.y - robot / 2 - sky + (isLow || (narrow && rows === 1) ? 48 : rows > 1 ? 20 : 26)
      return arc(a, b, { robot, pitch, ceiling, span: pitch * Math.min(3, across - 1) })
    },
  }
}

function fontFor(wide: number, tall: number, narrow: boolean): number {
  if (wide >= 280 && tall >= 265) return 22
  if (wide >= 260 && tall >= 230) return 20
  return wide >= 200 ? 16 : narrow ? 13 : 14
}

/** Neighbours with room between them talk face to face. All other messages fly over the heads, rightward ones higher. */
function arc(a: Point, b: Point, sky: Record<'robot' | 'pitch' | 'ceiling' | 'span', number>): Route {
  const { robot, pitch, ceiling, span } = sky
  const way = Math.sign(b.x - a.x)
  const isNext = Math.abs(b.x - a.x) < 1.5 * pitch
  const isLevel = isNext && pitch >= 240
  const [dx, y] = isLevel ? [0.62 * robot, a.y - robot * (way > 0 ? 0.26 : -0.08)] : [0.25 * robot, a.y - 0.6 * robot]
  const rise = isLevel
    ? 8 * way
    : (y - ceiling) * (isNext ? 0.4 : Math.min(1, Math.abs(b.x - a.x) / span + 0.1)) * (way > 0 ? 1 : 0.5)
  return arcOver({ x: a.x + way * dx, y }, { x: b.x - way * dx, y }, rise)
}
