import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp, type Point } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Plan, Room, Route } from '../../../../ui/stage/scene/plan.ts'
import { isMonitor } from '../../protocol/monitoring.ts'
import { along } from '../along.ts'

/** A datacentre: screens upstairs, racks downstairs, and one line under the ceiling that joins them all. */
export interface Site {
  name: string
  /** −1 for the West, 1 for the East. */
  side: number
  box: Box
  monitors: readonly ProcessId[]
  machines: readonly ProcessId[]
  /** The floor of the upper storey. */
  floor: number
  /** Where the cable leaves the wall, and the top of the pole that carries it. */
  exit: Point
  pole: Point
}

export interface MonitorsPlan extends Plan {
  sites: readonly Site[]
  spots: ReadonlyMap<ProcessId, Box>
  ground: number
  /** The height of a roof, which bears the building's name. */
  roof: number
  /** Scales the scenery. */
  size: number
}

export function planMonitors({ width, height, narrow }: Room, processes: readonly Standing[]): MonitorsPlan {
  const ids = processes.map(({ id }) => id)
  const [monitors, machines] = [ids.filter(isMonitor), ids.filter((id) => !isMonitor(id))]
  const half = Math.ceil(machines.length / 2)
  const size = clamp(Math.min(width / 1440, height / 640), 0.4, 1.15)
  const [roof, ground] = [height < 480 || narrow ? 30 : 62, height - (narrow ? 40 : 52 * size)]
  const top = roof + (height < 480 || narrow ? 6 : 18)
  const wide = narrow ? width / 2 - 30 : Math.min(450, width * 0.315)
  const margin = narrow ? 8 : Math.max(24, (width - 1440) / 2 + 60 * size)
  const spots = new Map<ProcessId, Box>()
  const sites = [-1, 1].map((side): Site => {
    const box = { x: side < 0 ? margin : width - margin - wide, y: top, width: wide, height: ground - top }
    const floor = top + box.height * 0.58
    const exit = { x: side < 0 ? box.x + wide : box.x, y: floor + box.height * 0.075 }
    const site = {
      name: side < 0 ? 'West' : 'East',
      side,
      box,
      monitors: side < 0 ? monitors.slice(0, 1) : monitors.slice(1),
      machines: side < 0 ? machines.slice(0, half) : machines.slice(half),
      floor,
      exit,
      pole: narrow ? exit : { x: exit.x - side * 56 * size, y: exit.y + 4 * size },
    }
    furnish(site, spots, { from: top + box.height * 0.04, to: floor - box.height * 0.04 }, narrow)
    return site
  })
  const plan = { spots, sites, ground, roof, size }
  return { ...plan, route: (from, to) => routeOf(plan, from, to, false) }
}

function furnish(
  { box, monitors, machines }: Site,
  spots: Map<ProcessId, Box>,
  sky: { from: number; to: number },
  narrow: boolean,
) {
  const all = {
    x: box.x + box.width / 2,
    y: (sky.from + sky.to) / 2,
    width: box.width * (narrow ? 0.9 : 0.88),
    height: sky.to - sky.from,
  }
  for (const [i, id] of monitors.entries()) {
    const [offset, share, gap] = [(i + 0.5) / monitors.length - 0.5, 1 / monitors.length, monitors.length > 1 ? 10 : 0]
    spots.set(
      id,
      narrow
        ? { ...all, y: all.y + offset * all.height, height: all.height * share - gap }
        : { ...all, x: all.x + offset * all.width, width: all.width * share - gap },
    )
  }
  const pad = box.width * 0.05
  const [step, height] = [(box.width - 2 * pad) / machines.length, box.height * 0.28]
  for (const [i, id] of machines.entries())
    spots.set(id, {
      x: box.x + pad + (i + 0.5) * step,
      y: box.y + box.height - height / 2 - 9,
      width: Math.min(140, step * 0.9),
      height,
    })
}

/** One half of the cable, from its pole to the middle. A snapped one hangs down. */
export function cableHalf({ pole, side }: Site, middle: number, drop: number, isSnapped: boolean): Route {
  const reach = Math.abs(middle - pole.x)
  return (t) =>
    isSnapped
      ? { x: pole.x - side * reach * 0.7 * t * (1.5 - 0.5 * t), y: pole.y + drop * 0.66 * t * (0.35 + 0.65 * t) }
      : { x: pole.x - side * reach * t, y: pole.y + reach * 0.2 * t * (2 - t) }
}

/** The way of a message along the lines. Between the sites, half of the way is the middle of the cable. */
export function routeOf(plan: MonitorsPlan, from: ProcessId, to: ProcessId, isSnapped: boolean): Route | null {
  const { sites, spots, ground } = plan
  const middle = sites.reduce((sum, { pole }) => sum + pole.x / 2, 0)
  const [a, b] = [from, to].map((id) => {
    const [site, spot] = [sites.find((one) => [...one.monitors, ...one.machines].includes(id)), spots.get(id)]
    if (site === undefined || spot === undefined) return undefined
    const port = { x: spot.x, y: spot.y + (isMonitor(id) ? spot.height + 16 : -spot.height) / 2 }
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
