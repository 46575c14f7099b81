import type { ProcessId } from '../../../../kit/index.ts'
import { arcOver, type Box, clamp, type Placed, type Layout, type Room, row, type Spot } from '../../../../ui/index.ts'
import type { Stand } from '../stage/Client.tsx'

export interface ShardsLayout extends Layout {
  /** Each server's part of the row. Its robot and its pile stand on the bottom edge. */
  cells: ReadonlyMap<ProcessId, Box>
  robot: number
  /** Whether a pile stands beside its server, or above it. */
  isBeside: boolean
  shelf: Box
  stand: Stand
  /** The height of the fans above the shelf, and the line of the piles' legend. */
  fan: number
  legendY: number
  /** Whether the counts below a pile have two lines. */
  stacksCounts: boolean
}

const NARROW = { margin: 8, fan: 16, counts: 44, left: 4, right: 4, top: 92, legendY: 74, rise: 10 }
const wide = (width: number, hasClients: boolean) => ({
  margin: 20,
  fan: 22,
  counts: 28,
  left: hasClients ? (width > 1000 ? 200 : 160) : 16,
  right: 16,
  top: 36,
  legendY: 16,
  rise: Infinity,
})

/** The client stands left of the servers if there is room, and else above them. */
function standIn(left: number, top: number, ground: number): Stand {
  if (left < 100) return { x: 32, y: 60, size: 52, speech: { x: 68, y: 8, width: 190, height: 52 } }
  const size = clamp((ground - top) * 0.5, 60, 130)
  return { x: left * 0.45, y: ground, size, speech: { x: 10, y: ground - size - 88, width: left - 12, height: 74 } }
}

export function layoutOf(
  { width, height, narrow }: Room,
  processes: readonly Placed[],
  { hasShelf, hasClients, isSingle }: Record<'hasShelf' | 'hasClients' | 'isSingle', boolean>,
): ShardsLayout {
  const deep = height > 380 ? 104 : 92
  const { margin, fan, counts, left, right, top, legendY, rise } = narrow ? NARROW : wide(width, hasClients)
  const shelf = { x: margin, y: height - deep - 10, width: width - 2 * margin, height: deep }
  const ground = (hasShelf ? shelf.y - fan : height - 12) - counts
  const ids = processes
    .filter(({ beside }) => beside === null)
    .slice(0, isSingle ? 1 : undefined)
    .map(({ id }) => id)
  const boxes = row({ x: left, y: top, width: width - left - right, height: ground - top }, ids.length, 360)
  const pitch = boxes[0]?.width ?? 0
  const isBeside = pitch >= 210
  const robot = Math.min(isBeside ? 96 : 60, pitch * (isBeside ? 0.36 : 0.8), (ground - top) * (isBeside ? 0.5 : 0.3))
  const cells = new Map(ids.map((id, i) => [id, boxes[i] as Box]))
  const spots = new Map<ProcessId, Spot>()
  for (const [id, cell] of cells)
    spots.set(id, { x: cell.x + pitch * (isBeside ? 0.24 : 0.5), y: ground - robot / 2, r: robot / 2 })
  const stand = standIn(left, top, ground)
  for (const { id, beside } of processes)
    if (beside !== null) spots.set(id, { x: stand.x, y: stand.y - stand.size / 2, r: stand.size / 3 })
  const route = (from: ProcessId, to: ProcessId) => {
    const [a, b] = [spots.get(from), spots.get(to)]
    if (a === undefined || b === undefined) return null
    return arcOver(
      { x: a.x, y: a.y - robot / 2 },
      { x: b.x, y: b.y - robot / 2 },
      Math.min(rise, Math.abs(a.x - b.x) * 0.2, ground - top - robot),
    )
  }
  return {
    spots,
    route,
    area: { x: 0, y: top, width, height: ground - top },
    cutsAcross: true,
    gaps: (ids.length > 9 ? [] : ids.slice(1)).map((id, i) => ({
      at: {
        x: cells.get(id)?.x ?? 0,
        y: ground - Math.min(isBeside ? robot * 1.25 + 54 : robot + 24, ground - top - 16),
      },
      left: ids.slice(0, i + 1),
      right: ids.slice(i + 1),
    })),
    // Messages that cannot rise cross the piles and their numbers.
    ...(rise < robot && { mostPills: 0 }),
    cells,
    robot,
    isBeside,
    shelf,
    stand,
    fan,
    legendY,
    stacksCounts: counts > 40 && !isBeside,
  }
}
