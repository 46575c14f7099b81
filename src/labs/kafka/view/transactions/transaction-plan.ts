import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { curved, middleOf, type Room, type Route } from '../../../../ui/stage/scene/plan.ts'
import { clientRoute, divide, idsOf, type LogPlan, logPlan, spotOf } from '../parts/log-plan.ts'

/** Rows with room between them for the coordinator's arrows. Short logs get two large slots. */
export function transactionPlan(
  room: Room,
  processes: readonly Standing[],
  count: number,
  tabs: number,
  isShort: boolean,
): LogPlan {
  const plan = logPlan(room, processes, count, tabs)
  if (room.narrow) return plan
  const { width, height } = room
  const [margin, side, gap] = [width < 1100 ? 14 : 28, clamp(width * 0.185, 150, 270), width * 0.055]
  const top = tabs + (height - tabs < 450 ? 30 : 52)
  const x = margin + side + gap
  const area = { x, y: top, width: width - 2 * x, height: height - top - (height - tabs < 450 ? 32 : 40) }
  const tall = Math.min(136, area.height / (count + (count - 1) * (count > 3 ? 0.2 : 0.5)))
  const head = area.width >= 600 ? 228 : 144
  const places = isShort ? 2 : clamp(Math.floor((area.width - head) / 96), 3, 8)
  const inner = Math.min(88, tall * 0.68)
  const rows = divide(area, count, 'y', (area.height - count * tall) / Math.max(1, count - 1)).map((box) => {
    const strip = { x: x + head, y: box.y + (tall - inner) / 2, width: area.width - head - 20, height: inner }
    return { box, slots: divide(strip, places, 'x', 14) }
  })
  const share = (left: number, letter: string) => {
    const ids = idsOf(processes, letter)
    const boxes = divide({ x: left, y: top - 20, width: side, height: area.height + 20 }, ids.length, 'y', 12)
    return boxes.map((box, i) => [ids[i] as ProcessId, box] as const)
  }
  const papers = new Map([...share(margin, 'w'), ...share(width - margin - side, 'c')])
  const spots = new Map([...papers].map(([id, box]) => [id, spotOf(box)]))
  return { ...plan, rows, head, area, papers, spots, corner: { ...plan.corner, x: margin, y: height - 28 } }
}

/** Whether a client's box has room for a figure with a speech bubble. Otherwise it is a printer with its paper. */
export const isFigure = ({ narrow }: LogPlan, { height }: Box): boolean => !narrow && height >= 200

/** The height of a client's figure, and the middle of the ground that it stands on. */
export function figureIn(box: Box) {
  const size = Math.min(200, box.height * 0.36)
  return {
    x: middleOf(box).x,
    y: Math.min(box.y + box.height - 28, middleOf(box).y + size * 0.42 + (box.height < 340 ? 50 : 0)),
    size,
  }
}

/** The path from a client to a card. */
export function partyRoute(plan: LogPlan, client: ProcessId, card: Box): Route | undefined {
  const box = plan.papers.get(client)
  if (box === undefined || !isFigure(plan, box)) return clientRoute(plan, client, card)
  const { x, y, size } = figureIn(box)
  const way = client.startsWith('w') ? 1 : -1
  const hand = { x: x + way * size * 0.28, y: y - size * 0.37 }
  const edge = { x: way > 0 ? card.x : card.x + card.width, y: middleOf(card).y }
  const bend = { x: x + way * box.width * 0.46, y: hand.y }
  const curve = curved(bend, edge)
  // It passes below the speech bubble before it turns.
  return (share) =>
    share < 0.25 ? { x: hand.x + (bend.x - hand.x) * share * 4, y: hand.y } : curve((share - 0.25) / 0.75)
}
