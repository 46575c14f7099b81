import { pathThrough, type Point } from './plane.ts'

/** The point that lies `back` before an arrow's tip, and `aside` to its right. */
export function behindTip(from: Point, tip: Point, back: number, aside = 0): Point {
  const dx = tip.x - from.x
  const dy = tip.y - from.y
  const length = Math.sqrt(dx * dx + dy * dy) || 1
  return { x: tip.x - (back * dx + aside * dy) / length, y: tip.y - (back * dy - aside * dx) / length }
}

/** An arrow's head, from one barb over the tip to the other. Stroke it for an open head, and fill it for a solid one. */
export const headPath = (from: Point, tip: Point, length: number, halfWidth: number): string =>
  pathThrough([behindTip(from, tip, length, halfWidth), tip, behindTip(from, tip, length, -halfWidth)])

/** The cross at the end of a lost message. */
export const crossPath = ({ x, y }: Point, half: number): string =>
  `${pathThrough([{ x: x - half, y: y - half }])}l${2 * half} ${2 * half}m0 ${-2 * half}l${-2 * half} ${2 * half}`
