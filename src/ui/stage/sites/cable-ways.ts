import { range } from 'd3'
import { add, between, type Box, clamp, distance, type Point } from '../geometry.ts'
import { middleOf } from '../scene/layout.ts'
import type { Island, Islands } from './islands.ts'

export interface Cable {
  /** The two sites, and the way from the first to the second. */
  a: number
  b: number
  way: Point[]
  /** The places of its label and of the button that cuts it. If there is room, messages do not pass over them. */
  label: Point
  scissors: Point
}

/** A cable between each two islands. */
export function layCables({ islands, rowGapY }: Islands): Cable[] {
  const left = Math.min(...islands.map(({ land }) => land.x))
  const right = Math.max(...islands.map(({ land }) => land.x + land.width))
  const courseOf = (a: Island, b: Island): Course => {
    if (a.row === b.row) return level(a.land, b.land)
    if (rowGapY === null) return slanted(a.land, b.land)
    return (islands.length < 4 ? steep : crossing)(a, b, { left, right, y: rowGapY })
  }
  return islands.flatMap((one, i) =>
    islands.slice(i + 1).map((other) => {
      const [a, b] = one.row > other.row ? [other, one] : [one, other]
      return { a: a.site, b: b.site, ...courseOf(a, b) }
    }),
  )
}

type Course = Omit<Cable, 'a' | 'b'>
type RowGap = Record<'left' | 'right' | 'y', number>

/** An island's outline is straight only this far from its ends. */
const CORNER = 36
/** From the middle of a label to that of the scissors beside it. */
const SCISSORS_OFFSET = 46

const within = ({ land }: Island, x: number) => clamp(x, land.x + CORNER, land.x + land.width - CORNER)
const southOf = (one: Island, x: number) => ({ x: within(one, x), y: one.land.y + one.land.height - 6 })
const northOf = (one: Island, x: number) => ({ x: within(one, x), y: one.land.y + 6 })

function level(left: Box, right: Box): Course {
  const y = Math.max(middleOf(left).y, middleOf(right).y)
  const way = [left.x + left.width - 6, right.x + 6].map((x) => ({ x, y }))
  const x = (left.x + left.width + right.x) / 2
  return { way, label: { x, y: y - 27 }, scissors: { x, y: y + 26 } }
}

/**
 * For three islands with no water between their rows: the cable runs from the side of the upper island to the corner
 * of a lower one.
 */
function slanted(upper: Box, lower: Box): Course {
  const out = Math.sign(lower.x - upper.x)
  const from = { x: middleOf(upper).x + out * (upper.width / 2 - 8), y: upper.y + upper.height * 0.6 }
  const to = { x: middleOf(lower).x - out * (lower.width / 2 - 12), y: lower.y + 28 }
  const at = between(from, to, 0.4)
  return {
    way: [from, to],
    label: add(at, { x: out * 34, y: -22 }),
    scissors: add(between(from, to, 0.6), { x: -out * 20, y: 18 }),
  }
}

function steep(upper: Island, lower: Island, { left, right, y }: RowGap): Course {
  const from = southOf(upper, middleOf(lower.land).x)
  const to = northOf(lower, (from.x + 2 * middleOf(lower.land).x) / 3)
  const at = between(from, to, (y - from.y) / (to.y - from.y))
  const out = { x: to.x < middleOf(upper.land).x - 1 ? -1 : 1, y: 0 }
  const aside = 40 + 14 * Math.abs((to.x - from.x) / (to.y - from.y))
  const room = Math.min(at.x - left, right - at.x) - SCISSORS_OFFSET - 14
  const label = add(at, out, room >= aside ? aside : 0)
  return { way: [from, to], label, scissors: add(label, out, room >= 0 ? SCISSORS_OFFSET : -SCISSORS_OFFSET) }
}

/**
 * With four islands in two rows, four cables cross the water between the rows. Their labels are spread along that
 * water, and the two diagonal cables cross below the labels.
 */
function crossing(upper: Island, lower: Island, { left, right, y }: RowGap): Course {
  const place = 2 * upper.site + lower.site - 2
  const x = left + (right - left) * ([0.16, 0.41, 0.59, 0.84][place] ?? 0)
  const way = curveThrough(southOf(upper, x), { x, y }, northOf(lower, x))
  return { way, label: { x, y }, scissors: { x: x + (place < 2 ? -SCISSORS_OFFSET : SCISSORS_OFFSET), y } }
}

/** Points on the parabola through three points. */
function curveThrough(from: Point, via: Point, to: Point): Point[] {
  const at = distance(from, via) / (distance(from, via) + distance(via, to))
  return range(17)
    .map((i) => i / 16)
    .map((t) => between(between(from, via, t / at), between(via, to, (t - at) / (1 - at)), t))
}
