import { max, median, pairs } from 'd3'
import { between, type Box, boxAround, clamp, overlaps } from '../geometry.ts'
import { inset, middleOf } from '../scene/layout.ts'
import { isShown, type Slice, sliceOf, writeAxis, writeMoments } from './axis.ts'
import { type Band, columnFrame, type Frame, NARROW, rowFrame, writeHeadings } from './frame.ts'
import { present, type TimeArrow, type TimeChart, type TimeSpan } from './time-chart.ts'
import { around, inside, wordingsOf, Writer, type Written } from './writer.ts'

interface Context extends Frame {
  chart: TimeChart
  slice: Slice
  size: number
  writer: Writer
}

export type TimeLayout = ReturnType<typeof layOutTime>
export type LaidLane = TimeLayout['lanes'][number]

/** Places all of a chart in a box. No text is smaller than `least`, touches another or leaves the box. */
export function layOutTime(chart: TimeChart, box: Box, least: number) {
  const writer = new Writer(box, least)
  const roomy = Math.min(box.width / 52, box.height / (present(chart.lanes).length * 2.2 + 3))
  const size = Math.round(clamp(roomy, box.width < NARROW && box.height > 200 ? least + 1 : least, Math.max(least, 20)))
  const { headings, height: head } = writeHeadings(chart, box, size, writer)
  const isDown = chart.mayTurn === true && box.height > box.width * 0.9
  const top = head + (!isDown && present(chart.moments).some(({ text }) => text) ? size * 1.3 + 5 : 0)
  const foot = isDown || chart.ticks === null ? 0 : size * 1.25 + 2
  const body = { ...box, y: box.y + top, height: Math.max(1, box.height - top - foot) }
  const frame = (isDown ? columnFrame : rowFrame)(chart, body, size, writer)
  const slice = sliceOf(chart, frame)
  const context = { ...frame, chart, slice, size, writer }
  const axis = writeAxis(chart, frame, slice, size, writer)
  const moments = writeMoments(chart, frame, slice, size, writer)
  const shaped = frame.bands.map((band) => ({ ...band, spans: barsOf(band, context), marks: marksOf(band, context) }))
  const lanes = shaped.map((band) => ({
    ...band,
    spans: band.spans.map((bar) => ({ ...bar, texts: writeSpan(bar, band, context) })),
    marks: band.marks.map((one) => {
      // The text of a mark on a bar stands clear of the bar.
      const { y, height } = band.spans.find((bar) => !isDown && overlaps(bar.box, one.box))?.box ?? one.box
      const clear = height > one.box.height ? { ...one.box, y, height } : one.box
      const { above, below, after, before } = around(clear, areaOf(band, context))
      const sides = band === shaped[0] ? [above, below] : [below, above]
      const { text, color } = one.mark
      return { ...one, texts: writer.write({ text, color, size: size - 1 }, ...sides, after, before) }
    }),
  }))
  const arrows = present(chart.arrows).flatMap((arrow) => arrowOf(arrow, context))
  return { ...frame, slice, headings, axis, moments, lanes, arrows, written: writer.written }
}

/** The room for the texts beside a lane's shapes. Between lanes with arrows, there is more than the track. */
const areaOf = ({ track }: Band, { chart, plot, isDown, size }: Context): Box =>
  isDown ? plot : chart.arrows ? inset(track, 0, -size * 1.6) : track

function barsOf({ lane, track }: Band, { chart, slice, size, isDown, writer }: Context) {
  const spans = present(lane.spans).filter(({ from, to }) => isShown(chart, from, to))
  const rows = 1 + (max(spans, ({ row }) => row) ?? 0)
  const room = isDown ? track.width : track.height
  const pitch = Math.min(size * (chart.arrows ? 1.9 : 2.9), (room - Math.min(8, room / 6)) / rows)
  const thick = isDown
    ? 10
    : Math.max(1, Math.min(pitch - 2, Math.max(size * 1.5, room * (spans.some(({ note }) => note) ? 0.4 : 0.66))))
  return spans.map((span) => {
    const { x, y } = middleOf(track)
    const offset = ((span.row ?? 0) - (rows - 1) / 2) * pitch
    const strip = isDown
      ? { ...track, x: x + offset - thick / 2, width: thick }
      : span.climbs
        ? inset(track, 0, room * 0.08)
        : span.look === 'bracket'
          ? { ...track, y: y + Math.min(5, room / 5), height: Math.min(6, room / 4) }
          : { ...track, y: y + offset - thick / 2, height: thick }
    const exact = slice(strip, span.from, span.to)
    const width = Math.max(2, exact.width)
    const box = { ...exact, width, x: Math.min(exact.x, track.x + track.width - width) }
    writer.shapes.push(box)
    return { span, box }
  })
}

function writeSpan({ span, box }: { span: TimeSpan; box: Box }, band: Band, context: Context) {
  const { size, writer, isDown } = context
  const { text, color, look = 'solid' } = span
  const { after, above, below, before } = around(box, areaOf(band, context))
  const beside = isDown ? [after, before] : context.chart.arrows ? [above, after, below] : [after, above, below, before]
  if (look === 'bracket') return writer.write({ text, size: size - 1 }, around(box, { ...box, height: size * 2 }).below)
  const ink = look === 'solid' ? 'var(--on-strong)' : undefined
  const style = { size: size - 1, color }
  let texts: Written[] = []
  for (const wording of wordingsOf(text)) {
    texts = writer.write({ ...style, text: wording, color: ink }, inside(inset(box, 2, 0)))
    if (texts.length === 0 && span.spills) texts = writer.write({ ...style, text: wording }, ...beside)
    if (texts.length > 0) break
  }
  return [...texts, ...writer.write({ ...style, text: span.note }, ...beside)]
}

/** Marks shrink where they are dense. */
function marksOf({ lane, track }: Band, { chart, slice, size, isDown, writer }: Context) {
  const marks = present(lane.marks).filter(({ at }) => isShown(chart, at))
  const places = marks.map(({ at }) => middleOf(slice(track, at)))
  const gap = median(pairs(places, (a, b) => Math.hypot(b.x - a.x, b.y - a.y))) ?? Infinity
  const room = isDown ? track.width : track.height
  const side = Math.min(clamp(gap * 0.9, 10, size * (chart.arrows ? 1.4 : 1.9)), room * 0.8)
  return marks.map((mark, i) => {
    const half = (mark.shape ?? 'dot') === 'dot' ? Math.min(6, side / 2) : side / 2
    const [across, tall] = mark.shape === 'tick' ? [2, Math.min(room / 2 - 1, size * 1.4)] : [half, half]
    const box = boxAround(places[i] ?? track, across, tall)
    writer.shapes.push(box)
    return { mark, box }
  })
}

/** A lost message ends at this share of its way. */
const LOST_AT = 0.6

function arrowOf(arrow: TimeArrow, { chart, bands, slice, size, writer }: Context) {
  const { sentAt, arrivesAt, text, color } = arrow
  const [source, target] = [arrow.from, arrow.to].map((id) => bands.find(({ lane }) => lane.id === id)?.track)
  if (source === undefined || target === undefined || !isShown(chart, sentAt)) return []
  const now = Math.min(chart.cursor ?? Infinity, chart.domain[1])
  const flown = arrivesAt <= now ? 1 : (now - sentAt) / (arrivesAt - sentAt)
  const share = Math.min(flown, arrow.fate ? LOST_AT : 1)
  if (!(share > 0.1)) return []
  const time = sentAt + (arrivesAt - sentAt) * share
  const from = middleOf(slice(source, sentAt))
  const to = between(middleOf(slice(source, time)), middleOf(slice(target, time)), share)
  const places = [0.42, 0.58, 0.28, 0.72, 0.2, 0.8].map((at) => (width: number) => {
    const { x, y } = between(from, to, at)
    return { x: Math.min(x, writer.bounds.x + writer.bounds.width - width / 2), y }
  })
  const texts = share < 0.55 ? [] : writer.write({ text, color, size: size - 2, isTag: true }, ...places)
  const isLost = arrow.fate === 'lost' && flown >= LOST_AT
  return [{ color, from, to, texts, isLost, isUnderWay: !isLost && share < 1 }]
}
