import { sum, ticks as roundTimes } from 'd3'
import { clipBar } from '../../../base/space-time/bars.ts'
import { scaleThrough, xOf } from '../../../base/space-time/time-scale.ts'
import { formatDuration, type Micros, SECOND } from '../../../base/units.ts'
import { type Box, clamp } from '../geometry.ts'
import { middleOf } from '../scene/layout.ts'
import type { Frame } from './frame.ts'
import { present, type TimeChart } from './time-chart.ts'
import { inside, widthOf, wordingsOf, type Writer } from './writer.ts'

const MINUTE = 60 * SECOND
/** The share of a broken axis that lies before its break. */
const BEFORE_BREAK = 0.58

/** The part of a box that lies between two times. Times beyond the axis are moved to its ends. */
export type Slice = (box: Box, from: Micros, to?: Micros) => Box

export function sliceOf({ domain: [first, last], breakAt }: TimeChart, { plot, isDown }: Frame): Slice {
  const [position, size] = isDown ? (['y', 'height'] as const) : (['x', 'width'] as const)
  const stop = (at: Micros, share: number) => ({ at, x: plot[position] + share * plot[size] })
  const bend = breakAt === undefined ? [] : [stop(breakAt, BEFORE_BREAK)]
  const scale = scaleThrough([stop(first, 0), ...bend, stop(Math.max(last, first + 1e-9), 1)])
  const placeOf = (at: Micros) => xOf(scale, clamp(at, scale.from, scale.to))
  return (box, from, to = from) => {
    const { x, width } = clipBar(placeOf(from), placeOf(to), 0)
    return { ...box, [position]: x, [size]: width }
  }
}

export const isShown = ({ domain: [first, last] }: TimeChart, from: Micros, to = from): boolean =>
  from === to ? first <= from && from <= last : from < last && to > first

/** Round times that all have one unit. */
function defaultsOf({ domain: [first, last], origin = 0 }: TimeChart, count: number) {
  const longest = last - origin
  const [unit, name] = longest >= 5 * MINUTE ? [MINUTE, 'min'] : longest >= SECOND ? [SECOND, 's'] : [1000, 'ms']
  return {
    ticks: roundTimes(Math.max(0, first - origin) / unit, longest / unit, count).map((time) => Math.round(time * unit)),
    format: (time: Micros) => (longest < 1000 ? formatDuration(time) : `${time / unit} ${name}`),
  }
}

/** The ticks, with a label each as far as there is room. */
export function writeAxis(chart: TimeChart, { plot, isDown }: Frame, slice: Slice, size: number, writer: Writer) {
  const usual = defaultsOf(chart, clamp(Math.floor(isDown ? plot.height / 80 : plot.width / 110), 3, 8))
  const { ticks = usual.ticks, format = usual.format, origin = 0 } = chart
  const { bounds } = writer
  const style = { size: size - 3, weight: 400, color: 'var(--dim)' }
  const row = { ...plot, y: plot.y + plot.height + 2, height: size * 1.25 }
  if (ticks === null) return { ticks: [], labels: [] }
  if (ticks.length === 0) return { ticks: [], labels: writer.write({ ...style, text: 'time →' }, inside(row, 1)) }
  const shown = ticks.filter((time) => isShown(chart, origin + time))
  const labels = shown.flatMap((time) => {
    const { x, y } = slice(plot, origin + time)
    return writer.write({ ...style, text: format(time) }, (width) =>
      isDown
        ? { x: bounds.x + width / 2, y }
        : { x: clamp(x, bounds.x + width / 2, bounds.x + bounds.width - width / 2), y: middleOf(row).y },
    )
  })
  return { ticks: shown.map((time) => origin + time), labels }
}

/** The moments' names share one row above the lanes. They push each other aside, and shorten together. */
export function writeMoments(chart: TimeChart, { plot, isDown }: Frame, slice: Slice, size: number, writer: Writer) {
  const { bounds, least } = writer
  const moments = present(chart.moments)
    .filter(({ at, to }) => isShown(chart, at, to))
    .toSorted((a, b) => a.at - b.at)
  const tries = [0, 1, 2].flatMap((level) =>
    [size, least].map((font) => {
      const texts = moments.map(({ text }) => wordingsOf(text)[level] ?? wordingsOf(text).at(-1) ?? '')
      return { font, texts, widths: texts.map((text) => (text === '' ? 0 : widthOf(text, font, 700) + 12)) }
    }),
  )
  const fit = tries.reduce((best, one) => (sum(best.widths) <= bounds.width ? best : one))
  let free = bounds.x
  return moments.map((moment, i) => {
    const [box, width = 0] = [slice(plot, moment.at, moment.to), fit.widths[i]]
    const middle = middleOf(box)
    const start = Math.min(bounds.x + bounds.width - sum(fit.widths.slice(i)), Math.max(free, middle.x - width / 2))
    if (width > 0) free = start + width
    const style = { text: fit.texts[i], color: moment.color, size: fit.font, weight: 700, isTag: isDown }
    const places = isDown
      ? [0.75, 0.25].map((share) => () => ({ x: plot.x + plot.width * share, y: middle.y }))
      : [() => ({ x: start + width / 2, y: plot.y - size * 0.65 - 5 })]
    return { moment, box, texts: writer.write(style, ...places) }
  })
}
