import { range } from 'd3'
import { pathThrough } from '../../../base/space-time/plane.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import type { Size } from '../../use-size.ts'
import { add, between, type Box, boxAround, distance, type Point, unit } from '../geometry.ts'

/** The stage's size in its own units. A narrow room, such as a phone's, wants a stacked layout. */
export interface Room extends Size {
  narrow: boolean
}

export type { Standing } from '../stage-geometry.ts'

/** A mark's centre and size: a circle with `r`, or a card with `width` and `height`. */
export type Spot = Point & ({ r: number } | Size)

/** The path of a message: its position after a share of the way, from 0 to 1. */
export type Route = (share: number) => Point

/** A place for scissors, which cut these servers from those. */
export interface Gap {
  /** Keeps the focus on this gap while others come and go. */
  id?: string
  at: Point
  /** Whether the word *Heal* would cover the servers' names. The button is then a cross. */
  isNarrow?: boolean
  left: readonly ProcessId[]
  right: readonly ProcessId[]
}

/** A gap between each two neighbours of a row. `at` places the one before the server with that index. */
export const gapsInRow = (ids: readonly ProcessId[], at: (index: number) => Point): Gap[] =>
  ids.slice(1).map((_, i) => ({ at: at(i + 1), left: ids.slice(0, i + 1), right: ids.slice(i + 1) }))

/** Where a lab puts things. A lab may add fields of its own. */
export interface Layout {
  /** Servers and clients. Messages of a process without a spot are not drawn, unless `route` gives them a path. */
  spots: ReadonlyMap<ProcessId, Spot>
  /** Overrides the straight path between two marks. Null hides the message, and undefined keeps the default. */
  route?(from: ProcessId, to: ProcessId): Route | null | undefined
  /** Set if the routes are drawn as cables. A stroke then cuts those, and not the straight lines between the marks. */
  hasCables?: boolean
  /** The part of the room that a cut's wall and label stay in. Defaults to the whole room. */
  area?: Box
  /** Whether a slanted wall crosses the whole area, as upright and level ones do. By default it ends beside the marks. */
  cutsAcross?: boolean
  /** The lines of the cuts in force, where straight lines between the sides would not do. */
  cutLines?: readonly (readonly [Point, Point])[]
  /** Marks the sides with tints and letters even where a wall could part them. */
  hasSideLetters?: boolean
  /** The scene draws scissors in each gap, and *Heal* where it is cut. */
  gaps?: readonly Gap[]
  /** The button that heals a single link. An arrow from `a` ends there. By default it is half way; null draws no button. */
  healAt?(a: ProcessId, b: ProcessId): Point | null
  /** The kinds of fault that the lab's controls on the stage name. The frame gives them no tag. */
  namedFaults?: readonly string[]
  /** A server's power button, measured from the centre of its spot. Null draws none. By default it finds a free corner. */
  powerAt?(id: ProcessId): Point | null | undefined
  /** Set if there is room for standing power buttons on more than nine servers. */
  showsPower?: boolean
  /** The lab's own labels, which a cut's label keeps clear of. */
  labels?: readonly Spot[]
  /** A pill shrinks to a dot while it passes these. */
  uncovered?: readonly Box[]
  /** Overrides the scene's `mostPills` for this layout. */
  mostPills?: number
}

export function routeIn(layout: Layout, from: ProcessId, to: ProcessId): Route | null {
  const own = layout.route?.(from, to)
  if (own !== undefined) return own
  const a = layout.spots.get(from)
  const b = layout.spots.get(to)
  return a === undefined || b === undefined || distance(a, b) === 0 ? null : straight(edgeOf(a, b), edgeOf(b, a))
}

export const straight =
  (a: Point, b: Point): Route =>
  (share) =>
    between(a, b, share)

/** An arc that bulges to the left by `bend` times its length; to the right if negative. */
export const bent =
  (a: Point, b: Point, bend: number): Route =>
  (share) =>
    add(between(a, b, share), { x: b.y - a.y, y: a.x - b.x }, 4 * bend * share * (1 - share))

/** An S-curve that leaves and arrives along an axis. */
export const curved =
  (a: Point, b: Point, axis: 'x' | 'y' = 'x'): Route =>
  (t) => {
    const along = between(a, b, t * (1.5 - 1.5 * t + t * t))
    const across = between(a, b, t * t * (3 - 2 * t))
    return axis === 'x' ? { x: along.x, y: across.y } : { x: across.x, y: along.y }
  }

/** SVG path data for a route, or for a part of it. */
export const pathOf = (route: Route, from = 0, to = 1, pieces = 24): string =>
  pathThrough(range(pieces + 1).map((i) => route(from + ((to - from) * i) / pieces)))

/** The point on a mark's edge that faces `towards`. */
export function edgeOf(spot: Spot, towards: Point, gap = 0): Point {
  const way = unit(spot, towards)
  const reach = 'r' in spot ? spot.r : Math.min(spot.width / 2 / Math.abs(way.x), spot.height / 2 / Math.abs(way.y))
  return add(spot, way, Math.min(reach + gap, distance(spot, towards)))
}

export const boxOf = (spot: Spot): Box =>
  'r' in spot ? boxAround(spot, spot.r, spot.r) : boxAround(spot, spot.width / 2, spot.height / 2)

export const middleOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 })

export const inset = ({ x, y, width, height }: Box, dx: number, dy = dx): Box => ({
  x: x + dx,
  y: y + dy,
  width: width - 2 * dx,
  height: height - 2 * dy,
})
