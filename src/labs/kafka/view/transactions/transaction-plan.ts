import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { curved, middleOf, type Room, type Route } from '../../../../ui/stage/scene/plan.ts'
import { clientRoute, divide, idsOf, type LogPlan, logPlan, spotOf } from '../parts/log-plan.ts'

/** Rows with room between them for the coordinator's arrows. Short logs get three large slots. */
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
  const [margin, side, gap] = [width < 1100 ? 20 : 32, clamp(width * 0.19, 150, 270), width * 0.052]
  const top = tabs + (height - tabs < 450 ? 30 : 52)
  const phone = Math.min(side, 208)
  const x = margin + phone + gap
  const area = {
    x,
    y: top,
    width: width - x - gap - side - margin,
    height: height - top - (height - tabs < 450 ? 32 : 40),
  }
  const tall = Math.min(136, area.height / (count + (count - 1) * (count > 3 ? 0.2 : 0.5)))
  const head = area.width >= 600 ? 226 : 144
  const places = isShort ? 3 : clamp(Math.floor((area.width - head) / 96), 3, 8)
  const inner = Math.min(100, tall * 0.74)
  const rows = divide(area, count, 'y', (area.height - count * tall) / Math.max(1, count - 1)).map((box) => {
    const strip = { x: x + head, y: box.y + (tall - inner) / 2, width: area.width - head - 20, height: inner }
    return { box, slots: divide(strip, places, 'x', area.width >= 600 ? 20 : 12) }
  })
  const share = (left: number, letter: string) => {
    const ids = idsOf(processes, letter)
    const boxes = divide(
      { x: left, y: top - 16, width: letter === 'w' ? phone : side, height: area.height + 32 },
      ids.length,
      'y',
      12,
    )
    return boxes.map((box, i) => [ids[i] as ProcessId, box] as const)
  }
  const papers = new Map([...share(margin, 'w'), ...share(width - margin - side, 'c')])
  const spots = new Map([...papers].map(([id, box]) => [id, spotOf(box)]))
  return { ...plan, rows, head, area, papers, spots, corner: { ...plan.corner, x: margin, y: height - 28 } }
}

/** Whether a client's box has room for a screen. Otherwise it is a printer with its paper. */
export const hasScreen = ({ narrow }: LogPlan, { height }: Box): boolean => !narrow && height >= 190

export function screenIn(box: Box, isPhone: boolean): Box {
  const height = Math.min(isPhone ? 300 : 290, box.height - (box.height > 300 ? 140 : 52))
  return { x: box.x + 4, y: middleOf(box).y - height / 2 - (box.height > 300 ? 0 : 14), width: box.width - 8, height }
}

/** The path from a client to a card. */
export function partyRoute(plan: LogPlan, client: ProcessId, card: Box): Route | undefined {
  const box = plan.papers.get(client)
  if (box === undefined || !hasScreen(plan, box)) return clientRoute(plan, client, card)
  const side = client.startsWith('w') ? 1 : 0
  const screen = screenIn(box, side === 1)
  const from = { x: screen.x + side * screen.width, y: middleOf(screen).y }
  return curved(from, { x: card.x + (1 - side) * card.width, y: middleOf(card).y })
}
