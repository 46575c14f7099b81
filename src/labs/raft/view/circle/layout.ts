import type { ProcessId } from '../../../../kit/index.ts'
import { bent, type Box, clamp, edgeOf, type Point, type Room, type Spot, straight } from '../../../../ui/index.ts'
import type { RaftLayout, Sizes } from '../stage/layout.ts'

export interface CircleLayout extends RaftLayout {
  /** The ellipse through the servers. */
  ring: { cx: number; cy: number; rx: number; ry: number }
  /** The card with the logs. A low phone has one only during a repair, for the pair of leader and follower. */
  record: Box | null
  isPair: boolean
  /** The line of controls, and how many settings it holds unfolded. */
  tools: Box
  unfolded: number
  wordsAt(id: ProcessId): Point | undefined
}

/** The heights of a server's two lines of words, of a line of controls, and of the clients' line where they are portraits. */
const WORDS = 38
export const TOOLS = 42
const PORTRAITS = 34
/** The width of a client's corner, with its bubble. */
const CORNER = 158
/** With more servers, their words stand beside them. */
const FEW = 5
/** The height of the card with two logs, and the height below which the circle is flattened. */
const PAIR = 116
const FLAT = 240
/** More servers would touch in a flattened circle. */
const MOST_FLAT = 6

/**
 * The servers run clockwise from Ada's corner to Ben's, so that each client is near the server that it asks. The logs are
 * beside or below them. `top` is kept free for the unusual settings.
 */
export function layOutCircle(room: Room, ids: readonly ProcessId[], top: number, isRepairing = false): CircleLayout {
  const { arena, record, isPair, tools } = divide(room, ids.length, isRepairing)
  const hasPeople = arena.height >= 420 && arena.width >= (ids.length > 6 ? 1280 : 640)
  const area = { ...arena, y: top, height: arena.height - top - (hasPeople ? 6 : PORTRAITS) }
  const { ring, size, step, font, places } = arrange(area, ids.length, hasPeople, room.narrow)
  const placeOf = (id: ProcessId) => places[(ids.indexOf(id) + (ids.length >> 1) + 1) % ids.length]
  const spots = new Map<ProcessId, Spot>(
    ids.map((id) => [id, { x: placeOf(id)?.x ?? 0, y: placeOf(id)?.y ?? 0, width: size, height: size }]),
  )
  const floor = arena.height - (hasPeople ? 48 : PORTRAITS)
  const person = hasPeople ? 78 : 0
  const stands = [standAt(1, arena, floor, person), standAt(-1, arena, floor, person)] as const
  const bridge = { first: 0, floor, shelf: 44, below: arena.height - floor, piers: [] }
  return {
    spots,
    ring,
    record,
    isPair,
    tools,
    area,
    sizes: { width: arena.width, size, step, font, person, stands, ...bridge },
    unfolded: room.narrow ? 0 : tools.width >= 520 ? 3 : 1,
    isRow: false,
    labels: places.map(({ x, y, words }) => ({ x: x + words.x, y: y + words.y, width: step, height: WORDS })),
    wordsAt: (id) => placeOf(id)?.words,
    healAt: () => null,
    powerAt: () => ({ x: -size * 0.5 - 4, y: -size * 0.52 - 2 }),
    route(from, to) {
      const a = spots.get(from)
      const b = spots.get(to)
      return a && b && a !== b
        ? straight(edgeOf({ ...a, r: size * 0.62 }, b), edgeOf({ ...b, r: size * 0.62 }, a))
        : null
    },
    clientRoute(side, server, isRequest) {
      const { hand } = stands[side]
      const spot = spots.get(server)
      const route = spot && bent(hand, edgeOf(spot, hand, 4), side === 0 ? 0.04 : -0.04)
      return route && ((share) => route(isRequest ? share : 1 - share))
    },
  }
}

function divide({ width, height, narrow }: Room, count: number, isRepairing: boolean) {
  if (narrow) {
    const needed = 34 + 26 * count
    const logs = height - TOOLS - needed >= 320 ? Math.max(needed, height - TOOLS - width) : 0
    const isPair = isRepairing && logs === 0 && count <= MOST_FLAT
    const card = isPair ? PAIR : logs
    const arena = { x: 0, y: 0, width, height: height - TOOLS - card }
    const box = { x: 4, y: arena.height, width: width - 8, height: card }
    const tools = { x: 0, y: height - TOOLS, width, height: TOOLS }
    return { arena, record: card > 0 ? box : null, isPair, tools }
  }
  const x = Math.round(width * 0.57)
  const record = { x, y: 8, width: width - x - 8, height: height - TOOLS - 12 }
  const tools = { ...record, y: height - 38, height: 38 }
  return { arena: { x: 0, y: 0, width: x, height }, record, isPair: false, tools }
}

/** The largest ellipse that leaves room for the words outside it, and for the clients' corners. */
function arrange({ y, width, height }: Box, count: number, hasPeople: boolean, narrow: boolean) {
  const isCrowd = count > FEW
  const isFlat = narrow && height < FLAT
  const size = Math.round(
    clamp(Math.min(width, height) * (isCrowd ? 0.18 - 0.007 * count : count > 3 ? 0.155 : 0.19), 36, 120),
  )
  const font = narrow ? 13 : size >= 90 ? 17 : 14
  const step = isCrowd ? clamp(width * 0.175, 66, font * 9.5) : Math.min(width * (isFlat ? 0.215 : 0.29), font * 9)
  const turn = count % 2 === 0 && count < 8 ? -0.5 : 0
  const beside = size * 0.6 + step / 2
  const ways = Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * (i + turn)) / count
    const [dx, dy] = count === 1 ? [0, 0] : [Math.sin(angle), -Math.cos(angle)]
    const words =
      isCrowd && Math.abs(dx) > 0.55
        ? { x: Math.sign(dx) * beside, y: 9 }
        : !isCrowd && dy < -0.99
          ? { x: beside + size * 0.1, y: -size * 0.4 }
          : { x: 0, y: dy < -0.01 ? -size * 0.78 - WORDS / 2 : size / 2 + WORDS / 2 + 3 }
    return { dx, dy, words }
  })
  const above = Math.max(size * 0.8, WORDS / 2 - (ways[0]?.words.y ?? 0)) + 6
  const free = height - above - size / 2 - WORDS - 4
  const high = Math.min(...ways.map(({ dy }) => dy))
  const low = Math.max(...ways.map(({ dy }) => dy))
  const tallest = free / Math.max(1.4, low - high)
  const widths = ways.map(({ dx, dy, words }) => {
    const isInCorner = hasPeople && (dy > 0.1 || count === 2)
    const margin = isInCorner
      ? CORNER + (words.x === 0 ? size * 0.7 : beside + step / 2)
      : Math.abs(words.x) + step / 2 + 2
    return Math.abs(dx) < 0.01 ? Infinity : (width / 2 - margin) / Math.abs(dx)
  })
  const rx = Math.min(tallest * (isFlat ? 6 : height < 400 ? 1.7 : 1.3), width * 0.42, ...widths)
  const ry = Math.min(tallest, rx * 1.15, height * 0.45)
  const ring = { cx: width / 2, cy: y + above + free / 2 - (ry * (low + high)) / 2, rx, ry }
  const places = ways.map(({ dx, dy, words }) => ({ x: ring.cx + dx * rx, y: ring.cy + dy * ry, words }))
  return { ring, size, step, font, places }
}

/** A client in a lower corner: a person on the ground, or without a height a portrait. */
function standAt(way: 1 | -1, { width }: Box, floor: number, person: number): Sizes['stands'][0] {
  const x = width / 2 - way * (width / 2 - (person > 0 ? 62 : 26))
  const y = person > 0 ? floor + 2 : floor + PORTRAITS / 2
  const hand = { x: x + way * 0.26 * person, y: y - Math.max(14, person * 0.55) }
  const room = person > 0 ? CORNER - 30 : width / 2 - 50
  return { x, y, isOnBridge: true, hand, bubble: { to: { x, y: y - person - 6 } }, room, behind: null }
}
