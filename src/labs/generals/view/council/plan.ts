import type { ProcessId } from '../../../../kernel/types.ts'
import { clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { curved, type Plan, type Room, type Route, type Spot } from '../../../../ui/stage/scene/plan.ts'

/** The commander at the top, then a column per lieutenant: its order, itself, and a card with the reports that it counts. */
export interface Grid extends Room {
  isShort: boolean
  count: number
  step: number
  r: number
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
  const step = Math.min(380, (width - (narrow ? 8 : width >= 1000 && count <= 3 ? 250 : 24)) / count)
  const stacked = count * 28 + 62
  const slots = count <= 3 && step >= 240 ? 'row' : step >= 112 && stacked <= height * 0.42 ? 'stack' : 'tally'
  const cardHeight = slots === 'row' ? (isShort ? 84 : 124) : slots === 'stack' ? stacked : 118
  const cardY = height - cardHeight - (isShort ? 38 : 54)
  const r = clamp(Math.min(cardY * 0.096, step * (narrow ? 0.23 : 0.3)), 12, 50)
  const commanderY = r * 1.15 + (isShort ? 6 : 12)
  const lieutenantY = commanderY + (cardY - commanderY) * (isShort ? 0.64 : 0.58)
  const orderY = lieutenantY - r - clamp(cardY * 0.1, 26, 50)
  const cardWidth = step - (step > 200 ? 22 : step > 60 ? 6 : 2)
  const grid: Grid = {
    ...room,
    isShort,
    count,
    step,
    r,
    commanderY,
    orderY,
    lieutenantY,
    cardY,
    cardWidth,
    cardHeight,
    slots,
  }
  const spots = new Map<ProcessId, Spot>([
    [commander, { x: width / 2, y: commanderY, r: r * 1.15 }],
    ...ids.map((id, i): [ProcessId, Spot] => [id, { x: columnX(grid, i), y: lieutenantY, r }]),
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
export const slotX = (grid: Grid, index: number): number => spread(grid, index) * (grid.cardWidth - 12)

export function orderRoute(grid: Grid, to: number): Route {
  const start = { x: grid.width / 2 + spread(grid, to) * grid.r * 1.2, y: grid.commanderY + grid.r }
  return curved(start, { x: columnX(grid, to), y: grid.orderY - 14 }, 'y')
}

export function reportRoute(grid: Grid, from: number, to: number): Route {
  const start: Point = { x: columnX(grid, from) + spread(grid, to) * grid.r, y: grid.lieutenantY + grid.r * 0.9 }
  return curved(
    start,
    { x: columnX(grid, to) + slotX(grid, from), y: grid.cardY - (grid.slots === 'row' ? 14 : 0) },
    'y',
  )
}
