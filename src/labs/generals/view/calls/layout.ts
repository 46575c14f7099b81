import type { ProcessId } from '../../../../kit/index.ts'
import { clamp, type Room, type Route, type Spot, straight } from '../../../../ui/index.ts'

/** The shop and the bank over their lifelines, with Ada on one side and her account on the other. */
export function layOutCalls({ width, height, narrow }: Room) {
  // The robots' height, and the lifelines below them.
  const size = narrow ? 62 : clamp(height * 0.21, 66, 104)
  const [left, right] = narrow ? [44, width - 44] : [width * 0.31, width * 0.67]
  const y = size * 0.75 + 10
  const bottom = height - (narrow ? 132 : 14)
  const ledger = narrow
    ? { x: width * 0.42, y: bottom + 10, width: width * 0.58 - 10, height: 114 }
    : { x: width * 0.79, y: height / 2 - 90, width: Math.min(250, width * 0.21 - 12), height: 180 }
  const ada = narrow ? { x: 44, y: height - 8, size: 76 } : { x: width * 0.09, y: height * 0.82, size: size * 1.6 }
  const spots = new Map<ProcessId, Spot>([
    ['A1', { x: left, y, r: size / 2 }],
    ['A2', { x: right, y, r: size / 2 }],
    ['c1', { x: ada.x, y: ada.y - ada.size / 2, r: ada.size / 3 }],
  ])
  return { spots, size, font: narrow ? 14 : 18, left, right, top: y + size * 0.55, bottom, ledger, ada, narrow }
}

export type CallsLayout = ReturnType<typeof layOutCalls>

/** The path of the request or the answer of the first or second attempt on stage. Time runs downwards. */
export function legOf({ left, right, top, bottom }: CallsLayout, row: number, isAnswer: boolean): Route {
  const at = (step: number) => top + (bottom - top) * (0.1 + row * 0.48 + step * 0.18)
  return isAnswer
    ? straight({ x: right, y: at(1) }, { x: left, y: at(2) })
    : straight({ x: left, y: at(0) }, { x: right, y: at(1) })
}
