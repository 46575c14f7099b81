import type { ProcessId } from '../../../../kit/index.ts'
import {
  clamp,
  curved,
  type Placed as Standing,
  type Layout,
  type Room,
  type Route,
  type Spot,
} from '../../../../ui/index.ts'

import { underpass } from '../underpass.ts'

/** The commander on a hill, then a column per lieutenant: itself, and a board with the letters that it counts. */
export interface Grid extends Room {
  /** Scales the scenery. */
  scale: number
  count: number
  step: number
  /** The heights of a lieutenant and of the commander. Each stands at its y. */
  size: number
  commanderSize: number
  commanderY: number
  lieutenantY: number
  /** Whether a lieutenant stands beside its board. Otherwise it stands behind it. */
  isBeside: boolean
  /** A board has a row per letter, or without room for them a row per order. */
  board: { top: number; width: number; head: number; pitch: number; rows: number; isTally: boolean; foot: number }
}

/** A lieutenant taller than this wears its name. */
export const NAMED_SIZE = 125

export interface CouncilLayout extends Layout {
  grid: Grid
}

export function layOutCouncil(room: Room, sides: ProcessId[][], processes: readonly Standing[]): CouncilLayout {
  const [commander = 'C', ...ids] = processes.map(({ id }) => id)
  const grid = gridOf(room, ids.length)
  const standing = (x: number, y: number, tall: number) => ({ x, y: y - tall / 2, width: tall * 0.6, height: tall })
  const spots = new Map<ProcessId, Spot>([
    [commander, standing(room.width / 2, grid.commanderY, grid.commanderSize)],
    ...ids.map((id, i): [ProcessId, Spot] => [id, standing(figureX(grid, i), grid.lieutenantY, grid.size)]),
  ])
  const route = (from: ProcessId, to: ProcessId) => {
    const i = ids.indexOf(from)
    const j = ids.indexOf(to)
    return j < 0 ? undefined : i < 0 ? orderRoute(grid, j) : reportRoute(grid, i, j)
  }
  const areApart = (a: ProcessId, b: ProcessId) => sides.some((side) => side.includes(a) !== side.includes(b))
  const cutLines = ids.flatMap((id, i) => {
    const { left, right, top, foot } = fenceOf(grid, i)
    const corner = { x: right, y: top }
    return [
      ...(areApart(id, commander) ? [[{ x: left, y: top }, corner] as const] : []),
      ...(areApart(id, ids[i + 1] ?? id) ? [[corner, { x: right, y: foot }] as const] : []),
    ]
  })
  // The sky is taken by the orders, so Heal stands at the foot of a cut.
  const sky = { x: room.width / 2, y: grid.board.top / 2, width: room.width, height: grid.board.top }
  return { grid, spots, route, cutLines, labels: grid.isBeside ? [sky] : [] }
}

/** The edges of a lieutenant's column, so that a cut leaves it with its board. */
function fenceOf(grid: Grid, column: number) {
  const { isBeside, board, step, lieutenantY, size } = grid
  const right = boardX(grid, column) + (isBeside ? board.width / 2 + 10 : step / 2)
  return { left: right - step, right, top: Math.min(board.top - 10, lieutenantY - size * 1.24), foot: board.foot }
}

function gridOf(room: Room, count: number): Grid {
  const { width, height, narrow } = room
  const scale = clamp(Math.min(height / 630, width / (narrow ? 600 : 1200)), 0.5, 1.25)
  const step = Math.min(402 * Math.max(0.9, scale), (width - (narrow ? 8 : count > 3 ? 110 : 130 * scale)) / count)
  const isBeside = step >= 215
  const boardWidth = isBeside ? Math.min(186 * Math.max(1, scale), step * 0.56) : Math.min(150, step * 0.94)
  const space = height * (isBeside ? 0.265 : 0.24)
  const isTally = space / count < 24 || boardWidth < 100
  const rows = isTally ? 2 : count
  const head = boardWidth < 175 ? 42 : Math.max(42, 44 * scale)
  const pitch = Math.min(isTally ? 34 : 58 * scale, space / rows)
  const foot = height - (isBeside ? 50 * scale : 44)
  const top = foot - 24 * scale - rows * pitch - head
  const size = isBeside ? Math.min(176 * scale, step * 0.42) : Math.min(110 * scale, step * 1.1)
  const commanderSize = Math.min(146 * scale, (isBeside ? top : top - size) * 0.48)
  return {
    ...room,
    scale,
    count,
    step,
    size,
    commanderSize,
    isBeside,

    commanderY: commanderSize * 1.2 + 22 * scale,
    lieutenantY: isBeside ? foot : top + size * 0.12,
    board: { top, width: boardWidth, head, pitch, rows, isTally, foot },
  }
}

export const boardX = ({ width, count, step }: Grid, column: number): number =>
  width / 2 + (column - (count - 1) / 2) * step

const figureX = (grid: Grid, column: number): number =>
  boardX(grid, column) - (grid.isBeside ? grid.board.width / 2 + grid.size * 0.47 : 0)

/** The middle of a row of a board. */
export const rowY = ({ board }: Grid, row: number): number => board.top + board.head + (row + 0.5) * board.pitch

/** The middle and the height of a traitor's switch. It lies below the order that it got, except where fingers need that room. */
export function switchRow(grid: Grid, i: number): { y: number; height: number } {
  const { top, head, pitch, rows } = grid.board
  if (!grid.narrow) return { y: rowY(grid, i + 1), height: pitch }
  const height = Math.min(52, (rows * pitch) / (rows - 1))
  return { y: top + head + (i + 0.5) * height, height }
}

/** An order leaves the commander's side in an arc, or its feet if the receiver is straight below. */
export function orderRoute(grid: Grid, to: number): Route {
  const { width, commanderY, commanderSize, isBeside, board, lieutenantY, size } = grid
  const end = { x: boardX(grid, to), y: (isBeside ? board.top : lieutenantY - size * 1.2) - 10 }
  const away = end.x - width / 2
  if (Math.abs(away) < commanderSize * 0.42) return curved({ x: width / 2, y: commanderY + 8 }, end, 'y')
  const start = { x: width / 2 + Math.sign(away) * commanderSize * 0.36, y: commanderY - commanderSize * 0.3 }
  return (t) => ({ x: start.x + (end.x - start.x) * t * (2 - t), y: start.y + (end.y - start.y) * t * t })
}

/** Copies fly over the banners. Each direction has its own lane, and longer ways rise higher. */
export function reportRoute(grid: Grid, from: number, to: number, isOneWay = false): Route {
  const { board, count, scale, isBeside, lieutenantY, size } = grid
  const way = Math.sign(to - from)
  const lane = (2 * (Math.abs(to - from) - 1) + (way > 0 || isOneWay ? 0 : 1)) / Math.max(3, 2 * count - 3)
  const inward = way * board.width * (0.4 - 0.72 * lane)
  const y = (isBeside ? board.top : lieutenantY - size * 1.2) - 12
  const rise = isBeside && isOneWay ? 54 + 54 * lane : 30 + (isBeside ? 104 : 66) * lane
  return underpass(boardX(grid, from) + inward, boardX(grid, to) - inward, y, -scale * rise)
}
