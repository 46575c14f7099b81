import type { ProcessId } from '../../../../kit/index.ts'
import {
  between,
  type Box,
  clamp,
  distance,
  middleOf,
  type Placed,
  type Layout,
  type Point,
  polar,
  type Room,
  type Route,
} from '../../../../ui/index.ts'
import { idOf } from '../../protocol/chord/ids.ts'
import { placeOfPosition } from '../../protocol/store/positions.ts'
import { angleOf, CIRCLE } from '../arcs.ts'
import { spread } from '../circle/layout.ts'

export interface ChordLayout extends Layout {
  centre: Point
  radius: number
  robot: number
  /** The room for one or two tables, the more important first. */
  boards: readonly Box[]
  /** An id's point on the circle, or this far outside it. */
  pointOf(id: number, out?: number): Point
  /** The way clockwise along the circle, or this far inside it. */
  arc(from: number, to: number, inset?: number): Route
  /** A curve through the inside of the circle. */
  chord(from: number, to: number): Route
}

const narrowGrounds = ({ width, height }: Room) => ({
  ring: { x: 0, y: 0, width, height: height - 112 },
  boards: [{ x: 6, y: height - 110, width: width - 12, height: 104 }],
})

function wideGrounds({ width, height }: Room) {
  const across = Math.min(clamp((width - height) / 2 - 30, 290, 350), width * 0.42)
  const board = { y: 16, width: across, height: height - 32 }
  const hasTwo = width - 2 * board.width - 40 > height
  const margin = hasTwo ? clamp((width - 2 * board.width - height - 80) / 2, 16, 120) : 16
  const right = { ...board, x: width - board.width - margin }
  return {
    ring: { x: 0, y: 0, width: hasTwo ? width : right.x, height },
    boards: hasTwo ? [right, { ...board, x: margin }] : [right],
  }
}

/** The nodes stand outside the circle, so that their arrows have its inside. */
export function layoutOf(room: Room, size: number, processes: readonly Placed[]): ChordLayout {
  const { ring, boards } = (room.narrow ? narrowGrounds : wideGrounds)(room)
  const side = Math.min(ring.width, ring.height)
  const robot = Math.min(clamp(side * 0.115, 40, 60), (side * 2) / processes.length)
  const centre = { ...middleOf(ring), y: ring.height / 2 + robot * 0.1 }
  const orbit = side / 2 - robot * 0.62 - 6
  const radius = orbit - robot * 0.6 - 5
  const seats = processes.map(({ id }) => ({ id, place: placeOfPosition(idOf(id) % size || 0, size) }))
  const gap = Math.min((robot * 1.25) / (2 * Math.PI * orbit), 1 / seats.length) * CIRCLE
  const spots = new Map(
    spread(seats, gap).map(({ id, place }) => [id, { ...polar(centre, angleOf(place), orbit), r: robot / 2 }]),
  )
  const pointOf = (id: number, out = 0) => polar(centre, angleOf(placeOfPosition(id, size)), radius + out)
  const chord = (from: number, to: number): Route => {
    const a = pointOf(from)
    const b = pointOf(to)
    const pull = between(between(a, b, 0.5), centre, clamp((distance(a, b) / radius) * 0.5, 0.4, 0.6))
    return (t) => between(between(a, pull, t), between(pull, b, t), t)
  }
  const arc = (from: number, to: number, inset = 0): Route => {
    const ids = (to - from + size) % size || size
    return (t) => pointOf(from + t * ids, -inset)
  }
  const route = (from: ProcessId, to: ProcessId) => chord(idOf(from) || 0, idOf(to) || 0)
  return { spots, area: ring, route, centre, radius, robot, boards, pointOf, arc, chord }
}
