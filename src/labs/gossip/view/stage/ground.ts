import type { ProcessId } from '../../../../kit/index.ts'
import type { Box, Gap, Point, Route } from '../../../../ui/index.ts'

/** Up to this many servers are robots. More are marks. */
export const MOST_IN_GROUP = 20

export type Ids = readonly ProcessId[]
export type Place = Point & { r: number }

/** Where the servers stand, and what lies between them. */
export interface Ground {
  places: ReadonlyMap<ProcessId, Place>
  route(from: ProcessId, to: ProcessId): Route | null
  gaps: readonly Gap[]
  cutLines: readonly (readonly [Point, Point])[]
  /** For each side of a cut, the place of its banner. */
  banners: readonly Point[]
  /** Whether the lines alone do not tell the sides apart. */
  hasLetters: boolean
  /** The ellipse on which a group stands. */
  clearing: Box | null
}

/** A robot with its aerial. */
export const outlineOf = ({ x, y, r }: Place): Box => ({ x: x - r, y: y - 1.2 * r, width: 2 * r, height: 2.2 * r })

/** The gap that parts these servers from all others. */
export const gapBefore = (right: Ids, ids: Ids, at: Point): Gap => ({
  at,
  left: ids.filter((id) => !right.includes(id)),
  right,
})
