import { clamp } from '../../../../ui/stage/geometry.ts'
import { type Room, textWidth } from '../../../../ui/stage/scene/plan.ts'
import type { Size } from '../../../../ui/use-size.ts'
import type { Mode } from '../../protocol/config.ts'

/** The stage from top to bottom: speech bubbles, a row of servers, the floor that messages cross, and the topic's own part. */
export interface Frame extends Size {
  isNarrow: boolean
  /** Short or narrow: type is smaller. */
  isTight: boolean
  columns: number
  /** The distance between two servers. */
  step: number
  /** The space to the left and right of the servers. */
  side: number
  /** A server's height. */
  size: number
  /** The tips of the speech bubbles. */
  speechY: number
  headY: number
  footY: number
  /** Where messages start and end: under the servers' feet, or under their plinths. */
  wireY: number
  /** The top and bottom of the topic's own part. */
  groundY: number
  bottomY: number
  margin: number
  font: { large: number; normal: number; small: number }
}

const SERVER_SHARE = { value: 0.28, log: 0.235, keys: 0.21 }

export function frameOf({ width, height, narrow: isNarrow }: Room, columns: number, mode: Mode): Frame {
  const isTight = isNarrow || height < 490 || width < 900
  const least = isNarrow ? 8 : width >= 1250 ? 240 : width >= 900 ? (isTight ? 160 : 186) : 140
  const step = Math.min(330, (width - 2 * least) / columns)
  const size = Math.round(
    Math.min(height * SERVER_SHARE[mode], 200, step * (columns > 5 && isNarrow ? 1.1 : isNarrow ? 0.68 : 0.72)),
  )
  const speechY = (isTight ? 6 : 16) + (mode === 'keys' ? 0 : isTight ? 68 : 88)
  const headY = Math.round(speechY + 6 + (mode === 'log' ? size * 0.19 : 0))
  const footY = headY + size
  const wireY = footY + (mode !== 'keys' ? 4 : isTight ? 34 : 46)
  return {
    width,
    height,
    isNarrow,
    isTight,
    columns,
    step,
    side: (width - columns * step) / 2,
    size,
    speechY,
    headY,
    footY,
    wireY,
    groundY: wireY + Math.round(clamp(height * (mode === 'value' ? 0.125 : 0.108), 44, 84)),
    bottomY: height - (isTight ? 4 : 14),
    margin: isNarrow ? 8 : isTight ? 16 : 32,
    font: isTight ? { large: 17, normal: isNarrow ? 14 : 15, small: 14 } : { large: 22, normal: 18, small: 16 },
  }
}

export const columnX = ({ width, columns, step }: Frame, column: number): number =>
  width / 2 + (column - (columns - 1) / 2) * step

export const fits = (text: string, width: number, fontSize: number): boolean =>
  textWidth(text, fontSize) * 0.94 <= width

/** The first text that fits. If none does, the last one is shortened; the mark's tooltip has all of it. */
export function fit(texts: string | readonly string[], width: number, fontSize: number): string {
  const all = typeof texts === 'string' ? [texts] : texts
  const text = all.find((one) => fits(one, width, fontSize)) ?? all.at(-1) ?? ''
  const share = width / (textWidth(text, fontSize) * 0.94)
  const most = Math.floor(text.length * share)
  return share >= 1 ? text : most < 5 ? text.slice(0, Math.max(1, most)) : `${text.slice(0, most - 1)}…`
}

/** The round of a ballot such as `2.3`, and the column of the server that began it. */
export const roundIn = (ballot: string): number => Number.parseInt(ballot, 10)
export const ownerIn = (ballot: string): number => Number(ballot.split('.')[1]) - 1
export const compareBallots = (a: string, b: string): number => roundIn(a) - roundIn(b) || ownerIn(a) - ownerIn(b)
