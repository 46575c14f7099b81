import { scaleLinear } from 'd3'
import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp, distance, type Point } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Plan, Room, Route } from '../../../../ui/stage/scene/plan.ts'
import { isMonitor } from '../../protocol/monitoring.ts'

/** A datacentre, cut open: screens upstairs, racks downstairs, and one line between the floors that joins them all. */
export interface Site {
  name: string
  /** −1 for the West, 1 for the East. */
  side: number
  box: Box
  monitors: readonly ProcessId[]
  machines: readonly ProcessId[]
  /** Where the cable leaves the wall, and the top of the pole that carries it. */
  exit: Point
  pole: Point
  /** Where the operator stands, if there is room for one. */
  operator: (Point & { size: number }) | null
}

export interface MonitorsPlan extends Plan {
  sites: readonly Site[]
  spots: ReadonlyMap<ProcessId, Box>
  ground: number
  roof: number
  /** Scales the scenery. */
  size: number
}

export function planMonitors({ width, height, narrow }: Room, processes: readonly Standing[]): MonitorsPlan {
  const ids = processes.map(({ id }) => id)
  const [monitors, machines] = [ids.filter(isMonitor), ids.filter((id) => !isMonitor(id))]
  const half = Math.ceil(machines.length / 2)
  const size = clamp(Math.min(width / 1440, height / 640), 0.4, 1.15)
  const [roof, ground] = [height < 480 ? 28 : narrow ? 32 : 44, height - (narrow ? 44 : 62 * size)]
  const top = roof + (narrow ? 56 : height < 420 ? 8 : 26)
  const wide = narrow ? width / 2 - 30 : Math.min(540, width * 0.345)
  const margin = narrow ? 8 : Math.max(36, (width - 1440) / 2 + 56 * size)
  const spots = new Map<ProcessId, Box>()
  const sites = [-1, 1].map((side): Site => {
    const box = { x: side < 0 ? margin : width - margin - wide, y: top, width: wide, height: ground - top }
    const exit = { x: side < 0 ? box.x + wide : box.x, y: top + box.height * (narrow ? 0.53 : 0.5) }
    const own = side < 0 ? monitors.slice(0, 1) : monitors.slice(1)
    const tall = Math.min(170, box.height * 0.36, wide * 0.33)
    const hasOperator = !narrow && own.length === 1
    const site = {
      name: side < 0 ? 'West' : 'East',
      side,
      box,
      monitors: own,
      machines: side < 0 ? machines.slice(0, half) : machines.slice(half),
      exit,
      pole: narrow ? exit : { x: exit.x - side * 52 * size, y: exit.y - 34 * size },
      operator: hasOperator ? { x: exit.x + side * wide * 0.115, y: exit.y - 10, size: tall } : null,
    }
    furnish(site, spots, narrow)
    return site
  })
  const plan = { spots, sites, ground, roof, size }
  return { ...plan, route: (from, to) => routeOf(plan, from, to, false) }
}

function furnish({ box, exit, side, monitors, machines, operator }: Site, spots: Map<ProcessId, Box>, narrow: boolean) {
  const pad = narrow ? 7 : box.height * 0.04
  const taken = operator === null ? 0 : box.width * 0.19
  const upstairs = { width: box.width - 2 * pad - taken, height: exit.y - box.y - pad * 2.2 - 10 }
  const centre = { x: box.x + box.width / 2 + (side * taken) / 2, y: box.y + pad + upstairs.height / 2 }
  for (const [i, id] of monitors.entries()) {
    const [offset, share] = [(i + 0.5) / monitors.length - 0.5, 1 / monitors.length]
    spots.set(
      id,
      narrow
        ? { ...upstairs, x: centre.x, y: centre.y + offset * upstairs.height, height: upstairs.height * share - 3 }
        : { ...upstairs, y: centre.y, x: centre.x + offset * upstairs.width, width: upstairs.width * share - 8 },
    )
  }
  const step = (box.width - 2 * pad) / machines.length
  const height = (box.y + box.height - exit.y) * 0.8
  for (const [i, id] of machines.entries())
    spots.set(id, {
      x: box.x + pad + (i + 0.5) * step,
      y: box.y + box.height - height / 2 - 3,
      width: Math.min(150, step * 0.9),
      height,
    })
}

/** One half of the cable, from its pole to the middle. A snapped one hangs down. */
export function cableHalf({ pole, side }: Site, middle: number, drop: number, isSnapped: boolean): Route {
  const reach = Math.abs(middle - pole.x)
  return (t) =>
    isSnapped
      ? { x: pole.x - side * reach * 0.62 * t * (1.5 - 0.5 * t), y: pole.y + drop * 0.5 * t * (0.35 + 0.65 * t) }
      : { x: pole.x - side * reach * t, y: pole.y + reach * 0.26 * t * (2 - t) }
}

/** The way of a message along the lines. Between the sites, half of the way is the middle of the cable. */
export function routeOf(plan: MonitorsPlan, from: ProcessId, to: ProcessId, isSnapped: boolean): Route | null {
  const { sites, spots, ground } = plan
  const middle = sites.reduce((sum, { pole }) => sum + pole.x / 2, 0)
  const [a, b] = [from, to].map((id) => {
    const [site, spot] = [sites.find((one) => [...one.monitors, ...one.machines].includes(id)), spots.get(id)]
    if (site === undefined || spot === undefined) return undefined
    const port = { x: spot.x, y: spot.y + (isMonitor(id) ? spot.height : -spot.height) / 2 }
    return { site, points: [port, { x: spot.x, y: site.exit.y }] }
  })
  if (a === undefined || b === undefined) return null
  if (a.site === b.site) return along([...a.points, ...b.points.toReversed()])
  const outward = ({ site, points }: typeof a) => {
    const cable = cableHalf(site, middle, ground - site.pole.y, isSnapped)
    return along([...points, site.exit, ...[0, 0.2, 0.4, 0.6, 0.8, 1].map(cable)])
  }
  const [there, back] = [outward(a), outward(b)]
  return (t) => (t <= 0.501 ? there(2 * t) : back(2 - 2 * t))
}

/** A route through the points, at an even speed. */
function along(points: readonly Point[]): Route {
  let length = 0
  const lengths = points.map((point, i) => (length += distance(points[i - 1] ?? point, point) + 0.01))
  const [x, y] = (['x', 'y'] as const).map((axis) =>
    scaleLinear(
      lengths,
      points.map((point) => point[axis]),
    ).clamp(true),
  )
  return (t) => ({ x: x?.(t * length) ?? 0, y: y?.(t * length) ?? 0 })
}
