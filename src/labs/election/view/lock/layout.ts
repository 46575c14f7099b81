import type { ProcessId } from '../../../../kit/index.ts'
import {
  arcOver,
  type Box,
  clamp,
  distance,
  gapsInRow,
  middleOf,
  type Layout,
  type Point,
  type Room,
  type Route,
  row,
} from '../../../../ui/index.ts'
import { cellsOf, type Frame, frameOf, LEAST_STEP } from '../layout.ts'

export interface LockLayout extends Layout, Frame {
  area: Box
  spots: ReadonlyMap<ProcessId, Point & { width: number; height: number }>
  /** The ground under each process while it is outside. */
  homes: ReadonlyMap<ProcessId, Point>
  /** The way between two processes while both are outside. */
  homeRoute(from: ProcessId, to: ProcessId, level?: number): Route | null
  /** The place for the lock's name, if there is one. */
  title: (Point & { size: number; width?: number; lines?: number }) | null
  /** The critical section. */
  door: Box
  /** Whether it stands in the row of the servers, and not above them. */
  isBeside: boolean
  isOneRow: boolean
  size: number
  step: number
}

/** The room stands at the left of the row, or above it on a phone. `inside` are the servers in it. */
export function lockLayout(
  room: Room,
  ids: readonly ProcessId[],
  inside: readonly ProcessId[],
  { hasCounter, isRing, isFree }: Record<'hasCounter' | 'isRing' | 'isFree', boolean>,
): LockLayout {
  // Free play has buttons between the servers, so beside a panel the counter gives way.
  const needs = Math.max(ids.length * (LEAST_STEP + 6) + 160, isFree ? Math.min(ids.length * 100 + 180, 640) : 0)
  const frame = frameOf(room, needs, hasCounter)
  const { area } = frame
  const isBeside = !room.narrow
  const wide = isBeside ? clamp(area.width * 0.21, 132, 236) : 176
  const above = isBeside ? 0 : clamp(area.height * 0.38, 92, 190)
  const left = isBeside ? wide + 24 : 4
  const hall = {
    x: area.x + left,
    y: area.y + above,
    width: area.width - left - (isBeside ? 12 : 4),
    height: area.height - above,
  }
  const { cells, isOneRow } = cellsOf(hall, ids)
  const { width: step = 0, height = 0 } = cells.get(ids[0] ?? '') ?? {}
  const below = isOneRow ? clamp(height * 0.26, 100, 116) : 32
  const size = Math.min(136, step * 0.84, (height - below) * (isBeside ? 0.5 : 0.7))
  const homes = new Map([...cells].map(([id, cell]) => [id, { x: cell.x + step / 2, y: cell.y + height - below }]))
  const floor = homes.get(ids[0] ?? '')?.y ?? 0
  const tall = Math.min(floor - area.y - 10, size * 1.25 + 76)
  const door = isBeside
    ? { x: area.x + 16, y: floor - tall, width: wide, height: tall }
    : { x: area.x + (area.width - wide) / 2, y: area.y + 8, width: wide, height: above - 10 }
  const spots = new Map([...homes].map(([id, { x, y }]) => [id, { x, y: y - size / 2, width: size, height: size }]))
  const outside = new Map(spots)
  for (const [id, spot] of spotsInside(door, inside, isBeside ? size : 96)) spots.set(id, spot)
  const sky = { area, isBeside, loop: isRing && isOneRow ? { from: ids.at(-1), depth: below - 52 } : null }
  const labels = [...homes.values()].map(({ x, y }) => ({ x, y: y + 50, width: step - 8, height: 96 }))
  const aside = { x: 10, y: door.y + 26, size: 15, width: door.x - 16, lines: 3 }
  const title = !isBeside ? aside : door.y > 56 ? { x: 20, y: 28, size: 22 } : null
  const gapAt = (i: number) => ({ x: middleOf(hall).x + (i - ids.length / 2) * step, y: area.y + area.height - 18 })
  const gaps = isOneRow && step >= 90 ? gapsInRow(ids, gapAt) : []
  const routes = { route: arcs(spots, sky), homeRoute: arcs(outside, sky) }
  return { ...frame, ...routes, spots, homes, title, labels, gaps, door, isBeside, isOneRow, size, step }
}

const spotsInside = (door: Box, inside: readonly ProcessId[], size: number) =>
  row({ ...door, x: door.x + 10, width: door.width - 20 }, inside.length).map((place, i) => {
    const small = Math.min(size, place.width * (inside.length > 1 ? 0.84 : 0.98), (door.height - 34) / 1.2)
    return [
      inside[i] ?? '',
      { x: middleOf(place).x, y: door.y + door.height - small / 2, width: small, height: small },
    ] as const
  })

interface Sky extends Pick<LockLayout, 'area' | 'isBeside'> {
  /** The token returns from the last server along the floor, which closes the ring. */
  loop: { from: ProcessId | undefined; depth: number } | null
}

/** The ways over the heads. The two directions have different heights, so that a reply never covers a request. */
function arcs(spots: LockLayout['spots'], { area, isBeside, loop }: Sky) {
  return (from: ProcessId, to: ProcessId, level?: number): Route | null => {
    const p = spots.get(from)
    const q = spots.get(to)
    if (p === undefined || q === undefined) return null
    if (loop?.from === from) {
      const under = ({ x, y, height }: typeof p) => ({ x, y: y + height / 2 + 38 })
      return arcOver(under(p), under(q), -loop.depth)
    }
    const way = Math.sign(q.x - p.x)
    // The lower a level, the further inside it lies.
    const [out, back] = level === undefined ? [0.12, 0.22] : [0.5 - 0.5 * level, 0.5 - 0.5 * level]
    const a = { x: p.x + way * p.width * out, y: p.y - p.height * 0.68 }
    const b = { x: q.x - way * q.width * back, y: q.y - q.height * 0.68 }
    const sky = isBeside ? Math.min(a.y, b.y) - area.y - 18 : 76
    if (level !== undefined) return arcOver(a, b, Math.min(190, sky - 24) * level)
    return arcOver(a, b, sky * Math.min(1, (way > 0 ? 0.02 : 0.24) + distance(a, b) / area.width))
  }
}
