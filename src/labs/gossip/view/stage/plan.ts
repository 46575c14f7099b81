import { greatest, min, range } from 'd3'
import type { ProcessId } from '../../../../kernel/types.ts'
import { add, type Box, clamp, distance, type Point, polar } from '../../../../ui/stage/geometry.ts'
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
  type Standing,
} from '../../../../ui/stage/scene/plan.ts'

export interface GossipPlan extends Plan {
  /** The radius of a server, and of one that shows its name. */
  r: number
  named: number
  centre: Point
  card: Box
}

/** Up to this many servers stand on one ring, and all show their names. */
export const MOST_ON_RING = 12

export function areasOf(room: Room): { main: Box; card: Box } {
  const { main, aside } = split(room, clamp(376 / room.width, 0.27, 0.33), Math.min(0.3, 170 / room.height))
  const height = Math.min(aside.height, 424)
  return { main, card: { ...aside, y: aside.y + (aside.height - height) / 2, height } }
}

export function planOf(room: Room, processes: readonly Standing[]): GossipPlan {
  const { main, card } = areasOf(room)
  const ids = processes.map(({ id }) => id)
  const isRing = ids.length <= MOST_ON_RING
  const spacing = Math.sqrt((main.width * main.height) / Math.max(10, ids.length))
  const r = Math.round(
    isRing ? clamp(Math.min(main.height / 14, spacing * 0.19), 20, 42) : clamp(spacing * 0.165, 8, 24),
  )
  const named = isRing ? r : Math.max(19, Math.round(r * 1.45))
  const spots = isRing
    ? ringIn(inset(main, room.narrow ? 14 : 40, 30), ids, r, 1.7)
    : seats(inset(main, named + 10, named + 16), ids, r)
  const routes = new Map<string, Route | null>()
  const route = (from: ProcessId, to: ProcessId) => {
    const key = `${from} ${to}`
    if (!routes.has(key)) routes.set(key, clearestRoute(spots, from, to, r))
    return routes.get(key)
  }
  // Between small seats, a pill would hide them.
  return { spots, route, mostPills: r < 17 ? 0 : 9, area: main, r, named, centre: middleOf(main), card }
}

/** One seat in the middle, and the others on concentric ellipses that each hold about five more. */
function seats(box: Box, ids: readonly ProcessId[], r: number): Map<ProcessId, Spot> {
  const others = ids.length - 1
  const rings = Math.ceil((Math.sqrt(1 + (8 * others) / 5.4) - 1) / 2)
  const within = (ring: number) => Math.round((others * ring * (ring + 1)) / (rings * (rings + 1)))
  const places = range(1, rings + 1).flatMap((ring) => {
    const count = within(ring) - within(ring - 1)
    const far = (ring / rings) ** 0.92 / 2
    return range(count).map((i) =>
      polar(middleOf(box), (2 * Math.PI * (i + ring * 0.37)) / count - 1.2, box.width * far, box.height * far),
    )
  })
  return new Map([middleOf(box), ...places].map((at, i) => [ids[i] as ProcessId, { ...at, r }]))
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
    return Math.min(r * 2, min(points, (at) => min(others, (other) => distance(at, other))) ?? r)
  }
  const bend = greatest(BENDS, room) ?? 0
  const path = bent(a, b, bend)
  return bent(edgeOf(a, path(0.25)), edgeOf(b, path(0.75)), bend * 0.9)
}
