import { greatest, min, range } from 'd3'
import type { ProcessId } from '../../../../kernel/types.ts'
import { add, type Box, clamp, distance, type Point } from '../../../../ui/stage/geometry.ts'
import {
  bent,
  edgeOf,
  inset,
  middleOf,
  type Plan,
  ringIn,
  type Room,
  type Route,
  split,
  type Spot,
} from '../../../../ui/stage/scene/plan.ts'
import { MOST_ON_RING, seatsAround } from './seating.ts'

export interface GossipPlan extends Plan {
  /** The radius of a server, and of one that shows its name. */
  r: number
  named: number
  centre: Point
  card: Box
}

export function areasOf(room: Room): { main: Box; card: Box } {
  const { main, aside } = split(room, clamp(376 / room.width, 0.27, 0.33), Math.min(0.3, 170 / room.height))
  const height = Math.min(aside.height, 500)
  return { main, card: { ...aside, y: aside.y + (aside.height - height) / 2, height } }
}

/** Routes by seat. They are costly to find, and stay the same when servers swap seats. */
let known = { layout: '', routes: new Map<string, Route | null>() }

/** `ids` has the server of each seat. */
export function planOf(room: Room, ids: readonly ProcessId[]): GossipPlan {
  const { main, card } = areasOf(room)
  const centre = middleOf(main)
  const isRing = ids.length <= MOST_ON_RING
  const spacing = Math.sqrt((main.width * main.height) / Math.max(10, ids.length))
  const r = Math.round(
    isRing ? clamp(Math.min(main.height / 14, spacing * 0.19), 20, 42) : clamp(spacing * 0.185, 8, 27),
  )
  const named = isRing ? r : Math.max(19, Math.round(r * 1.3))
  const field = seatsAround(centre, main.width / 2 - named - 4, main.height / 2 - named - 2, ids.length)
  const spots = isRing
    ? ringIn(inset(main, room.narrow ? 14 : 40, 30), ids, r, 1.7)
    : new Map(ids.map((id, i): [ProcessId, Spot] => [id, { ...(field[i] as Point), r }]))
  const layout = [room.width, room.height, ids.length].join()
  if (known.layout !== layout) known = { layout, routes: new Map() }
  const { routes } = known
  const route = (from: ProcessId, to: ProcessId) => {
    const key = `${ids.indexOf(from)} ${ids.indexOf(to)}`
    if (!routes.has(key)) routes.set(key, clearestRoute(spots, from, to, r))
    return routes.get(key)
  }
  // Between small seats, a pill would hide them.
  return { spots, route, mostPills: r < 17 ? 0 : 9, area: main, r, named, centre, card }
}

const BENDS = [0.1, 0.07, 0.13, 0.04, 0.16, 0.2, 0.24, 0.28].flatMap((bend) => [bend, -bend])

/** The arc between two servers that keeps farthest from the others. */
function clearestRoute(spots: Plan['spots'], from: ProcessId, to: ProcessId, r: number): Route | null {
  const [a, b] = [spots.get(from), spots.get(to)]
  if (a === undefined || b === undefined || a === b) return null
  const others = [...spots.values()].filter((spot) => spot !== a && spot !== b)
  const room = (bend: number) => {
    const path = bent(a, b, bend)
    // Half way, there should be room for the whole pill.
    const points = [...range(1, 16).map((i) => path(i / 16)), ...[-30, 30].map((dx) => add(path(0.5), { x: dx, y: 0 }))]
    return Math.min(r * 1.7, min(points, (at) => min(others, (other) => distance(at, other))) ?? r)
  }
  const bend =
    greatest(
      BENDS.filter((one) => Math.abs(one) * distance(a, b) < r * 2.2),
      room,
    ) ?? 0
  const path = bent(a, b, bend)
  return bent(edgeOf(a, path(0.25), -r / 2), edgeOf(b, path(0.75), 2), bend * 0.9)
}
