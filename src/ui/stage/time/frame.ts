import { max, sum } from 'd3'
import { spreadLines } from '../../../base/space-time/lanes.ts'
import { type Box, clamp, type Point } from '../geometry.ts'
import { fitLine } from '../text/fit.ts'
import { present, type TimeChart, type TimeLane } from './time-chart.ts'
import { inside, type Style, widthOf, wordingsOf, type Writer, type Written } from './writer.ts'

/** A lane's place. */
export interface Band {
  lane: TimeLane
  whole: Box
  /** The room for its spans and marks, from one end of the axis to the other. */
  track: Box
  figure: (Point & { size: number }) | null
  texts: Written[]
  /** The line that parts it from the lane before. */
  divider: Box | null
}

export interface Frame {
  /** The area that the axis spans. */
  plot: Box
  bands: Band[]
  isDown: boolean
}

/** In a box narrower than this, long names stand above their lanes. */
export const NARROW = 520
const DIM = 'var(--dim)'

/** A name is cut off rather than left out. */
function writeIn(writer: Writer, style: Style, box: Box, share: number): Written[] {
  const all = wordingsOf(style.text)
  const text = [...all, fitLine(all, box.width, writer.least, style.weight)]
  return writer.write({ ...style, text }, inside(box, share))
}

/** Writes the headings in rows: the first of a row at its start, the others at its end. Returns their height. */
export function writeHeadings(chart: TimeChart, box: Box, size: number, writer: Writer) {
  const rows: (Style & { swatch?: string; width: number; indent: number })[][] = []
  for (const [i, heading] of present(chart.headings).entries()) {
    const style = { ...heading, size: i === 0 ? size + 2 : size, weight: heading.swatch ? 400 : 700 }
    const indent = heading.swatch ? 22 : 0
    const width = Math.min(box.width, indent + widthOf(wordingsOf(heading.text)[0], style.size, style.weight) + 1)
    const row = rows.at(-1)
    // A narrow chart keeps the swatches together, in a row of their own.
    const isApart = box.width < NARROW && Boolean(heading.swatch) !== Boolean(row?.[0]?.swatch)
    if (row && !isApart && sum(row, (one) => one.width + 16) + width <= box.width) row.push({ ...style, width, indent })
    else rows.push([{ ...style, width, indent }])
  }
  const height = size * 1.25 + 6
  const headings = rows.flatMap((row, i) =>
    row.flatMap(({ width, indent, ...style }, j) => {
      const isLeft = j === 0 || row[0]?.swatch !== undefined
      const before = sum(row.slice(0, j), (one) => one.width + 16)
      const x = box.x + (isLeft ? before : box.width + 16 - sum(row.slice(j), (one) => one.width + 16))
      const place = { x: x + indent, y: box.y + i * height, width: width - indent, height }
      return writeIn(writer, style, place, 0).map((text) => ({ ...text, swatch: style.swatch }))
    }),
  )
  return { headings, height: rows.length * height + (rows.length > 0 ? 4 : 0) }
}

/** The four texts of a lane. */
function stylesOf({ name, note, color, result }: TimeLane, size: number) {
  return {
    name: { text: name, color, size, weight: 680 },
    note: { text: note, color: color ?? DIM, size: size - 3, weight: color ? 680 : 400 },
    result: { text: result?.text, size: size + 2, weight: 740 },
    outcome: { text: result?.note, color: result?.color ?? DIM, size: size - 3, weight: 600 },
  }
}

/** Keeps rounding errors from making a text touch its note, or the note of the lane above. */
const HAIRLINE = 0.05

/** A text with a note below it. Without room for both, the note is left out. */
function writePair(writer: Writer, [first, second]: [Style, Style], box: Box, share: number): Written[] {
  const has = ({ text }: Style) => wordingsOf(text).some(Boolean)
  if (!has(first)) return writeIn(writer, second, box, share)
  const height = Math.min(box.height / 2 - 2 * HAIRLINE, first.size * 1.25)
  if (!has(second) || height < writer.least * 1.2) return writeIn(writer, first, box, share)
  const y = box.y + box.height / 2
  return [
    ...writeIn(writer, first, { ...box, y: y - height - HAIRLINE, height }, share),
    ...writeIn(writer, second, { ...box, y, height }, share),
  ]
}

/** The widths of the columns before and after the tracks, and whether the names go above the tracks instead. */
function columnsOf(lanes: readonly TimeLane[], box: Box, room: number, size: number, least: number) {
  const isNarrow = box.width < NARROW
  const widest = (...keys: (keyof ReturnType<typeof stylesOf>)[]) =>
    max(
      lanes.flatMap((lane) => keys.map((key): Style => stylesOf(lane, size)[key])),
      (one) => widthOf(wordingsOf(one.text).at(isNarrow ? -1 : 0), Math.max(least, one.size), one.weight),
    ) ?? 0
  const names = widest('name', 'note')
  const results = widest('result', 'outcome')
  const isStacked = isNarrow && names + results > box.width * 0.28 && room >= size * (results > 0 ? 3.8 : 2.6)
  const hasFigures = lanes.some((lane) => lane.figure && !(isNarrow && lane.name))
  const figure = hasFigures ? Math.min(isNarrow ? 42 : 68, room * 0.74) : 0
  const padded = (width: number) => (width === 0 || isStacked ? 0 : Math.min(width + 14, box.width * 0.36))
  return { figure, indent: figure && figure * 1.2 + 8, names: padded(names), results: padded(results), isStacked }
}

/** Name and result in a row above the track. Their notes are below it, or beside the name if there is no result. */
function stack(writer: Writer, lane: TimeLane, box: Box, size: number) {
  const { name, note, result, outcome } = stylesOf(lane, size)
  const height = Math.min(size * 1.5, box.height / (lane.result ? 3.1 : 2.1))
  const above = { ...box, y: box.y + 1, height }
  const below = lane.result ? { ...above, y: box.y + box.height - height - 1 } : above
  const texts = [
    ...writeIn(writer, name, above, 0),
    ...writer.write(result, inside(above, 1)),
    ...writer.write(outcome, inside(below, 1)),
    ...writer.write(note, inside(below, lane.result ? 0 : 1)),
  ]
  return { texts, track: { ...box, y: box.y + height, height: box.height - height * (lane.result ? 2 : 1) } }
}

/** Lanes as rows. With arrows they move apart, so that the arrows get the room. */
export function rowFrame(chart: TimeChart, box: Box, size: number, writer: Writer): Frame {
  const lanes = present(chart.lanes)
  const headroom = size * 1.25 + 8
  const free = box.height - headroom * lanes.filter(({ heading }) => heading).length
  const room = Math.max(1, Math.min(free / Math.max(1, lanes.length), size * (chart.arrows ? 4.6 : 6.5)))
  const gap = chart.arrows ? clamp((free - room * lanes.length) / Math.max(1, lanes.length - 1), 0, 160) : 0
  const { figure, indent, names, results, isStacked } = columnsOf(lanes, box, room, size, writer.least)
  const x = box.x + indent + names
  const width = Math.max(1, box.width - indent - names - results)
  const top = box.y + Math.max(0, free - (room + gap) * lanes.length + gap) / 2
  let y = top - room - gap
  const bands = lanes.map((lane, i): Band => {
    y += room + gap + (lane.heading ? headroom : 0)
    const title = { ...box, y: y - headroom + 2, height: headroom - 2 }
    const heading = writeIn(writer, { text: lane.heading, size: size + 1, weight: 700 }, title, 0)
    const { name, note, result, outcome } = stylesOf(lane, size)
    const track = { x, y, width, height: room }
    const parts = isStacked
      ? stack(writer, lane, track, size)
      : {
          track,
          texts: [
            ...writePair(writer, [name, note], { ...track, x: box.x + indent, width: Math.max(0, names - 8) }, 0),
            ...writePair(writer, [result, outcome], { ...track, x: x + width, width: results }, 1),
          ],
        }
    return {
      lane,
      whole: { ...box, y, height: room },
      track: parts.track,
      texts: [...heading, ...parts.texts],
      figure: figure > 0 ? { x: box.x + figure * 0.6, y: y + room / 2 + figure * 0.07, size: figure } : null,
      divider: i === 0 || chart.arrows ? null : { ...box, y: lane.heading ? y - headroom : y, height: 0 },
    }
  })
  return { plot: { x, y: top, width, height: y + room - top }, bands, isDown: false }
}

/** Lanes as columns, with time running down and the axis at the left. */
export function columnFrame(chart: TimeChart, box: Box, size: number, writer: Writer): Frame {
  const lanes = present(chart.lanes)
  const axis = size * 3.4
  const room = size * 3.4
  const head = size * 4.4
  const plot = { x: box.x + axis, y: box.y + head, width: box.width - axis, height: box.height - head - size }
  const { across } = spreadLines(lanes.length, plot.x + room / 2, plot.x + plot.width - room / 2)
  const bands = lanes.map((lane, i): Band => {
    const track = { ...plot, x: across(i) - room / 2, width: room }
    const figure = lane.figure ? { x: track.x + room / 2, y: box.y + head / 2, size: room * 0.92 } : null
    const texts = figure ? [] : writeIn(writer, stylesOf(lane, size).name, { ...track, y: box.y, height: head }, 0.5)
    return { lane, whole: track, track, figure, texts, divider: null }
  })
  return { plot, bands, isDown: true }
}
