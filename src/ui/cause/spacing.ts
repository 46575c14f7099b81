import { sum } from 'd3'
import { type Micros, MS } from '../../base/units.ts'

/** The least distance between two columns. */
export interface Need {
  from: number
  to: number
  length: number
}

/** The lengths of the gaps between a diagram's columns. The first and the last gap are its margins. */
export interface Spacing {
  sizes: readonly number[]
  /** Pixels for a microsecond. All stretches have the same scale. */
  k: number
  /** The gaps that are not to scale. Each joins two stretches, and gets a sign. */
  breaks: readonly number[]
}

export interface Wishes {
  length: number
  needs: readonly Need[]
  /** The columns at which each message is sent and ends. */
  flights: readonly { from: number; to: number }[]
  /** How hard a break is avoided, where 1 is usual. */
  breakCost: number
  /** Time runs down, so more length costs only scrolling. */
  mayGrow: boolean
}

/** Keeps any two steps apart, so that their order can be seen. */
const LEAST_GAP = 7
/** A gap may be this much longer than its time, so that two numbered marks at almost the same time do not touch. */
export const TOLERANCE = 34
/** A break is as long as the longest gap that is to scale, within these limits. */
const BREAK = { least: 44, most: 110 }
/** A shorter message has little room for its label. */
const GOOD_FLIGHT = 64
/** A diagram that does not fit its room grows by this much more, so that it has some room to show time. */
const SLACK = 1.08
/** Shorter times are no waits, and may be drawn a little out of proportion. */
const LEAST_WAIT = 50 * MS

/**
 * Spaces columns in proportion to the `times` between them. It tries breaking the longest gap, then the two longest, and
 * so on, and takes the spacing that reads best. It meets all needs, and so may take more than the wished length.
 */
export function spacingOf(times: readonly Micros[], wishes: Wishes): Spacing {
  const needs = wishes.needs.toSorted((a, b) => a.to - a.from - (b.to - b.from))
  const length = Math.max(wishes.length, SLACK * sum(sizesAt(times, needs, Infinity, 0)))
  const tried = (wishes.mayGrow ? [1, 1.2] : [1]).flatMap((growth) =>
    [...new Set(times)].map((longest) => {
      const spacing = filled(times, needs, longest, growth * length)
      const overflow = Math.max(0, sum(spacing.sizes) / length - 1)
      return { spacing, cost: costOf(times, spacing, wishes) + (wishes.mayGrow ? 12 : 25) * overflow }
    }),
  )
  return tried.reduce((best, one) => (one.cost < best.cost ? one : best)).spacing
}

/** The largest scale that fits the length, if all gaps of more than `longest` are broken. */
function filled(times: readonly Micros[], needs: readonly Need[], longest: Micros, length: number): Spacing {
  const shown = sum(times.filter((time) => time <= longest))
  let k = 0
  const most = shown > 0 ? length / shown : 0
  for (let step = most / 2; step > most / 2000; step /= 2)
    if (sum(sizesAt(times, needs, longest, k + step)) <= length) k += step
  const sizes = sizesAt(times, [...needs, { from: 0, to: times.length, length }], longest, k)
  const isBreak = (time: Micros, gap: number) =>
    time > longest || (time > 0 && (sizes[gap] ?? 0) > k * time + TOLERANCE)
  return { sizes, k, breaks: times.flatMap((time, gap) => (isBreak(time, gap) ? gap : [])) }
}

/** The gaps at one scale, widened until all needs are met. Margins and breaks give way first, since they have no scale. */
function sizesAt(times: readonly Micros[], needs: readonly Need[], longest: Micros, k: number): number[] {
  const broken = Math.min(BREAK.most, Math.max(BREAK.least, k * longest))
  const sizes = times.map((time) => (time > longest ? broken : Math.max(LEAST_GAP, k * time)))
  const free = times.map((time, gap) => Number(time > longest || gap === 0 || gap === times.length - 1))
  const even = times.map(() => 1)
  for (const { from, to, length } of needs) {
    const lack = length - total(sizes, from, to)
    const weights = lack > 0 && [free, times, even].find((list) => total(list, from, to) > 0)
    if (!weights) continue
    const whole = total(weights, from, to)
    for (let i = from; i < to; i++) sizes[i] = (sizes[i] ?? 0) + (lack * (weights[i] ?? 0)) / whole
  }
  return sizes
}

function total(list: readonly number[], from: number, to: number): number {
  let all = 0
  for (let i = from; i < to; i++) all += list[i] ?? 0
  return all
}

/** Counted in breaks. Short arrows, long empty gaps and gaps that are longer than their time count too. */
function costOf(times: readonly Micros[], spacing: Spacing, { flights, breakCost, mayGrow }: Wishes): number {
  const { sizes, k, breaks } = spacing
  const excessOf = (gap: number) => (times[gap] ? (sizes[gap] ?? 0) - k * times[gap] : 0)
  const isFlown = (gap: number) => flights.some(({ from, to }) => from <= gap && gap < to)
  const goodFlight = mayGrow ? GOOD_FLIGHT / 2 : GOOD_FLIGHT
  // A reader takes a break for a long wait, so one in a brief gap or in a message's flight is worse.
  const odd = breaks.filter((gap) => excessOf(gap) > 0 || isFlown(gap))
  const whole = sum(sizes)
  return sum([
    breakCost * breaks.length + odd.length,
    sum(times, (_, gap) => (k > 0 ? Math.max(0, excessOf(gap)) / 60 : 0)),
    sum(flights, ({ from, to }) => 0.7 * Math.max(0, 1 - total(sizes, from, to) / goodFlight)),
    sum(sizes, (size, gap) => (isFlown(gap) ? 0 : 6 * (size / whole) ** 2)),
    misleads(times, spacing) ? 100 : 0,
  ])
}

/** Whether a wait without a break is drawn shorter than one that lasts a quarter as long. */
function misleads(times: readonly Micros[], { sizes, breaks }: Spacing): boolean {
  const waits: { time: Micros; size: number }[] = []
  for (let from = 1; from < times.length - 1; from++)
    for (let to = from + 1; to < times.length && !breaks.includes(to - 1); to++)
      waits.push({ time: total(times, from, to), size: total(sizes, from, to) })
  const long = waits.filter(({ time }) => time >= LEAST_WAIT)
  return long.some((a) => long.some((b) => a.time >= 4 * b.time && a.size < b.size))
}
