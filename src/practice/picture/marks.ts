import type { Point } from '../../base/space-time/plane.ts'
import type { Mark } from '../../features/practice/sketch.ts'
import { arrow, type Box, type Drawing, line, name, type Place, plate, type Shape, WIDE } from './shapes.ts'

/** The room that rows leave for their notes: on their right, or below them in a narrow picture. */
export function roomForNotes(width: number, hasNotes: boolean) {
  const [right, below] = !hasNotes ? [0, 0] : width < WIDE ? [0, 20] : [190, 0]
  const placeOf = (band: Box): Place =>
    below > 0
      ? { ...band, lines: 1, spot: { x: band.x, y: band.y + band.height / 2 - 13 } }
      : { ...band, lines: 2, spot: { x: band.x + (band.width - right) / 2, y: band.y } }
  return { right, below, placeOf }
}

/** A panel's shapes with the marks whose places it has. */
export function withMarks(drawing: Drawing, marks: readonly Mark[], width: number): Shape[] {
  const { shapes, places = {}, ground = shapes.length } = drawing
  const layer = (type: Mark['type']) =>
    marks.flatMap((mark) => {
      const boxes = mark.places.flatMap((one) => places[one] ?? [])
      const [first, second] = boxes
      if (mark.type !== type || first === undefined || boxes.length < mark.places.length) return []
      if (mark.type === 'note') return noteOn(first, mark, width)
      if (mark.type === 'arrow') return second ? arrowBetween(first, second, mark, drawing) : []
      return plate(around(boxes), 9, { stroke: mark.tone, width: 3, isDashed: mark.tone === 'bad' })
    })
  return [...shapes.slice(0, ground), ...layer('arrow'), ...shapes.slice(ground), ...layer('frame'), ...layer('note')]
}

function around(boxes: readonly Box[]): Box {
  const range = (axis: 'x' | 'y', size: 'width' | 'height') =>
    [
      Math.min(...boxes.map((box) => box[axis] - box[size] / 2)) - 2,
      Math.max(...boxes.map((box) => box[axis] + box[size] / 2)) + 2,
    ] as const
  const [left, right] = range('x', 'width')
  const [top, bottom] = range('y', 'height')
  return { x: (left + right) / 2, y: (top + bottom) / 2, width: right - left, height: bottom - top }
}

function sideOf({ x, y, width, height }: Box, towards: Point): Point {
  const dx = towards.x - x
  const dy = towards.y - y
  const share = Math.min((width / 2 + 1) / Math.abs(dx), (height / 2 + 1) / Math.abs(dy))
  return { x: x + dx * share, y: y + dy * share }
}

/** Along a row it goes around, unless there is a free gap. */
function arrowBetween(from: Box, to: Box, { tone }: Mark, { places = {}, edgeOf = sideOf }: Drawing): Shape[] {
  if (from.y !== to.y) return arrow(edgeOf(from, to), edgeOf(to, edgeOf(from, to)), tone, 3)
  const isBlocked = Object.values(places).some(
    ({ x, y, lines }) => !lines && y === to.y && (x - from.x) * (x - to.x) < 0,
  )
  if (!isBlocked && Math.abs(to.x - from.x) - (from.width + to.width) / 2 > 14)
    return arrow(sideOf(from, to), sideOf(to, from), tone, 3)
  const side = Math.sign(to.x - from.x)
  const above = (box: Box, by: number) => ({
    x: box.x + ((box === from ? side : -side) * box.width) / 4,
    y: box.y + side * (box.height / 2 + by),
  })
  return [
    line([above(from, 0), above(from, 14), above(to, 14)], { stroke: tone, width: 3 }),
    ...arrow(above(to, 15), above(to, 0), tone, 3),
  ]
}

function noteOn(place: Place, { lines, tone }: Mark & { type: 'note' }, width: number): Shape[] {
  const text = lines.join(place.lines ? ' · ' : ', ')
  const half = 3.7 * text.length + 7
  const reach = place.width / 2 + half + 1
  const { x, y } =
    place.spot === 'beside'
      ? { x: place.x + (place.x + reach + half < width + 14 ? reach : -reach), y: place.y }
      : (place.spot ?? { x: place.x, y: place.y - place.height / 2 - 8 })
  if (place.lines === 2)
    return lines.map((one, i) => name(one, { x, y: y + 18 * (i - (lines.length - 1) / 2) }, 14, tone))
  if (place.lines) return [name(text, { x, y }, 14, tone)]
  const box = { x: Math.min(width + 14 - half, Math.max(half, x)), y, width: 2 * half, height: 20 }
  return [plate(box, 10, { fill: 'panel', stroke: tone }), name(text, box, 14, tone)]
}
