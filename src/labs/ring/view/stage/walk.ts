import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, boxAround, clamp, overlaps, type Point } from '../../../../ui/stage/geometry.ts'
import type { CircleView, KeyView, RingLabView } from '../../view-model/view-types.ts'
import { ahead, angleOf, CIRCLE, tokenAt } from '../arcs.ts'
import { boxOutside, type Geometry, placeOfKey, pointAt } from './geometry.ts'

/** The way from a key clockwise past its owners, with room reserved for its labels. */
export interface Walk {
  place: number
  name: Box
  /** Whether the name reads `hash(key)`. There is room for that only above and below the ring. */
  isHashed: boolean
  /** The index of the first owner, for the colour. */
  owner: number
  stops: readonly Stop[]
  /** The place of the last stop; null if the owners have no places. */
  end: number | null
  taken: readonly Box[]
}

export interface Stop {
  id: ProcessId
  owner: number
  place: number
  at: Point
  /** Null where there is no room for words. */
  label: Box | null
  /** Where its rank goes instead. */
  numeral: Point
}

export const nameSize = ({ small }: Geometry): number => (small ? 19 : 26)

export function walkOf(key: KeyView, view: RingLabView, geometry: Geometry): Walk {
  const place = placeOfKey(key, view.ranges !== null)
  const size = nameSize(geometry)
  const isHashed = view.layout === 'ring' && Math.abs(Math.sin(angleOf(place))) > 0.8
  const name = boxOutside(
    geometry,
    place,
    geometry.walk - size * 0.65,
    (key.key.length + (isHashed ? 4 : 0)) * size * 0.64 + 6,
    size * 1.25,
  )
  const index = new Map(view.servers.map(({ id }, i) => [id, i]))
  const taken = [name]
  const stops = (view.circle === null ? [] : tokensOf(key, view.circle, index)).map(({ id, owner, token }): Stop => {
    const seat = geometry.onBand ? (geometry.seats.get(id)?.place ?? token) : token
    const at = pointAt(geometry, seat, geometry.walk)
    const box = labelBox(at, geometry)
    const label = geometry.labelled && !taken.some((other) => overlaps(box, other)) ? box : null
    const numeral = pointAt(
      geometry,
      seat + ((id === key.owners.at(-1) ? 4 : -4.5) * CIRCLE) / geometry.walk,
      geometry.walk,
    )
    if (geometry.onBand) taken.push(boxAround(at, 17, 17), label ?? boxAround(numeral, 11, 8))
    return { id, owner, place: seat, at, label, numeral }
  })
  const last = stops.toSorted((a, b) => ahead(place, a.place) - ahead(place, b.place)).at(-1)
  return { place, name, isHashed, owner: index.get(key.owners[0] ?? '') ?? 0, stops, end: last?.place ?? null, taken }
}

function labelBox({ x, y }: Point, { centre, walk, area }: Geometry): Box {
  const top = clamp(y - 21 + ((y - centre.y) / walk) * 18, 2, area.height - 44)
  return { x: x < centre.x ? x - 130 : x + 26, y: top, width: 104, height: 42 }
}

/** Each owner's first token. With a deliberate bug an owner can appear twice, and then uses its next token too. */
function tokensOf({ place, owners }: KeyView, circle: CircleView, index: ReadonlyMap<string, number>) {
  const count = circle.at.length
  const first = tokenAt(circle, place)
  const used = new Set<number>()
  return owners.flatMap((id) => {
    for (let steps = 0; steps < count; steps++) {
      const i = (first + steps) % count
      if (used.has(i) || circle.owner[i] !== index.get(id)) continue
      used.add(i)
      return [{ id, owner: circle.owner[i] as number, token: circle.at[i] as number }]
    }
    return []
  })
}
