import type { ProcessId } from '../../../../kit/index.ts'
import {
  bent,
  type Box,
  circle,
  clamp,
  distance,
  edgeOf,
  grid,
  inset,
  middleOf,
  type Placed as Standing,
  type Layout,
  type Point,
  type Room,
  type Route,
  type Spot,
  steps,
  straight,
} from '../../../../ui/index.ts'
import type { ExerciseName } from '../../protocol/exercise-names.ts'

/** The servers on a ring, or in rows if the room is low. On the bench's front are the client and the inside of one server. */
export interface ClusterLayout extends Layout {
  isRow: boolean
  /** The bench's front is too small for large figures. */
  isSmall: boolean
  /** The top of the bench. */
  ground: number
  r: number
  client: Box
  inside: Box
  /** Set if there is one server, and room to draw it large beside its client. */
  pair: PairLayout | null
  /** Set if the servers work alone, each in a column above its client. */
  columns: ColumnsLayout | null
}

/** The server beside the editor and the client on the right, with a lane for each direction between them. */
export interface PairLayout {
  client: number
  server: number
  /** The server stands on the bench, and the client on the floor. */
  ground: number
  floor: number
  /** The scale of the figures. */
  unit: number
  font: number
  /** The ends of the lanes, at the client and at the server. */
  from: number
  to: number
  lanes: readonly [request: number, reply: number]
  within: Box
  /** There is room for bubbles. */
  speaks: boolean
  /** The drawers in the bench's front. */
  drawers: Box
  /** Memory and disk hang on the wall, instead of lying in the drawers. */
  isOnWall: boolean
}

export interface ColumnsLayout {
  /** The ends of the lane between a server and its client. */
  top: number
  bottom: number
  floor: number
  /** The height of a client. */
  tall: number
}

/** `focus` is turned to the bottom of the ring. All clients share one figure. An echo needs no memory or disk. */
export function clusterLayout(
  room: Room,
  focus: ProcessId,
  exercise: ExerciseName,
  processes: readonly Standing[],
): ClusterLayout {
  const { width, height } = room
  const isEcho = exercise === 'echo'
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const isRow = height < 260
  if (ids.length === 1 && (height >= 300 || isEcho)) return pairLayout(room, processes, isEcho)
  if (exercise === 'unique-ids' && height >= 460 && width / ids.length >= 110)
    return columnsLayout(room, processes, ids)
  const ground = isRow ? height - 64 : groundOf(height)
  const isSmall = height - ground < 116 || width < 460
  const span = Math.min(width - (isSmall ? 16 : 52), 600)
  const foot = {
    x: (width - span) / 2,
    y: ground + (isRow ? 8 : 26),
    height: height - ground - (isRow ? 14 : isSmall ? 32 : 46),
  }
  const inside = { ...foot, width: span * 0.6 }
  const client = { ...foot, x: foot.x + span * 0.63, width: span * 0.37 }
  const top = isRow ? 4 : height < 420 ? 62 : 96
  const area = { x: isRow ? 2 : 30, y: top, width: width - (isRow ? 4 : 60), height: ground - top - (isRow ? 2 : 12) }
  const { r, spots } = isRow ? inRows(area, ids) : onRing(area, ids, focus)
  const servers = [...spots.values()]
  const figure = { x: middleOf(client).x, y: client.y + 14, r: 18 }
  for (const { id, beside } of processes) if (beside !== null) spots.set(id, figure)
  const route = (from: ProcessId, to: ProcessId) => {
    const a = spots.get(from)
    const b = spots.get(to)
    return a && b && !isRow && (a === figure) !== (b === figure) ? around(a, b, servers, r) : undefined
  }
  return { spots, area, isRow, isSmall, ground, r, client, inside, route, pair: null, columns: null }
}

function columnsLayout(room: Room, processes: readonly Standing[], ids: readonly ProcessId[]): ClusterLayout {
  const { width, height } = room
  const pitch = Math.min(220, (width - 40) / ids.length)
  const r = Math.min(pitch * 0.46, height * 0.115)
  const y = 100 + r * 0.9
  const floor = height - 34
  const tall = height * 0.24
  const columns = { top: y + r * 0.82 + 42, bottom: floor - tall - 10, floor, tall }
  const servers = ids.map((_, i) => ({ x: width / 2 + (i - (ids.length - 1) / 2) * pitch, y, r }))
  const spots = new Map<ProcessId, Spot>(servers.map((spot, i) => [ids[i] as ProcessId, spot]))
  for (const { id, beside } of processes)
    if (beside !== null) spots.set(id, { x: spots.get(beside)?.x ?? width / 2, y: floor - tall / 2, r: tall / 2 })
  const end = (id: ProcessId): Point => ({
    x: spots.get(id)?.x ?? 0,
    y: ids.includes(id) ? columns.top : columns.bottom,
  })
  const route = (from: ProcessId, to: ProcessId) =>
    ids.includes(from) && ids.includes(to)
      ? bent(end(from), end(to), 0.1 * Math.sign(end(from).x - end(to).x))
      : straight(end(from), end(to))
  const box = { x: 0, y: 0, width, height }
  const ground = groundOf(height)
  return { spots, route, isRow: false, isSmall: false, ground, r, client: box, inside: box, pair: null, columns }
}

/** The same as `--front` in `workbench.css`. */
const groundOf = (height: number): number => height - Math.max(84, height * 0.23)

const BENDS = [0, 0.08, -0.08, 0.16, -0.16, 0.24, -0.24, 0.32, -0.32]

/** The straightest path between two marks that passes through no other server, or else the one that keeps farthest. */
function around(a: Spot, b: Spot, servers: readonly Point[], r: number): Route {
  const others = servers.filter((one) => one !== a && one !== b)
  const routes = BENDS.map((bend) => {
    const middle = bent(a, b, bend)(0.5)
    const route = bent(edgeOf(a, middle), edgeOf(b, middle), bend)
    const gaps = steps(0, 1, 0.04).flatMap((share) => others.map((one) => distance(one, route(share))))
    return { route, gap: Math.min(r * 1.25, ...gaps) }
  })
  return routes.reduce((best, one) => (one.gap > best.gap ? one : best)).route
}

function pairLayout({ width, height }: Room, processes: readonly Standing[], isEcho: boolean): ClusterLayout {
  const isRow = height < 300
  const ground = isRow ? height - 30 : groundOf(height)
  const unit = clamp(Math.min(width / 680, isRow ? (ground - 8) / 236 : (ground - 30) / 400), 0.38, 1.2)
  const font = Math.max(14, Math.round(20 * unit))
  const reach = Math.min(width / 2 - 140 * unit, 250 * unit)
  const client = width / 2 + reach + 12 * unit
  const server = width / 2 - reach
  const from = client - 106 * unit
  const to = server + 114 * unit
  const lanes = [ground - Math.max(76, 134 * unit), ground - Math.max(22, 42 * unit)] as const
  const machine = { x: server, y: ground - 95 * unit, width: 190 * unit, height: 190 * unit }
  const figure = { x: client, y: ground - 118 * unit, r: 54 * unit }
  const spots = new Map<ProcessId, Spot>(processes.map(({ id, beside }) => [id, beside === null ? machine : figure]))
  const lane = (y: number, [a, b]: readonly [number, number]) => straight({ x: a, y }, { x: b, y })
  const within = { x: 20, y: 8, width: width - 44, height: ground }
  const drawers = {
    x: 26,
    y: ground + 12 + (height - ground) * 0.135,
    width: client - 112 * unit - 52,
    height: (height - ground) * 0.775 - 12,
  }
  const floor = isRow ? ground : height - 20
  const isOnWall = !isEcho && ground > 360
  return {
    spots,
    route: (sender) => (spots.get(sender) === figure ? lane(lanes[0], [from, to]) : lane(lanes[1], [to, from])),
    isRow,
    isSmall: true,
    ground,
    r: 0,
    client: within,
    columns: null,
    inside: isOnWall ? { x: 38, y: 36, width: width - 76, height: 108 * unit } : drawers,
    pair: { client, server, ground, floor, unit, font, from, to, lanes, within, speaks: !isRow, drawers, isOnWall },
  }
}

function inRows(area: Box, ids: readonly ProcessId[]) {
  const cells = grid(area, ids.length)
  const r = Math.min(33, ...cells.map(({ width, height }) => Math.min(width / 2 - 2, height / 2 - 1)))
  return { r, spots: new Map(ids.map((id, i): [ProcessId, Spot] => [id, { ...middleOf(cells[i] ?? area), r }])) }
}

function onRing(area: Box, ids: readonly ProcessId[], focus: ProcessId) {
  const across = Math.min(area.width, area.height * 1.2)
  const r = clamp(Math.min(across / 7, (across * 1.15) / ids.length), 4, 56)
  const first = Math.max(0, ids.indexOf(focus))
  const ring = circle(
    inset(area, ids.length < 5 && area.height > 320 ? 36 : 0),
    [...ids.slice(first), ...ids.slice(0, first)],
    r,
  )
  const centre = middleOf(area)
  // The ring starts at the top, so it is turned half way round.
  const turned = (id: ProcessId): Spot => {
    const { x, y } = ids.length === 1 ? centre : (ring.get(id) as Spot)
    return { x: 2 * centre.x - x, y: 2 * centre.y - y, r }
  }
  return { r, spots: new Map(ids.map((id) => [id, turned(id)])) }
}
