import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { curved, middleOf, type Plan, type Room, type Route, type Spot } from '../../../../ui/stage/scene/plan.ts'

/** Logs between the producers and the consumers: rows from left to right, or columns from top to bottom if narrow. */
export interface LogPlan extends Plan {
  narrow: boolean
  /** The card of each log, and its slots. */
  rows: readonly { box: Box; slots: readonly Box[] }[]
  /** The room for a card's name, before its first slot. */
  head: number
  area: Box
  /** The baseline of the labels below the cards. */
  foot: number
  papers: ReadonlyMap<ProcessId, Box>
  /** For the controller, and the brokers that have no card. */
  corner: Box
}

export const TABS_HEIGHT = 38

export const spotOf = (box: Box): Spot => ({ ...middleOf(box), width: box.width, height: box.height })

export const idsOf = (processes: readonly Standing[], letter: string): ProcessId[] =>
  processes.map(({ id }) => id).filter((id) => id.startsWith(letter))

/** Divides a box evenly along an axis. */
export function divide(box: Box, count: number, axis: 'x' | 'y', gap: number): Box[] {
  const size = axis === 'x' ? 'width' : 'height'
  const step = (box[size] + gap) / count
  return Array.from({ length: count }, (_, i) => ({ ...box, [axis]: box[axis] + i * step, [size]: step - gap }))
}

/** `top` leaves room for the tabs. The caller adds the spots of the brokers and the controller. */
export function logPlan(room: Room, processes: readonly Standing[], count: number, top: number): LogPlan {
  const { producers, consumers, ...rest } = room.narrow ? stacked(room, count, top) : sideBySide(room, count, top)
  const share = (box: Box, ids: readonly ProcessId[]) =>
    divide(box, ids.length, room.narrow ? 'x' : 'y', room.narrow ? 4 : 14).map((one, i) => [ids[i] ?? '', one] as const)
  const papers = new Map([...share(producers, idsOf(processes, 'w')), ...share(consumers, idsOf(processes, 'c'))])
  return { ...rest, narrow: room.narrow, papers, spots: new Map([...papers].map(([id, box]) => [id, spotOf(box)])) }
}

function sideBySide({ width, height }: Room, count: number, tabs: number) {
  const isLow = height - tabs < 450
  const [margin, gap] = [width < 1100 ? 14 : 24, clamp(width * 0.066, 58, 96)]
  const [left, right] = [clamp(width * 0.167, 150, 240), clamp(width * 0.14, 130, 200)]
  const top = tabs + (isLow ? 32 : tabs > 0 ? 40 : 56)
  const x = margin + left + gap
  const room = { x, y: top, width: width - x - gap - right - margin, height: height - top - (isLow ? 40 : 72) }
  const rowHeight = Math.min(124, room.height / (count + (count - 1) * (count > 3 ? 0.2 : isLow ? 0.42 : 0.6)))
  const apart = Math.min(76, (room.height - count * rowHeight) / Math.max(1, count - 1))
  const area = { ...room, height: count * (rowHeight + apart) - apart }
  const isRoomy = area.width >= 660
  const head = isRoomy ? 196 : 126
  const slots = clamp(Math.floor((area.width - head) / (isRoomy ? 104 : 72)), 3, 8)
  const inner = Math.min(80, rowHeight - Math.max(10, rowHeight * 0.33))
  const rows = divide(area, count, 'y', apart).map((box) => {
    const strip = {
      x: x + head,
      y: box.y + (rowHeight - inner) / 2,
      width: area.width - head - (isRoomy ? 24 : 16),
      height: inner,
    }
    return { box, slots: divide(strip, slots, 'x', isRoomy ? 20 : 10) }
  })
  const paper = { y: top, height: height - top - (isLow ? 56 : 84) }
  const consumers = { ...paper, x: width - margin - right, width: right }
  return {
    rows,
    head,
    area,
    foot: top + area.height + (isLow ? 25 : 37),
    producers: { ...paper, x: margin, width: left },
    consumers,
    corner: { ...consumers, y: height - (isLow ? 44 : 62), height: 42 },
  }
}

function stacked({ width, height }: Room, count: number, tabs: number) {
  const isLow = height - tabs < 520
  const producers = { x: 8, y: tabs + 2, width: width - 16, height: 84 }
  const consumers = { x: 8, y: height - 68, width: width - 16, height: 64 }
  const y = producers.y + producers.height + (isLow ? 40 : 52)
  const area = { x: 26, y, width: width - 38, height: consumers.y - y - 56 }
  const head = isLow ? 50 : 78
  const slots = clamp(Math.floor((area.height - head) / 38), 3, 8)
  const rows = divide(area, count, 'x', count > 3 ? 6 : 12).map((box) => {
    const inner = Math.min(110, box.width - (count > 3 ? 6 : 20))
    const strip = { x: box.x + (box.width - inner) / 2, y: y + head, width: inner, height: area.height - head - 8 }
    return { box, slots: divide(strip, slots, 'y', 8) }
  })
  const foot = y + area.height + 20
  return { rows, head, area, foot, producers, consumers, corner: { x: 8, y: foot + 7, width: 130, height: 26 } }
}

/** The path from a client to the card of a log. */
export function clientRoute({ papers, narrow }: LogPlan, client: ProcessId, card: Box): Route | undefined {
  const paper = papers.get(client)
  if (paper === undefined) return undefined
  const side = client.startsWith('w') ? 1 : 0
  if (narrow) {
    const edge = (box: Box, end: number): Point => ({ x: middleOf(box).x, y: box.y + end * box.height })
    return curved(edge(paper, side), edge(card, 1 - side), 'y')
  }
  const mouth = { x: paper.x + side * paper.width, y: paper.y + Math.min(44, paper.height / 8 + 12) }
  return curved(mouth, { x: card.x + (1 - side) * card.width, y: middleOf(card).y })
}

export const reversed =
  (route: Route): Route =>
  (share) =>
    route(1 - share)
