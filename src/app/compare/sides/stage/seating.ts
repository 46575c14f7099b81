import { along } from '../../../../ui/stage/scene/routes.ts'
import type { Size } from '../../../../ui/use-size.ts'
import type { Replicas } from '../../../../ui/lab-view.ts'
import type { ProcessId } from '../../../../kernel/types.ts'
import { clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { Gap, Layout, Room, Route, Spot } from '../../../../ui/stage/scene/layout.ts'

/** The measures of one store's picture. */
export interface Sizes extends Size {
  /** The right end of the stall, and the lower edge of its sign. `left` is 0 if there is no room for a stall. */
  left: number
  sign: number
  /** The height of its counter. */
  counter: number
  /** The height at which the cable runs. */
  rail: number
  /** The height of a server. */
  size: number
  /** The distance between two servers. */
  step: number
  /** Where the floor begins, and the height of the names on it. */
  floor: number
  shelf: number
  /** Where a cut runs. */
  gap: number
  /** The room for the first client and its words: left of the servers, or else below them. Both are 0 without clients. */
  side: number
  strip: number
  font: number
}

export interface Seating extends Layout {
  sizes: Sizes
  /** The servers, from left to right. */
  row: readonly (Point & { id: ProcessId })[]
  /** The way of a message that the cut stops. It is at the wall after half of its time, when the engine drops it. */
  toWall(from: ProcessId): Route | undefined
}

/** A store that is this wide has its name and rule on one line. */
export const ONE_LINE = 330

/** The group that stands left of the wall: that of the server which must stay beside Ada, or else the smaller one. */
export const leftGroup = (groups: readonly (readonly ProcessId[])[], staying?: ProcessId) =>
  groups.find((group) => group.includes(staying ?? '')) ?? groups.toSorted((x, y) => x.length - y.length)[0]

/** The servers from left to right: Ada’s side of the cut comes first. */
export const rowOf = (servers: readonly ProcessId[], apart: readonly ProcessId[]): ProcessId[] => [
  ...apart,
  ...servers.filter((id) => !apart.includes(id)),
]

/** The ground under the client on the left (0) or right (1). */
export function clientPlace({ width, left, strip, floor, shelf, font }: Sizes, end: 0 | 1): Point {
  if (strip > 0) return { x: end === 0 ? 26 : width - 26, y: floor + shelf + strip - 8 }
  return { x: end === 0 ? left + font * 3.4 : width - font * (width < 1000 ? 3.8 : 4.8), y: floor + 6 }
}

/** Stands the servers in a row, with a client at each end and room for a wall where the cut runs. */
export function seat(
  { width, height }: Room,
  { servers, apart, isSlim }: { servers: readonly ProcessId[]; apart: readonly ProcessId[]; isSlim: boolean },
): Seating {
  const isNarrow = isSlim || width < (height > 250 ? Math.max(800, 560 + 80 * servers.length) : 800)
  const strip = isNarrow && !isSlim ? 70 : 0
  const font = width > 1200 && height > 270 ? 18 : 14
  const [left, side, right] = isNarrow
    ? [0, 0, 0]
    : [
        font * (font > 14 ? 15 : 16),
        font * (width < 1000 ? 17.5 : font > 14 ? 19.6 : 18),
        font * (width < 1000 ? 6.6 : 9.4),
      ]
  const wall = isNarrow ? 12 : font * (width < 1000 ? 2 : 4.8)
  const step = (width - left - side - right - wall) / servers.length
  const shelf = Math.round(font * 2.2)
  const floor = height - shelf - strip - 2
  const top = isNarrow ? (width < ONE_LINE ? 52 : 34) : 0
  const tallest = isNarrow ? Math.max(40, Math.min(floor * 0.46, (floor - top - 16) / 1.2)) : floor * 0.52
  const size = Math.round(Math.min(step * (isSlim ? 0.86 : 0.78), tallest, 170))
  const row = rowOf(servers, apart).map((id, i) => ({
    id,
    x: left + side + (i + 0.5) * step + (i < apart.length ? 0 : wall),
    y: floor + 6 - size / 2,
  }))
  const gap = left + side + apart.length * step + wall / 2
  const rail = floor + 6 - size * 1.2 - font * (font > 14 ? 1.2 : 0.6)
  const sign = font * (font > 14 ? 4.7 : 3.9)
  const counter = Math.min(font * 6.9, Math.max(font * 4.6, (floor - sign) * 0.68))
  const sizes = { width, height, size, step, floor, shelf, side, strip, font, left, gap, rail, sign, counter }
  const spots = new Map<ProcessId, Spot>(row.map(({ id, x, y }) => [id, { x, y, width: size, height: size }]))
  const area = { x: 0, y: top, width, height: floor + shelf - top }
  return { spots, ...routesOf(sizes, row, apart), sizes, row, area, cutsAcross: true }
}

/** Where the wall stands. On a narrow stage the shelf has no room for its label. */
export const gapOf = ({ row, sizes: { gap, left, rail, floor, shelf } }: Seating): Gap => ({
  at: { x: gap, y: left > 0 ? floor + shelf / 2 : rail },
  left: row.flatMap(({ id, x }) => (x < gap ? id : [])),
  right: row.flatMap(({ id, x }) => (x > gap ? id : [])),
})

/** Messages follow the cable, which a client reaches at the server next to it. To that server they go along the floor. */
function routesOf(sizes: Sizes, row: Seating['row'], apart: readonly ProcessId[]) {
  const { floor, size, rail, gap, left } = sizes
  const serverOf = (id: ProcessId) => row.find((one) => one.id === id)
  const endOf = (id: ProcessId) => (apart.includes(id.replace('c', 'n')) ? 0 : 1)
  const cord = (x: number) => [
    { x, y: floor + 6 - size * 1.2 },
    { x, y: rail },
  ]
  const clientX = (id: ProcessId) => clientPlace(sizes, endOf(id)).x
  const route = (from: ProcessId, to: ProcessId): Route => {
    const a = serverOf(from)
    const b = serverOf(to)
    if (a !== undefined && b !== undefined) return along([...cord(a.x), ...cord(b.x).toReversed()])
    const [server, client] = a === undefined ? [b, from] : [a, to]
    const x = server?.x ?? 0
    const home = clientX(client)
    const way = Math.sign(home - x)
    const next = left > 0 ? row.at(-endOf(client)) : undefined
    const points =
      server === next
        ? [x + way * size * 0.55, home - way * size * 0.2].map((at) => ({ x: at, y: floor - size * 0.12 }))
        : [...cord(x), ...(next === undefined ? [{ x: home, y: rail }] : cord(next.x).toReversed())]
    return along(a === undefined ? points.toReversed() : points)
  }
  const toWall = (from: ProcessId): Route | undefined => {
    const x = serverOf(from)?.x
    if (x === undefined) return undefined
    const reach = size * 0.16 + 44
    const way = along([...cord(x), { x: gap + clamp(x - gap, -reach, reach), y: rail }])
    return (share) => way(Math.min(1, 2 * share))
  }
  return { route, toWall }
}

/** The servers in the order in which they fill a quorum: the asked one, then its leader, whom every majority needs. */
export const quorumOrder = (up: readonly string[], via: string, leaders: Replicas['leaders']): string[] =>
  [...new Set([via, leaders?.[via] ?? via, ...up])].filter((id) => up.includes(id))
