import type { Point } from '../../base/space-time/plane.ts'
import { oriented, spreadLanes, stackLanes } from '../../base/space-time/lanes.ts'
import { linearScale, xOf } from '../../base/space-time/time-scale.ts'
import type { DiagramPanel } from '../../features/practice/figure.ts'
import {
  arrow,
  type Box,
  chip,
  type Drawing,
  line,
  name,
  note,
  type Place,
  plate,
  type Shape,
  square,
  target,
  WIDE,
} from './shapes.ts'

const HUES = [1, 3, 7]
const CUT = 2
const MARKER = 2
const FIELD = { width: 84, height: 40 }

type DiagramEvent = DiagramPanel['lanes'][number]['events'][number]

/** A space-time diagram. Time runs to the right, or downwards in a narrow picture. */
export function drawDiagram({ lanes, blanks = [], marked, cut }: DiagramPanel, width: number): Drawing {
  const slots = Math.max(...lanes.flatMap(({ events }) => events.map(({ slot }) => slot)))
  const isUpright = width < WIDE
  const { point } = oriented(isUpright)
  const { across } = isUpright ? spreadLanes(lanes.length, 0, width) : stackLanes(lanes.length, 4, 116)
  const [start, end] = isUpright ? [34, 34 + 50 * slots] : [32, width - 14]
  const scale = linearScale({ from: 0.5, to: slots + 0.5 }, start, end)
  const at = (slot: number, lane: number, later = 0): Point => point(xOf(scale, slot) + later, across(lane))
  const events = lanes.flatMap((own, lane) =>
    own.events.map((event) => {
      const box =
        blanks.includes(event.name) && !isUpright
          ? { ...at(event.slot, lane), ...FIELD }
          : square(at(event.slot, lane), 32)
      const spot: NonNullable<Place['spot']> = isUpright ? 'beside' : { x: box.x, y: box.y + (lane > 0 ? 34 : -34) }
      return { ...event, box, spot, hue: event.isMarker ? MARKER : (HUES[lane] ?? 0) }
    }),
  )
  const lifelines = lanes.flatMap((own, lane) => [
    name(own.name, at(0.5, lane, -17)),
    ...arrow(at(0.5, lane), at(slots + 0.5, lane, 13), 'field'),
  ])
  const marks = events.flatMap(({ name: text, box, hue, isMarker = false }) =>
    box.width > box.height
      ? field(text, box, hue)
      : [
          ...chip({ text, hue }, box, isMarker ? 15 : 17, {
            radius: 16,
            isSolid: isMarker || text === marked || blanks.includes(text),
          }),
          target('name', text, square(box, 44)),
        ],
  )
  // Between upright lanes, fields would hide the arrows.
  const below = events.filter((one) => isUpright && blanks.includes(one.name))
  const fields = below.flatMap((one, i) =>
    field(one.name, { ...at(slots + 1.5 + Math.floor(i / lanes.length), i % lanes.length), ...FIELD }, one.hue),
  )
  const frontier = cut?.flatMap((slot, lane) => [-0.1, 0.1].map((side) => at(slot + 0.5, lane + side)))
  const cutMarks = frontier
    ? [
        line(frontier, { stroke: CUT, width: 3, isDashed: true }),
        name('cut', at((cut?.[0] ?? 0) + 0.5, -0.28), 16, CUT),
      ]
    : []
  return {
    edgeOf,
    places: Object.fromEntries(events.map((one) => [one.name, { ...one.box, spot: one.spot }])),
    height: isUpright ? 60 + (slots + Math.ceil(below.length / lanes.length)) * 50 : lanes.length * 116,
    shapes: [
      ...(isUpright ? [] : [note('time', at(slots + 0.4, -0.46))]),
      ...lifelines,
      ...cutMarks,
      ...messagesOf(events),
      ...marks,
      ...fields,
    ],
  }
}

const messagesOf = (events: readonly (DiagramEvent & { box: Box })[]): Shape[] =>
  events.flatMap(({ from, box, isMarker }) => {
    const sender = events.find((one) => one.name === from)
    if (sender === undefined) return []
    const start = edgeOf(sender.box, box)
    return arrow(start, edgeOf(box, start), isMarker ? MARKER : 'ink', 2, isMarker)
  })

const field = (part: string, box: Box, hue: number): Shape[] => [
  plate(box, 9, { fill: { soft: hue }, stroke: hue }),
  name(part, { ...box, x: box.x - 30 }),
  { type: 'blank', part, x: box.x + 9, y: box.y, width: 58, height: 32 },
]

/** Where an arrow meets a mark: anywhere on a circle, or in the middle of a field's side. */
function edgeOf({ x, y, width, height }: Box, towards: Point): Point {
  const dx = width === height ? towards.x - x : 0
  const dy = towards.y - y
  const share = (height / 2 + 1) / Math.hypot(dx, dy)
  return { x: x + dx * share, y: y + dy * share }
}
