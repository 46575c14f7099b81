import { who } from '../../../../kit/index.ts'
import { add, type Box, boxAround, overlaps, polar, tagWidth } from '../../../../ui/index.ts'
import { ownerAt } from '../../view-model/circle-view.ts'
import { MOST_NUMBERED } from '../../view-model/shares.ts'
import { angleOf } from '../arcs.ts'
import { ownerColor } from '../colours.ts'
import { type Drawn, keysOnRing, positionIn } from './subject.ts'

/** Up to this many virtual nodes carry their server's name, and fewer on a small ring. */
const MOST_NAMED = 32

/** The positions on the band: of a few virtual nodes, of the key in hand or those that a story is about, and zero. Each needs a free place. */
export function numbersOf({ layout, subject }: Drawn) {
  const { centre, radius, robot, sectors, spots, heals, speech } = layout
  const { view, circle, litKeys, isPlain, isStory } = subject
  const keys = keysOnRing(subject).filter((key) => isStory || key === subject.chosen)
  const owned = (place: number) => ({
    place,
    text: positionIn(subject, place),
    color: ownerColor(ownerAt(circle, place)),
  })
  const ownerOf = (place: number) => who(view.servers[ownerAt(circle, place)]?.id ?? '')
  const tokens = isPlain || circle.at.length > MOST_NUMBERED ? [] : Array.from(circle.at, owned)
  const lit = keys.filter(({ key }) => litKeys.has(key))
  const hasAll = keys.length <= MOST_NUMBERED && view.change === null && (lit.length === 0 || !layout.hasClients)
  const numbered = [...new Set([...lit, ...(hasAll ? keys : [])])]
  const named =
    isPlain || tokens.length > 0 || circle.at.length > Math.min(MOST_NAMED, radius / 4) ? [] : [...circle.at]
  const nameAt = (place: number) => ({ ...owned(place), text: ownerOf(place) })
  const marks = [
    ...tokens.map((mark) => ({
      ...mark,
      text: `${ownerOf(mark.place)}${radius > 130 ? ' at' : ':'} ${mark.text}`,
    })),
    ...numbered
      .filter(({ key, place }) => key !== positionIn(subject, place))
      .map(({ place }) => ({ ...owned(place), hollow: true, ink: 'var(--ink)' })),
    ...(subject.balances && !isPlain && keys.length === 0 ? [] : [{ place: 0, text: '0', color: 'var(--dim)' }]),
    ...named.map(nameAt),
  ]
  const taken = [
    ...(layout.hasClients ? speech : []),
    ...sectors.map(({ id }) => boxAround(add(spots.get(id) ?? centre, layout.powerAt(id), 1), 7, 7)),
    ...sectors.flatMap(({ id }) => spots.get(id) ?? []).map((spot) => boxAround(spot, robot * 0.42, robot * 0.42)),
    ...layout.corners,
    ...heals.map((at) => boxAround(at, 24, 10)),
    ...sectors.flatMap(({ id, sign }) => (layout.lettered.has(id) ? boxAround(sign, 10, 10) : [])),
  ]
  return marks.flatMap(({ place, ...tag }) => {
    // A wide tag on the flank would reach the keys.
    const overhang = Math.max(0, tagWidth(tag.text) / 2 - 18) * Math.abs(Math.cos(angleOf(place)))
    const box = (named.length > 0 ? [0, 23, 34] : [0, 23])
      .map((out) => boxAround(polar(centre, angleOf(place), radius + out + overhang), tagWidth(tag.text) / 2 - 1, 10))
      .flatMap((one) => (place === 0 ? [0, 6, -6, 12, -12] : [0]).map((aside) => ({ ...one, x: one.x + aside })))
      .concat(tokens.some((token) => token.place === place) ? nudged({ layout, subject }, place, tag.text) : [])
      .find((one) => one.y > 2 && isWithin(one, layout.plaza) && !taken.some((other) => overlaps(one, other)))
    if (box === undefined) return []
    taken.push(box)
    return { place, box, tag }
  })
}

const NUDGES = [0, 6, -6, 12, -12, 18, -18]

/** Further places for the tag of a virtual node that a robot stands beside: the nearest first, and none on a key. */
function nudged({ layout: { centre, radius, keyOrbit, plate }, subject }: Drawn, place: number, text: string): Box[] {
  const plates = subject.keys.map((key) => boxAround(polar(centre, angleOf(key.place), keyOrbit), plate / 2, plate / 2))
  return NUDGES.flatMap((x) => NUDGES.map((y) => ({ x, y })))
    .toSorted((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y))
    .map((by) => boxAround(add(polar(centre, angleOf(place), radius), by, 1), tagWidth(text) / 2 - 1, 10))
    .filter((box) => !plates.some((other) => overlaps(box, other)))
}

const isWithin = ({ x, y, width, height }: Box, plaza: Box): boolean =>
  x > 0 && x + width < plaza.width && y + height < plaza.height
