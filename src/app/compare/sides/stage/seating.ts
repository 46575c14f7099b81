import type { ProcessId } from '../../../../kernel/types.ts'
import { arcOver } from '../../../../ui/stage/figures/Machine.tsx'
import { clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { Plan, Room, Spot } from '../../../../ui/stage/scene/plan.ts'

/** The measures of one store's picture. */
export interface Sizes {
  width: number
  /** The room for the store's name and verdict, left of the shelf; 0 if the name is above it. */
  left: number
  /** The height of a server. */
  size: number
  /** The top of the shelf, and its height. */
  floor: number
  shelf: number
  /** Where a cut breaks the shelf. */
  gap: number
  /** The room for a client and its words at each end of the shelf, or else below it. Both are 0 without clients. */
  side: number
  strip: number
  font: number
}

export interface Seating extends Plan {
  sizes: Sizes
  /** The servers, from left to right. */
  row: readonly (Point & { id: ProcessId })[]
}

/** The servers from left to right: the smaller side of the cut comes first. */
export const rowOf = (servers: readonly ProcessId[], apart: readonly ProcessId[]): ProcessId[] => [
  ...apart,
  ...servers.filter((id) => !apart.includes(id)),
]

/** The ground under the client on the left (0) or right (1). */
export function clientPlace({ width, left, side, strip, floor, shelf }: Sizes, end: 0 | 1): Point {
  const x = strip > 0 ? 22 : side * 0.42
  return { x: end === 0 ? left + x : width - x, y: strip > 0 ? floor + shelf + strip - 8 : floor }
}

/** Stands the servers in a row on a shelf, with a client at each end. */
export function seat(
  { width, height }: Room,
  { servers, apart, isSlim }: { servers: readonly ProcessId[]; apart: readonly ProcessId[]; isSlim: boolean },
): Seating {
  const isNarrow = isSlim || width < 660
  const strip = isNarrow && !isSlim ? 78 : 0
  const font = isNarrow ? 14 : width > 1200 && height > 230 ? 17 : 14
  const left = isNarrow ? 0 : font * 15.5
  const side = isNarrow ? 0 : Math.min(250, (width - left) * (servers.length > 3 ? 0.2 : 0.22))
  const step = (width - left - 2 * side) / servers.length
  const shelf = Math.round(font * 2.3)
  const size = Math.round(
    Math.min(
      step * (isSlim ? 0.86 : servers.length > 3 ? 0.76 : 0.68),
      (height - shelf - strip) * (strip > 0 ? 0.46 : 0.47),
      170,
    ),
  )
  const floor = height - shelf - strip - 2
  const row = rowOf(servers, apart).map((id, i) => ({ id, x: left + side + (i + 0.5) * step, y: floor - size / 2 }))
  const sizes = { width, size, floor, shelf, side, strip, font, left, gap: left + side + apart.length * step }
  const spots = new Map<ProcessId, Spot>(row.map(({ id, x, y }) => [id, { x, y, width: size, height: size }]))
  const top = isSlim ? 52 : isNarrow ? 30 : 0
  const sky = clamp(floor - size * 1.15 - top - 40, 14, Math.min(90, step * 0.6))
  const endOf = (id: ProcessId): Point => {
    const spot = spots.get(id)
    if (spot !== undefined) return { x: spot.x, y: floor - size * 1.15 }
    const { x } = clientPlace(sizes, apart.includes(id.replace('c', 'n')) ? 0 : 1)
    return isNarrow
      ? { x: spots.get(id.replace('c', 'n'))?.x ?? x, y: top + 14 }
      : { x: x + (x < width / 2 ? 0.3 : -0.3) * size, y: floor - size * 0.7 }
  }
  const route = (from: ProcessId, to: ProcessId) => {
    const [a, b] = [endOf(from), endOf(to)]
    return arcOver(a, b, sky * Math.min(1, Math.abs(a.x - b.x) / (step * Math.max(1, servers.length - 1))) ** 0.75)
  }
  const area = { x: 0, y: top, width, height: floor + shelf - top }
  const labels = [{ x: width / 2, y: height, width, height: 2 * (size + shelf + strip) }]
  return { spots, route, sizes, row, area, labels, cutsAcross: true }
}
