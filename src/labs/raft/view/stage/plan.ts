import type { ProcessId } from '../../../../kernel/types.ts'
import {
  between,
  type Box,
  centroid,
  clamp,
  distance,
  type Point,
  polar,
  steps,
} from '../../../../ui/stage/geometry.ts'
import {
  inset,
  type Plan,
  ringIn,
  type Room,
  split,
  type Spot,
  type Standing,
} from '../../../../ui/stage/scene/plan.ts'

export interface RaftPlan extends Plan {
  /** The radius of a server. */
  r: number
  centre: Point
  /** The ellipse through the servers; null for fewer than three. */
  ring: { rx: number; ry: number } | null
  /** Whether neighbours are too close for every follower to be labelled. */
  crowded: boolean
  /** The room for the logs; null if they are left out. */
  logs: Box | null
}

/** The servers on a ring, each with its client, and the logs beside or below it. */
export const planWithLogs = (room: Room, processes: readonly Standing[]): RaftPlan => {
  const rows = processes.filter(({ beside }) => beside === null).length
  const { main, aside } = split(room, 0.42, Math.min(0.46, (38 + rows * clamp(room.height / 18, 24, 33)) / room.height))
  return { ...planRing(main, processes, room.narrow), logs: aside }
}

export const planBare = (room: Room, processes: readonly Standing[]): RaftPlan => ({
  ...planRing(inset({ x: 0, y: 0, ...room }, 8), processes, room.narrow),
  logs: null,
})

function planRing(area: Box, processes: readonly Standing[], narrow: boolean): Omit<RaftPlan, 'logs'> {
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const side = Math.min(area.width, area.height)
  const sine = Math.sin(Math.PI / Math.max(3, ids.length))
  const r = Math.round(clamp(Math.min(side * 0.098, (sine * (side - 70) - 40) / (2 + 2 * sine)), 16, 54))
  // The margins hold the crown, the labels and the area behind a side of a cut.
  const [top, bottom] = [crownHeight(r) + (narrow ? 26 : 34), Math.max(narrow ? 32 : 38, r * 0.8 + 4)]
  const box = { ...inset(area, narrow ? 16 : r * 0.8, 0), y: area.y + top, height: area.height - top - bottom }
  // A triangle leaves room for the disc behind it.
  if (ids.length === 3) box.height = Math.min(box.height, 2 * r + 0.75 * (area.height - top - r))
  const spots = ringIn(box, ids, r, narrow ? 1.4 : 1.45)
  const servers = [...spots.values()]
  const centre = centroid(servers)
  const [first = centre, second = centre] = servers
  const rx = (second.x - centre.x) / Math.sin((2 * Math.PI) / ids.length)
  const bulges = new Map(
    [...spots].map(([id, { x, y }]) => [
      id,
      { x, y: y + (y >= centre.y - 1 ? bottom - r * 0.8 : y === first.y ? r * 0.8 - top : -6) },
    ]),
  )
  for (const { id, beside } of processes) {
    const home = beside === null ? undefined : spots.get(beside)
    if (home !== undefined) spots.set(id, clientSpot(home, r, { servers, centre, area }))
  }
  return {
    spots,
    bulges,
    labels: servers.map((server) => labelSpot(server, r, server.y < centre.y - 1)),
    area,
    r,
    centre,
    ring: ids.length < 3 ? null : { rx, ry: centre.y - first.y },
    crowded: ids.length > 5 && distance(first, second) < 2 * r + 76,
  }
}

/** The room that a server's role may take, with its crown or votes. */
function labelSpot({ x, y }: Point, r: number, above: boolean): Spot {
  const height = above ? crownHeight(r) + 22 : r * 0.15 + 26
  return { x, y: y + (above ? -1 : 1) * (r + height / 2), width: 72, height }
}

export const crownHeight = (r: number): number => 8 + r * 0.46

/** Labels are outside the ring: above the servers of its upper half, and below the others. */
export const isUpper = (plan: Pick<RaftPlan, 'spots' | 'centre'>, id: ProcessId): boolean =>
  (plan.spots.get(id)?.y ?? 0) < plan.centre.y - 1

/** Near its server, as far as possible from the servers, their labels and their links. */
function clientSpot(home: Point, r: number, ring: { servers: readonly Point[]; centre: Point; area: Box }): Spot {
  const { servers, centre, area } = ring
  const size = clamp(r * 0.32, 11, 17)
  const labels = servers.flatMap(({ x, y }) =>
    [-24, 24].map((dx) => ({ x: x + dx, y: y + (y < centre.y - 1 ? -r - 24 : r + 22) })),
  )
  const links = servers.flatMap((other) => steps(0.2, 0.6, 0.1).map((share) => between(home, other, share)))
  const roomAt = (at: Point) =>
    Math.min(
      ...servers.map((server) => distance(at, server) - r),
      ...labels.map((label) => distance(at, label) - 14),
      ...links.map((link) => distance(at, link) + 4),
      1.2 * Math.min(at.x - area.x, area.x + area.width - at.x, at.y - area.y, area.y + area.height - at.y),
    )
  const places = steps(0, 2 * Math.PI, Math.PI / 18).map((angle) => polar(home, angle, r + 14 + size * 3))
  const score = (at: Point) => Math.min(size * 3, roomAt(at)) + distance(at, centre) / 50
  const { x, y } = places.reduce((a, b) => (score(b) > score(a) ? b : a))
  return { x, y, r: size + 8 }
}
