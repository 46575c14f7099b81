import { groups, max, min, quantile, range, scaleLinear } from 'd3'
import type { Point } from '../../../../ui/stage/geometry.ts'
import { rankOf } from '../../../../features/survey/summary.ts'
import type { Dot } from '../../../../features/survey/survey.ts'
import type { Size } from '../../../../ui/use-size.ts'

export interface Spot extends Point {
  dot: Dot
}

/** The places of all dots. Every row has a plot of the same size. */
export interface Layout {
  rows: readonly (readonly Spot[])[]
  /** The distance between the centres of two dots. */
  pitch: number
  height: number
  axis?: Axis
}

export interface Axis {
  /** A value beyond the axis, or none, is placed behind the break. */
  x(value: number | null): number
  ticks: readonly number[]
  breakAt: number | null
  /** The middle and the width of the pile that a value belongs to. */
  pileOf(value: number | null): { middle: number; width: number }
}

type Rows = readonly (readonly Dot[])[]

const PITCHES = [...range(26, 8, -1), ...range(8, 0.4, -0.25)]
const PAD = 12
const PILE_WIDTH = 20
/** A few far values would squeeze all others, so the axis may end after this share of each row. */
const BULK = 0.94
/** In units of the axis, on each side of a lone value. */
const ROOM_AROUND = 4

/** About `count` piles. The first begins at the least value, and one at the mark, so that no dot stands on its wrong side. */
function binsOf(least: number, top: number, count: number, mark = least): { low: number; step: number } {
  const step = (top - least || 1) / count
  const below = Math.round((mark - least) / step)
  if (below > 0) return { low: least, step: (mark - least) / below }
  return { low: mark > least ? mark - step : least, step }
}

function axisOf(rows: Rows, width: number, marks: readonly number[], scale: number): Axis {
  const known = rows.map((dots) => dots.flatMap(({ value }) => value ?? []))
  const values = [...known.flat(), ...marks]
  const [lowest = 0, most = 1] = [min(values), max(values)]
  const bulk = max([...known.map((row) => quantile(row, BULK) ?? 0), ...marks]) ?? most
  // Equal values stand in one narrow pile. Spread over the whole axis, they would look like a distribution.
  const room = lowest === most ? ROOM_AROUND : 0
  const least = lowest - Math.min(room, Math.abs(lowest))
  const top = (most > 1.25 * bulk && bulk > lowest ? bulk : most) + room
  const isCounted = values.every(Number.isInteger) && top - least <= 30
  const { low, step } = isCounted
    ? { low: least - 0.5, step: 1 }
    : binsOf(least, top, Math.max(14, width / (PILE_WIDTH * scale)), marks.at(-1))
  const binOf = (value: number) => Math.max(0, Math.floor((value - low) / step))
  const high = low + (binOf(top) + 1) * step
  const isBeyond = (value: number | null) => value === null || binOf(value) > binOf(top)
  const beyond = max(rows, (dots) => dots.filter(({ value }) => isBeyond(value)).length / dots.length) ?? 0
  const tail = beyond === 0 ? 0 : Math.max(64 * scale, beyond > 0.2 ? width * 0.15 : 0)
  const along = scaleLinear([low, high], [PAD, width - tail - PAD])
  const pile = { middle: width - tail / 2, width: tail - PAD }
  return {
    x: (value) => (isBeyond(value) ? pile.middle : along(value ?? 0)),
    ticks: along
      .ticks((width - tail) / ((isCounted ? 44 : 90) * scale))
      .filter((tick) => tick < high && (!isCounted || Number.isInteger(tick))),
    breakAt: tail === 0 ? null : width - tail,
    pileOf: (value) =>
      isBeyond(value)
        ? pile
        : {
            middle: along(low + (binOf(value ?? 0) + 0.5) * step),
            width: (along(step) - along(0)) * (isCounted ? 0.9 : 1),
          },
  }
}

/** Piles dots up along one axis, as large as the fullest pile allows once each row has `runs`. `marks` must fit on the axis. */
export function piledLayout(
  rows: Rows,
  { width, height }: Size,
  runs: number,
  marks: readonly number[],
  scale = 1,
): Layout {
  const axis = axisOf(rows, width, marks, scale)
  const piles = rows.map((all) =>
    groups(all, ({ value }) => axis.pileOf(value).middle).map(([, dots]) => ({
      ...axis.pileOf(dots[0]?.value ?? null),
      dots,
      expected: (dots.length * runs) / all.length,
    })),
  )
  const fits = (size: number) =>
    piles.flat().every((pile) => Math.ceil(pile.expected / Math.floor(pile.width / size)) * size <= height - 4)
  const pitch = PITCHES.find(fits) ?? 0.5
  const spotsOf = ({ middle, width: room, dots }: (typeof piles)[number][number]) => {
    const columns = Math.max(1, Math.floor(room / pitch))
    const used = Math.min(columns, dots.length)
    // Each layer fills from its middle outwards.
    const offsets = range(used)
      .map((column) => column - (used - 1) / 2)
      .toSorted((a, b) => Math.abs(a) - Math.abs(b))
    const ranked = dots.toSorted((a, b) => rankOf(a) - rankOf(b))
    return range(dots.length)
      .map((i) => ({
        x: middle + ((offsets[i % used] ?? 0) * room) / columns,
        y: height - 1 - (Math.floor(i / used) + 0.5) * pitch,
      }))
      .toSorted((a, b) => a.x - b.x)
      .map((place, i) => ({ ...place, dot: ranked[i] as Dot }))
  }
  return { rows: piles.map((row) => row.flatMap(spotsOf)), pitch, height, axis }
}

/** For a question of yes or no: a band of all runs, with the yeses first and then those without an answer. */
export function bandLayout(rows: Rows, { width, height }: Size, runs: number): Layout {
  const pitchOf = (lines: number) => Math.min(32, width / (runs / lines), (height * 0.55) / lines)
  const [lines = 1] = range(1, 21)
    .filter((count) => runs % count === 0)
    .toSorted((a, b) => pitchOf(b) - pitchOf(a))
  const pitch = pitchOf(lines)
  const spotsOf = (dots: readonly Dot[]) =>
    dots
      .toSorted((a, b) => (b.value ?? 0.5) - (a.value ?? 0.5))
      .map((dot, i) => ({
        dot,
        x: (Math.floor(i / lines) + 0.5) * pitch,
        y: height / 2 + ((i % lines) - (lines - 1) / 2) * pitch,
      }))
  return { rows: rows.map(spotsOf), pitch, height }
}
