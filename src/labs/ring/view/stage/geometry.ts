import type { ProcessId } from '../../../../kernel/types.ts'
import { type Box, clamp, type Point, polar } from '../../../../ui/stage/geometry.ts'
import type { Size } from '../../../../ui/use-size.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'
import { angleOf, CIRCLE } from '../arcs.ts'

/** Where each server sits on the circle. It depends on the ring only, not on the size of the stage. */
export interface Seats {
  /** With one token each, servers sit on the band at their tokens. Otherwise they are evenly spaced inside it. */
  onBand: boolean
  hasBand: boolean
  /** Each key has one server, and that has one token. The picture is then about hashing, not about requests. */
  isSimple: boolean
  places: readonly (readonly [ProcessId, number])[]
}

export interface Geometry {
  centre: Point
  /** The radius of the band's middle, and its thickness. */
  ring: number
  band: number
  /** The radius of a server's mark. */
  server: number
  /** The radius of the line that leads from a key to its owners. */
  walk: number
  onBand: boolean
  isSimple: boolean
  /** Whether the ring is small, as on a phone. */
  small: boolean
  /** Whether there is room for words beside the owners. */
  labelled: boolean
  /** The ring's part of the stage. */
  area: Box
  card: Box
  client: Point
  /** Each server's place on the circle, and its position on the stage. */
  seats: ReadonlyMap<ProcessId, Point & { place: number }>
}

const MAX_ON_BAND = 12

export function seatsOf({ servers, circle, layout, n }: RingLabView): Seats {
  const onBand = circle !== null && circle.at.length <= servers.length && servers.length <= MAX_ON_BAND
  const even = (index: number) => ((index + (layout === 'ranges' ? 0.5 : 0)) / servers.length) * CIRCLE
  return {
    onBand,
    isSimple: onBand && n === 1,
    hasBand: layout === 'ring' || layout === 'ranges',
    places: servers.map(({ id, token }, i) => [id, (onBand ? token : null) ?? even(i)]),
  }
}

export function geometryOf({ onBand, hasBand, isSimple, places }: Seats, room: Size): Geometry {
  const { area, card } = divide(room, places.length)
  const half = Math.min(area.width, area.height) / 2
  const small = half < (onBand ? 250 : 280)
  const ring = Math.max(50, half - (!hasBand ? clamp(half * 0.27, 48, 76) : small ? 54 : onBand ? 68 : 62))
  const band = clamp(ring * 0.125, 14, 32)
  const largest = clamp(ring * (onBand || !hasBand ? 0.17 : 0.14), 19, 44)
  const server = clamp(Math.min(largest, (ring * 2.1) / places.length), 3, 44)
  const orbit = onBand || !hasBand ? ring : ring - band / 2 - server - (small ? 6 : 14)
  const centre = { x: area.x + area.width / 2, y: area.y + area.height / 2 + (small ? 4 : 2) }
  const gap = ((2 * server + 4) / (2 * Math.PI * orbit)) * CIRCLE
  const spaced = onBand ? spread(places, gap) : places
  const walk = ring + (small ? 39 : 44)
  return {
    centre,
    ring,
    band,
    server,
    walk,
    onBand,
    isSimple,
    small,
    labelled: onBand && !isSimple && area.width / 2 - ring - server >= 140,
    area,
    card,
    client: isSimple ? centre : { x: centre.x, y: centre.y - clamp(ring * 0.2, 24, 52) },
    seats: new Map(spaced.map(([id, place]) => [id, { ...polar(centre, angleOf(place), orbit), place }])),
  }
}

/** The card is beside the ring on a wide stage and below it on a narrow one. */
function divide({ width, height }: Size, servers: number): { area: Box; card: Box } {
  if (width < height * 1.25) {
    const tall = Math.min(44 + 25 * servers, Math.max(96, height - Math.min(width, height * 0.72)))
    const area = { x: 0, y: 0, width, height: height - tall - 6 }
    return { area, card: { x: 8, y: area.height, width: width - 16, height: tall } }
  }
  const wide = clamp(width * 0.28, 190, 416)
  const tall = Math.min(height - 24, 130 + 62 * Math.max(5, servers))
  const margin = width > 1200 ? 40 : 16
  const card = { x: width - wide - margin, y: (height - tall) / 2, width: wide, height: tall }
  return { area: { x: 0, y: 0, width: card.x - 4, height }, card }
}

/** Pushes neighbours on the circle apart until they keep `gap` between them. */
export function spread(places: Seats['places'], gap: number): Seats['places'] {
  const sorted = places.map(([id, place]) => ({ id, place })).toSorted((a, b) => a.place - b.place)
  for (let round = 0; round < 200 && sorted.length > 1; round++) {
    for (const [i, one] of sorted.entries()) {
      const next = sorted[(i + 1) % sorted.length] as (typeof sorted)[number]
      const lack = gap - (next.place + (i === sorted.length - 1 ? CIRCLE : 0) - one.place)
      if (lack <= 0) continue
      one.place -= lack / 2
      next.place += lack / 2
    }
  }
  return sorted.map(({ id, place }) => [id, place])
}

export const pointAt = ({ centre }: Geometry, place: number, radius: number): Point =>
  polar(centre, angleOf(place), radius)

export const LETTERS = '0123456789abcdefghijklmnopqrstuvwxyz'

/** A key's place on the band: its hash, or its first two letters if servers own ranges of letters. */
export const placeOfKey = ({ key, place }: KeyView, byLetters: boolean): number =>
  byLetters ? ((rank(key[0] ?? '0') + (rank(key[1] ?? '0') + 0.5) / 36) / 36) * CIRCLE : place

/** As in the engine, characters other than letters and digits are clamped to the digit range. */
function rank(letter: string): number {
  const place = LETTERS.indexOf(letter.toLowerCase())
  return place >= 0 ? place : letter < '0' ? 0 : 9
}

/** The box of a label that touches a circle from outside, kept within the ring's area. */
export function boxOutside(geometry: Geometry, place: number, radius: number, width: number, height: number): Box {
  const angle = angleOf(place)
  const { x, y } = pointAt(geometry, place, radius)
  const { area } = geometry
  return {
    x: clamp(x + (clamp(Math.cos(angle) * 1.8, -1, 1) - 1) * (width / 2), 2, area.width - width - 2),
    y: clamp(y + (clamp(Math.sin(angle) * 1.8, -1, 1) - 1) * (height / 2), 2, area.height - height - 2),
    width,
    height,
  }
}
