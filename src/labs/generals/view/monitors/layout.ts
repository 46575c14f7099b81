import type { ProcessId } from '../../../../kit/index.ts'
import {
  along,
  type Box,
  clamp,
  type Gap,
  type Layout,
  type Placed as Standing,
  type Point,
  type Room,
  type Route,
} from '../../../../ui/index.ts'
import { isMonitor } from '../../protocol/monitoring.ts'

/** A datacentre on its shore. One line under the grass joins everything in it. */
export interface Site {
  name: string
  /** −1 for the West, 1 for the East. */
  side: number
  ids: readonly ProcessId[]
  /** The walls of its house. */
  left: number
  right: number
  storeys: number
  /** Where the land meets the sea. */
  shore: number
}

/** A monitor's table: its left end, its top, and the room for hourglasses on it. */
export type Table = Box

export interface MonitorsLayout extends Layout, Room {
  sites: readonly Site[]
  spots: ReadonlyMap<ProcessId, Box>
  tables: ReadonlyMap<ProcessId, Table>
  /** The heights of the grass, the buried line and the seabed. */
  ground: number
  line: number
  seabed: number
  /** The height of a storey. */
  storey: number
  /** Scales the scenery. */
  size: number
}

export function layOutMonitors(room: Room, sides: ProcessId[][], processes: readonly Standing[]): MonitorsLayout {
  const { width, height, narrow } = room
  const ids = processes.map(({ id }) => id)
  const monitors = ids.filter(isMonitor)
  const machines = ids.filter((id) => !isMonitor(id))
  const half = Math.ceil(machines.length / 2)
  const size = clamp(Math.min(width / 1400, height / 630), 0.5, 1.25)
  const ground = height - Math.max(96, 160 * size)
  const margin = narrow ? 8 : 44 * size
  const wanted = Math.max(size * (190 + 92 * machines.length), 90 + 50 * machines.length)
  const wide = narrow ? width / 2 - 38 : Math.min(width * 0.35, wanted)
  const sites = [-1, 1].map((side): Site => {
    const left = side < 0 ? margin : width - margin - wide
    const upstairs = side < 0 ? monitors.slice(0, 1) : monitors.slice(1)
    const own = [...(side < 0 ? machines.slice(0, half) : machines.slice(half)), ...upstairs]
    const shore = (side < 0 ? left + wide : left) - side * (narrow ? 8 : 44 * size)
    const name = side < 0 ? 'West' : 'East'
    return { name, side, ids: own, left, right: left + wide, storeys: upstairs.length + 1, shore }
  })
  const storey = Math.min(narrow ? 150 : 196 * size, (ground - Math.max(34, 84 * size)) / monitors.length)
  const heights = { ground, storey, line: ground + Math.max(34, 46 * size), seabed: height - 54 * size }
  const places = { spots: new Map<ProcessId, Box>(), tables: new Map<ProcessId, Table>() }
  const layout = { ...room, ...heights, ...places, sites, size }
  for (const site of sites) furnish(layout, site)
  // With room for them, each wire has scissors.
  const gaps =
    narrow || machines.length > 4 ? [] : sites.flatMap((site) => site.ids.map((id) => gapOf(layout, site, id)))
  const isCableCut =
    sides.length === 2 && sides.every((side) => sites.some(({ ids }) => side.every((id) => ids.includes(id))))
  const top = { x: width / 2, y: 0 }
  const wall = [top, { ...top, y: height }] as const
  return {
    ...layout,
    gaps,
    ...(isCableCut ? { cutLines: [wall] } : { hasSideLetters: true }),
    route: (from, to) => routeOf(layout, from, to, false),
  }
}

function gapOf(layout: MonitorsLayout, site: Site, id: ProcessId): Gap {
  const [{ x, y }, end] = wireOf(layout, site, id).slice(-2) as [Point, Point]
  const at = { x, y: isMonitor(id) ? y + 34 : end.y - 8 }
  return { id, at, left: [id], right: [...layout.spots.keys()].filter((other) => other !== id) }
}

/** Each monitor stands on the side of the sea, with its table behind it. */
function furnish(layout: MonitorsLayout & { spots: Map<ProcessId, Box>; tables: Map<ProcessId, Table> }, site: Site) {
  const { ground, storey, size, narrow } = layout
  const { ids, side, left, right } = site
  const pad = narrow ? 6 : 22 * size
  const length = right - left - 2 * pad
  const stand = (id: ProcessId, x: number, floor: number, tall: number) =>
    layout.spots.set(id, { x, y: floor - tall / 2 - 4 * size, width: tall, height: tall })
  const machines = ids.filter((id) => !isMonitor(id))
  const unit = length / machines.length
  const toSea = machines.length === 1 && !narrow ? -side * length * 0.28 : 0
  machines.forEach((id, i) =>
    stand(id, left + pad + (i + 0.5) * unit + toSea, ground, Math.min(unit * 0.92, storey * 0.66)),
  )
  const tall = Math.min(storey * 0.62, length * 0.36)
  ids.filter(isMonitor).forEach((id, i) => {
    const floor = ground - storey * (i + 1)
    const width = length - tall * 1.1
    const legs = 48
    stand(id, side < 0 ? right - pad - tall / 2 : left + pad + tall / 2, floor, tall)
    const x = side < 0 ? left + pad : right - pad - width
    layout.tables.set(id, { x, y: floor - legs - 4 * size, width, height: storey - legs - 34 * size })
  })
}

/** One half of the cable, from its shore to the middle. The end of a snapped one curls up. */
export function cableHalf({ width, line, seabed, size }: MonitorsLayout, { shore }: Site, isSnapped: boolean): Route {
  const reach = width / 2 - shore
  return (t) => ({
    x: shore + reach * t * (isSnapped ? 0.83 : 1),
    y: line + (seabed - line) * Math.sin((Math.PI / 2) * t ** 1.15) ** 1.3 - (isSnapped ? 44 * size * t ** 12 : 0),
  })
}

/** The way of a message along the lines. Between the sites, half of the way is the middle of the cable. */
export function routeOf(layout: MonitorsLayout, from: ProcessId, to: ProcessId, isSnapped: boolean): Route | null {
  const { sites } = layout
  const [a, b] = [from, to].map((id) => {
    const site = sites.find(({ ids }) => ids.includes(id))
    return site && { site, points: wireOf(layout, site, id) }
  })
  if (a === undefined || b === undefined) return null
  if (a.site === b.site) return along([...a.points, ...b.points.toReversed()])
  const outward = ({ site, points }: typeof a) =>
    along([...points, ...[0, 0.1, 0.2, 0.35, 0.5, 0.65, 0.8, 0.9, 0.95, 1].map(cableHalf(layout, site, isSnapped))])
  const there = outward(a)
  const back = outward(b)
  return (t) => (t <= 0.501 ? there(2 * t) : back(2 - 2 * t))
}

/** The wire from a machine to the buried line. A monitor's runs down the outside of the wall. */
export function wireOf(layout: MonitorsLayout, { side, left, right }: Site, id: ProcessId): Point[] {
  const { spots, line, size, narrow } = layout
  const { x = 0, y = 0, height = 0 } = spots.get(id) ?? {}
  const wall = (side < 0 ? right : left) - side * (narrow ? 5 : 16 * size)
  if (!isMonitor(id)) return [y + height * 0.4, line].map((depth) => ({ x, y: depth }))
  const port = { x: x - side * height * 0.44, y: y + height * 0.3 }
  return [port, { x: wall, y: port.y }, { x: wall, y: line }]
}
