import { roomForNames } from '../text/fit-name.ts'
import { ownName, who } from '../../../base/names.ts'
import type { Size } from '../../use-size.ts'
import { type Box, clamp, type Point } from '../geometry.ts'
import { LEAST_SIZE } from '../text/fit.ts'
import { textWidth } from '../text/measure.ts'

export type Direction = 'down' | 'right'

export interface LogFrame {
  box: Box
  /** The first place in view, and how many are. */
  first: number
  length: number
  /** By default, the one that gives the larger cells. */
  direction?: Direction | undefined
  /** Draws the servers' names and the indexes. Without it, the logs divide the whole box. */
  isHeaded?: boolean | undefined
}

export interface LogLayout {
  direction: Direction
  cell: Size
  /** The distance between two cells of a log. */
  step: number
  /** The point of a log after so many cells. */
  at(log: number, cells: number): Point
  /** The middles of the names, and of the indexes that have room. */
  names: (Point & { text: string; width: number })[]
  indexes: (Point & { text: string })[]
}

const HEAD = 22
const widest = (texts: readonly string[]) => Math.max(0, ...texts.map((text) => textWidth(text, LEAST_SIZE))) + 8

function layOut(ids: readonly string[], { box, first, length, isHeaded }: LogFrame, direction: Direction): LogLayout {
  const isDown = direction === 'down'
  const numbers = isHeaded ? Array.from({ length }, (_, i) => `${first + i}`) : []
  const [left, top] = isHeaded
    ? [
        Math.min(
          box.width / 4 + roomForNames(LEAST_SIZE),
          widest(isDown ? numbers : ids.map((id) => (ownName(id) ? who(id) : id))),
        ),
        HEAD,
      ]
    : [0, 0]
  const width = (box.width - left) / Math.max(1, isDown ? ids.length : length)
  const height = (box.height - top) / Math.max(1, isDown ? length : ids.length)
  const at = (log: number, cells: number) => ({
    x: box.x + left + width * (isDown ? log + 0.5 : cells),
    y: box.y + top + height * (isDown ? cells : log + 0.5),
  })
  const margin = (point: Point, isAbove: boolean) =>
    isAbove ? { ...point, y: box.y + top / 2 } : { ...point, x: box.x + left / 2 }
  const every = Math.ceil(isDown ? (LEAST_SIZE + 2) / height : widest(numbers) / width)
  const cell = isDown
    ? { width: Math.min(250, width - clamp((width - 90) / 5, 2, 24)), height: Math.min(52, height - 3) }
    : { width: width - 3, height: Math.min(52, height * 0.8) }
  return {
    direction,
    cell,
    step: isDown ? height : width,
    at,
    names: (isHeaded ? ids : []).map((text, i) => ({
      ...margin(at(i, 0), isDown),
      text,
      width: isDown ? width : left,
    })),
    indexes: numbers.flatMap((text, i) =>
      i % every === every >> 1 && i + (every >> 1) < length ? { ...margin(at(0, i + 0.5), !isDown), text } : [],
    ),
  }
}

/** Places the logs of some servers in a box, with equal indexes level. */
export function layOutLogs(ids: readonly string[], frame: LogFrame): LogLayout {
  if (frame.direction) return layOut(ids, frame, frame.direction)
  const down = layOut(ids, frame, 'down')
  const right = layOut(ids, frame, 'right')
  const roomIn = ({ cell }: LogLayout) => Math.min(cell.width / 2.5, cell.height)
  return roomIn(right) > roomIn(down) ? right : down
}
