import {
  add,
  between,
  type Box,
  boxAround,
  distance,
  inset,
  middleOf,
  type Point,
  polar,
  sharedArea,
  steps,
  roomForNames,
} from '../../../../ui/index.ts'
import { NAMED } from '../stage/Robot.tsx'
import { sideAt } from './gaps.ts'
import type { RingLayout } from './layout.ts'

/** The plates of own names, which are wider than the robots. */
function platesOf({ spots, robot }: RingLayout): Box[] {
  const more = robot < NAMED ? 0 : roomForNames(14)
  return [...spots.values()].flatMap((spot) =>
    more > 0 && 'r' in spot ? boxAround({ ...spot, y: spot.y + robot * 0.2 }, more / 2 + 11, 10) : [],
  )
}

/** Finds free places for labels. A server can stand anywhere on the ring, so no rule of thumb keeps them apart. */
export class Placer {
  readonly #layout: RingLayout
  readonly #room: Box
  readonly #taken: Box[]
  readonly #band: Box[]
  readonly #isOpen: boolean

  /** An open ring has no keys or words inside, so labels go there. */
  constructor(layout: RingLayout, taken: readonly Box[], isOpen: boolean) {
    const { centre, radius, band, spots, sectors, plaza, speech, hasClients, cutLines = [] } = layout
    this.#layout = layout
    this.#isOpen = isOpen
    this.#room = inset(plaza, 2)
    this.#band = [
      ...steps(0, 6.28, 0.1).map((angle) => polar(centre, angle, radius)),
      ...cutLines.flatMap(([from, to]) => steps(0, 1, 0.04).map((share) => between(from, to, share))),
    ]
      .map((point) => boxAround(point, band / 2, band / 2))
      .concat(layout.gaps.map(({ at }) => boxAround(at, 14, 14)))
    const inside = [
      boxAround(centre, radius * 0.8, radius * 0.45),
      boxAround(centre, radius * 0.45, radius * 0.8),
      ...steps(0, 6.28, 0.2).map((angle) =>
        boxAround(polar(centre, angle, layout.keyOrbit), layout.plate / 2, layout.plate / 2),
      ),
    ]
    this.#taken = [
      ...taken,
      ...layout.corners,
      ...(isOpen ? [] : inside),
      ...(hasClients ? speech : []),
      ...sectors.flatMap(({ id, sign }) =>
        layout.robot < NAMED || !layout.lettered.has(id) ? [] : boxAround(sign, 12, 12),
      ),
      ...sectors.map(({ id }) => boxAround(add(spots.get(id) ?? centre, layout.powerAt(id), 1), 12, 12)),
      ...platesOf(layout),
      ...layout.heals.map((at) => boxAround(at, 28, 15)),
      ...Array.from(spots.values(), (spot) =>
        'r' in spot
          ? boxAround({ ...spot, y: spot.y - 4 }, spot.r + 2, spot.r + 8)
          : boxAround({ ...spot, y: spot.y + 22 }, 46, spot.height / 2 + 22),
      ),
    ]
  }

  /**
   * The best box of this size beside a mark: free, close and on its side of a wall. It is taken from then on. Null if none is free.
   * @param staysOutside Keeps it off the arrows inside an open ring.
   */
  beside(mark: Point, reach: number, width: number, height: number, staysOutside = false): Box | null {
    const { centre, radius, cracks } = this.#layout
    const goesInside = this.#isOpen && !staysOutside && distance(mark, centre) < radius + 1
    const boxes = [0, 12, 30, ...(this.#isOpen ? [46] : [])].flatMap((further) =>
      WAYS.map(([dx, dy], rank) => {
        const at = { x: mark.x + dx * (reach + further + width / 2), y: mark.y + dy * (reach + further + height / 2) }
        const box = boxAround(at, width / 2, height / 2)
        const covered = (all: readonly Box[]) => all.reduce((sum, other) => sum + sharedArea(box, other), 0)
        const outside = width * height - sharedArea(box, this.#room)
        const isInside = distance(middleOf(box), centre) < radius
        const isAcross = cracks.length > 0 && sideAt(this.#layout, at) !== sideAt(this.#layout, mark)
        const hidden = covered(this.#taken) + outside
        const cost =
          (hidden > 20 ? Infinity : 20 * hidden) + 2 * covered(this.#band) + (isInside === goesInside ? 0 : 700)
        return { box, cost: cost + (isAcross ? 5000 : 0) + further * 8 + rank * 14 }
      }),
    )
    const { box, cost } = boxes.reduce((best, one) => (one.cost < best.cost ? one : best))
    if (cost === Infinity) return null
    this.#taken.push(this.#isOpen ? inset(box, -8) : box)
    return box
  }
}

/** Directions from a mark, the preferred ones first. */
const WAYS = [
  [1, 0],
  [-1, 0],
  [1, 0.45],
  [-1, 0.45],
  [1, -0.45],
  [-1, -0.45],
  [0, 1],
  [0, -1],
  [0.5, 1],
  [-0.5, 1],
  [0.5, -1],
  [-0.5, -1],
  [0.9, 0.9],
  [-0.9, 0.9],
  [0.9, -0.9],
  [-0.9, -0.9],
] as const
