import type { Strip, StripStretch } from '../../../features/move/strip.ts'
import type { Track } from './track.ts'

/** A stretch with its place along the track. Stretches with the same words have the same `kind`. */
export interface Band {
  stretch: StripStretch
  from: number
  to: number
  kind: number
}

export interface BandLabel {
  band: Band
  text: string
  left: number
  width: number
}

/** Even a window of a few microseconds can be seen. */
const LEAST_BAND = 5
export const GAP = 14

/** Two neighbours meet halfway between the positions at which they were played. */
export function bandsOf({ stretches }: Strip, track: Track): Band[] {
  const ends = stretches.map(({ positions }) => [positions[0] ?? 0, positions.at(-1) ?? 0].map((at) => track.along(at)))
  const kinds = [...new Set(stretches.map(({ words }) => words))]
  let edge = ends[0]?.[0] ?? 0
  return stretches.map((stretch, i) => {
    const last = ends[i]?.[1] ?? 0
    const from = edge
    edge = Math.max(from + LEAST_BAND, (last + (ends[i + 1]?.[0] ?? last)) / 2)
    return { stretch, from, to: edge, kind: kinds.indexOf(stretch.words) }
  })
}

/** A verdict has a sign, so that colour is not its only cue. */
const SIGNS: Record<StripStretch['tone'], string> = { plain: '', fine: '✓ ', allowed: '⚠ ', broken: '✕ ' }

export const labelText = ({ words, tone }: StripStretch): string => SIGNS[tone] + words

/** The widest band of each kind, in the order of time. */
export const widestOf = (bands: readonly Band[]): Band[] =>
  bands.filter(
    (band) =>
      band === bands.filter(({ kind }) => kind === band.kind).toSorted((a, b) => b.to - b.from - (a.to - a.from))[0],
  )

/**
 * Puts the words of each kind above its widest band, and those of its other bands where they fit. Labels give way to each
 * other sideways. Null if one row between `start` and `end` cannot hold them.
 */
export function labelsOf(
  bands: readonly Band[],
  [start, end]: readonly [number, number],
  measure: (text: string) => number,
): BandLabel[] | null {
  const widest = widestOf(bands)
  const labels = bands
    .map((band) => {
      const text = labelText(band.stretch)
      const width = measure(text)
      return { band, text, width, left: (band.from + band.to - width) / 2 }
    })
    .filter(({ band, width }) => widest.includes(band) || width + GAP < band.to - band.from)
  let free = start
  for (const label of labels) {
    label.left = Math.max(label.left, free)
    free = label.left + label.width + GAP
  }
  free = end
  for (const label of labels.toReversed()) {
    label.left = Math.min(label.left, free - label.width)
    free = label.left - GAP
  }
  return free + GAP < start ? null : labels
}
