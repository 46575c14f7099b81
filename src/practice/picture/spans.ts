import type { Point } from '../../base/space-time/plane.ts'
import { stackLanes } from '../../base/space-time/lanes.ts'
import { linearScale, xOf } from '../../base/space-time/time-scale.ts'
import type { SpansPanel } from '../../features/practice/figure.ts'
import { roomForNotes } from './marks.ts'
import { arrow, card, type Drawing, line, name, note, type Place, type Shape, square } from './shapes.ts'

const HEAD = 54
const PITCH = 54
const NAMES = 66

/** A row for each message, with its times to scale. A mark names a time as `ROW TIME`. */
export function drawSpans(
  { kinds, rows, moment, until = Infinity }: SpansPanel,
  width: number,
  hasNotes: boolean,
): Drawing {
  const { right, below, placeOf } = roomForNotes(width, hasNotes)
  const last = Math.max(...rows.flatMap(({ spans }) => spans.map(({ to }) => to)))
  const scale = linearScale({ from: 0, to: last }, NAMES, width - right - 40)
  const { across, pitch, end } = stackLanes(rows.length, HEAD, PITCH + below)
  const places = {} as Record<string, Place>
  const legend = kinds.flatMap(({ text, hue }, i) => {
    const x = width / 2 + (i - (kinds.length - 1) / 2) * 150
    return [
      ...stroke(kinds[i], { x: x - 68, y: 12 }, { x: x - 40, y: 12 }),
      name(text, { x: x - 32 + 3.8 * text.length, y: 12 }, 14, hue),
    ]
  })
  const bands = rows.map((row, i) => {
    const band = { x: width / 2, y: across(i), width, height: pitch - 4 }
    const at = (time: number) => ({ x: xOf(scale, time), y: band.y - below / 2 })
    const spans = row.spans.filter(({ from }) => from <= until)
    const times = [...new Set(spans.flatMap(({ from, to, isLost }) => (isLost || to > until ? from : [from, to])))]
    places[row.name] = placeOf(band)
    for (const time of times) places[`${row.name} ${time}`] = square(at(time), 8)
    const shapes = [
      name(row.name, { ...at(0), x: 28 }, 15),
      ...spans.flatMap(({ kind, from, to, isLost }): Shape[] =>
        isLost
          ? [
              line([at(from), at(to)], { stroke: kinds[kind]?.hue ?? 0, width: 3, isDashed: true }),
              name('lost', { ...at(to), x: xOf(scale, to) + 18 }, 14, 'bad'),
            ]
          : stroke(kinds[kind], at(from), at(Math.min(to, until))),
      ),
      ...times.map((time, k) => ({
        ...note(time, { x: xOf(scale, time), y: at(0).y + (k % 2 === 0 ? -15 : 15) }),
        color: 'ink' as const,
      })),
    ]
    return { card: card(band), shapes }
  })
  const height = end + 4
  const rule = moment
    ? [
        line(
          [HEAD - 6, height].map((y) => ({ x: xOf(scale, moment.at), y })),
          { stroke: 'field', isDashed: true },
        ),
        name(moment.text, { x: xOf(scale, moment.at), y: HEAD - 16 }, 14),
      ]
    : []
  const head = card({ x: width / 2, y: HEAD / 2 - 3, width, height: HEAD })
  return {
    height,
    places,
    shapes: [head, ...legend, ...bands.map((one) => one.card), ...rule, ...bands.flatMap(({ shapes }) => shapes)],
  }
}

function stroke(kind: SpansPanel['kinds'][number] | undefined, from: Point, to: Point): Shape[] {
  const { hue = 0, isWait = false } = kind ?? {}
  return isWait || to.x - from.x < 11
    ? [line([from, to], { stroke: hue, width: isWait ? 12 : 3 })]
    : arrow(from, to, hue, 3)
}
