import type { ProcessId } from '../../../../kit/index.ts'
import {
  arcOver,
  type Box,
  clamp,
  distance,
  gapsInRow,
  inset,
  type Layout,
  type Point,
  type Room,
  type Route,
  type Size,
  straight,
} from '../../../../ui/index.ts'
import { cellsOf, type Frame, frameOf, LEAST_STEP } from '../layout.ts'

export interface Stand extends Point, Size {
  floor: number
}

export interface BullyLayout extends Layout, Frame {
  area: Box
  spots: ReadonlyMap<ProcessId, Stand>
  step: number
  /** The place for the warning about several leaders. */
  alarm: Box
  isOneRow: boolean
  /** The ground under a server's client. */
  clientAt(client: ProcessId): Point
  /** The ways over the servers' heads, and under their tags. */
  over(from: ProcessId, to: ProcessId): Route
  under(from: ProcessId, to: ProcessId): Route
}

/** The servers stand in the order of their ids, and the higher id is the bigger robot. */
export function bullyLayout(
  room: Room,
  ids: readonly ProcessId[],
  hasCounter: boolean,
  hasClients: boolean,
): BullyLayout {
  const frame = frameOf(room, ids.length * (LEAST_STEP + 8) + 20, hasCounter)
  const { area } = frame
  const { cells, isOneRow } = cellsOf(inset(area, room.narrow ? 4 : 10, 0), ids)
  const { width: step = 0, height = 0 } = cells.get(ids[0] ?? '') ?? {}
  const below = isOneRow ? (hasClients ? clamp(height * 0.43, 124, 200) : clamp(height * 0.29, 98, 136)) : 58
  const biggest = Math.min(168, step * 0.86, (height - below) * (isOneRow ? (hasClients ? 0.56 : 0.48) : 0.72))
  const smallest = Math.min(biggest, Math.max(44, biggest * 0.58))
  const spots = new Map(
    [...cells].map(([id, cell], i): [ProcessId, Stand] => {
      const size = smallest + ((biggest - smallest) * i) / (ids.length - 1)
      const floor = cell.y + height - below
      return [id, { x: cell.x + step / 2, y: floor - size / 2, width: size, height: size, floor }]
    }),
  )
  const standOf = (id: ProcessId) => spots.get(id.replace('c', 'n')) as Stand
  // Arrows from different senders end at different points of a head, so that each tip can be seen.
  const end = (own: Stand, other: Stand, y: number) => {
    const reach = own.width * 0.46 * clamp(1.25 - Math.abs(other.x - own.x) / (4 * step), 0.2, 1)
    return { x: own.x + Math.sign(other.x - own.x) * reach, y }
  }
  const over = (from: ProcessId, to: ProcessId) => {
    const p = standOf(from)
    const q = standOf(to)
    const a = end(p, q, p.y - p.height * 0.66)
    const b = end(q, p, q.y - q.height * 0.66)
    const sky = Math.min(a.y, b.y) - area.y - 8
    return arcOver(a, b, Math.min(sky, 12 + (sky * distance(a, b)) / area.width))
  }
  const under = (from: ProcessId, to: ProcessId) => {
    const p = standOf(from)
    const q = standOf(to)
    const a = end(p, q, p.floor + 42)
    const b = end(q, p, q.floor + 42)
    return arcOver(a, b, -(below - 54) * Math.min(1, 0.08 + (1.4 * distance(a, b)) / area.width))
  }
  const clientAt = (client: ProcessId) => ({ x: standOf(client).x, y: area.y + area.height - 4 })
  const route = (from: ProcessId, to: ProcessId) => {
    if (spots.has(from) && spots.has(to)) return over(from, to)
    const at = (id: ProcessId) => (spots.has(id) ? { x: standOf(id).x, y: standOf(id).floor } : clientAt(id))
    return straight(at(from), at(to))
  }
  const alarm = alarmIn(area, room.narrow, step)
  const labels = [...spots.values()].map(({ x, floor }) => ({ x, y: floor + 36, width: step - 8, height: 64 }))
  // A cut's label stands at the top of this area.
  const cuts = {
    area: { ...area, y: area.y + 8, height: area.height - 8 },
    labels: [...labels, alarm],
    cutsAcross: true,
  }
  const gaps = isOneRow ? gapsOf(spots, step) : []
  return { ...frame, ...cuts, spots, route, gaps, alarm, step, isOneRow, clientAt, over, under }
}

/** Between the servers' data, below their tags. */
function gapsOf(spots: BullyLayout['spots'], step: number) {
  const [{ x = 0, floor = 0 } = {}] = spots.values()
  return step < 110 ? [] : gapsInRow([...spots.keys()], (i) => ({ x: x + (i - 0.5) * step, y: floor + 56 }))
}

/** In a top corner, clear of a cut's label. */
function alarmIn(area: Box, narrow: boolean, step: number): Box {
  const width = step > 130 && !narrow ? 170 : 120
  return { x: area.x + (narrow ? area.width - width / 2 - 6 : width / 2 + 10), y: area.y + 28, width, height: 40 }
}
