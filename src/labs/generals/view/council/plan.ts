import { range } from 'd3'
import type { ProcessId } from '../../../../kernel/types.ts'
import { clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { curved, type Plan, type Room, type Route, type Spot } from '../../../../ui/stage/scene/plan.ts'
import { along } from '../along.ts'

/** The commander on a hill, then a column per lieutenant: its order, itself, and the reports that it counts. */
export interface Grid extends Room {
  isShort: boolean
  count: number
  step: number
  /** The heights of a lieutenant and of the commander. Each stands at its y. */
  size: number
  commanderSize: number
  commanderY: number
  orderY: number
  lieutenantY: number
  cardY: number
  cardWidth: number
  cardHeight: number
  /** A card's reports are side by side, one above the other, or only counted. */
  slots: 'row' | 'stack' | 'tally'
}

export interface CouncilPlan extends Plan {
  grid: Grid
}

export function planCouncil(room: Room, processes: readonly Standing[]): CouncilPlan {
  const { width, height, narrow } = room
  const [commander = 'C', ...ids] = processes.map(({ id }) => id)
  const count = ids.length
  const isShort = height < 500
  const step = Math.min(450, (width - (narrow ? 8 : 56)) / count)
  const stacked = count * 28 + 62
  const slots = count <= 3 && step >= 240 ? 'row' : step >= 112 && stacked <= height * 0.36 ? 'stack' : 'tally'
  const cardHeight = slots === 'row' ? (isShort ? 46 : 64) : slots === 'stack' ? stacked : 118
  const cardY = height - cardHeight - (slots === 'row' ? (isShort ? 58 : 78) : isShort ? 30 : 50)
  const commanderSize = Math.min(narrow ? 90 : 170, cardY * (slots === 'row' ? 0.31 : 0.29))
  const size = Math.min(commanderSize, step * (narrow ? 0.72 : 0.9))
  const commanderY = commanderSize + (isShort ? 8 : 20)
  const lieutenantY = cardY - (slots === 'row' ? 14 : clamp(cardY * 0.1, 24, 52))
  const orderY = lieutenantY - size - clamp(cardY * 0.085, 24, 44)
  const cardWidth = slots === 'row' ? Math.min(370, step - 36) : Math.min(200, step - (step > 60 ? 6 : 2))
  const heights = { commanderY, orderY, lieutenantY, cardY }
  const grid: Grid = { ...room, ...heights, isShort, count, step, size, commanderSize, cardWidth, cardHeight, slots }
  const standing = (x: number, y: number, tall: number) => ({ x, y: y - tall / 2, width: tall * 0.6, height: tall })
  const spots = new Map<ProcessId, Spot>([
    [commander, standing(width / 2, commanderY, commanderSize)],
    ...ids.map((id, i): [ProcessId, Spot] => [id, standing(columnX(grid, i), lieutenantY, size)]),
  ])
  const route = (from: ProcessId, to: ProcessId) => {
    const [i, j] = [ids.indexOf(from), ids.indexOf(to)]
    return j < 0 ? undefined : i < 0 ? orderRoute(grid, j) : reportRoute(grid, i, j)
  }
  return { grid, spots, route, area: { x: 0, y: 0, width, height: cardY - 24 } }
}

export const columnX = ({ width, count, step }: Grid, column: number): number =>
  width / 2 + (column - (count - 1) / 2) * step

/** From −0.5 to 0.5, for spreading lines over a mark. */
const spread = ({ count }: Grid, index: number): number => (index + 0.5) / count - 0.5

/** The offset of a report from the middle of its card. */
export const slotX = (grid: Grid, index: number): number => spread(grid, index) * grid.cardWidth

export function orderRoute(grid: Grid, to: number): Route {
  const start = { x: grid.width / 2 + spread(grid, to) * grid.commanderSize * 0.4, y: grid.commanderY + 8 }
  return curved(start, { x: columnX(grid, to), y: grid.orderY - 14 }, 'y')
}

export const letterSize = ({ cardWidth, count, cardHeight }: Grid) => ({
  width: Math.min(116, cardWidth / Math.max(2, count) - 8),
  height: cardHeight,
})

/** A loyal lieutenant's report leaves from its own letter, and a traitor's from its switch for that receiver. */
export function reportRoute(grid: Grid, from: number, to: number, isTraitor = false): Route {
  if (grid.slots === 'row') {
    const [a, b] = [columnX(grid, from) + slotX(grid, isTraitor ? to : from), columnX(grid, to) + slotX(grid, from)]
    const depth = (grid.isShort ? 20 : 30) * (Math.abs(to - from) > 1 ? 1.55 : 1)
    return underpass(a, b, grid.cardY + grid.cardHeight + 4, depth)
  }
  const start: Point = { x: columnX(grid, from) + Math.sign(to - from) * grid.size * 0.2, y: grid.lieutenantY + 2 }
  return curved(start, { x: columnX(grid, to) + slotX(grid, from), y: grid.cardY - (grid.step > 200 ? 22 : 10) }, 'y')
}

/** Down, across and up again, with round corners. */
function underpass(from: number, to: number, y: number, depth: number): Route {
  const [r, way] = [Math.min(16, depth / 2), Math.sign(to - from)]
  const corner = (x: number, side: number) =>
    range(6).map((i) => ({
      x: x + side * r * (1 - Math.cos((i * Math.PI) / 10)),
      y: y + depth - r + r * Math.sin((i * Math.PI) / 10),
    }))
  return along([{ x: from, y }, ...corner(from, way), ...corner(to, -way).toReversed(), { x: to, y }])
}
