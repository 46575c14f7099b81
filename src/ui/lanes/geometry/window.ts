import type { Interval } from '../../../base/space-time/time-scale.ts'
import { SECOND, type Micros } from '../../../base/units.ts'
import { clamp } from '../../stage/geometry.ts'

/** The visible duration at the default speed. Higher speeds show up to 200 times as much. */
const BASE_SPAN = 1.4 * SECOND
const BASE_SPEED = 0.05
const MOST = 200

/** The cursor's position in a window that follows it, as a share from the left. */
const AHEAD = 0.85
/** The cursor's position after it leaves the window to the left. */
const BEHIND = 0.15

/** The shortest stretch: at 1,000 pixels, five of them for a microsecond. */
export const LEAST_SPAN: Micros = 200

export const spanOf = (speed: number, zoom: number): Micros =>
  Math.round(BASE_SPAN * clamp(speed / BASE_SPEED, 1, MOST) * zoom)

/** Shrinks a window in steps until the events up to `end` fill most of it. */
export function fitted(span: Micros, end: Micros): Micros {
  const steps = Math.floor(Math.log((AHEAD * span) / Math.max(LEAST_FITTED, end)) / Math.log(FIT_STEP))
  return Math.round(span / FIT_STEP ** Math.max(0, steps))
}
const FIT_STEP = 1.4
const LEAST_FITTED: Micros = SECOND / 20

/** The window of this length in which the cursor keeps its place. */
function resized({ from, to }: Interval, span: Micros, now: Micros): Interval {
  if (to - from === span) return { from, to }
  return startingAt(now - clamp((now - from) / (to - from), 0, AHEAD) * span, span)
}

/**
 * The window after the cursor moved. During playback it follows once the cursor reaches 85 %. While paused it moves
 * only if the cursor leaves it. During a drag it stays.
 */
export function follow(window: Interval, span: Micros, now: Micros, state: 'playing' | 'paused' | 'held'): Interval {
  const known = resized(window, span, now)
  if (state === 'held') return known
  if (now < known.from) return startingAt(now - BEHIND * span, span)
  const edge = state === 'playing' ? known.from + AHEAD * span : known.to
  return now > edge ? startingAt(now - AHEAD * span, span) : known
}

const startingAt = (from: number, span: Micros): Interval => ({ from: Math.max(0, from), to: Math.max(0, from) + span })

/** The window moved by so much, but never so far that nothing of the run is left in it. */
export function panned({ from, to }: Interval, by: Micros, reached: Micros): Interval {
  const span = to - from
  return startingAt(Math.round(clamp(from + by, 0, Math.max(from, reached - KEPT * span))), span)
}
/** At least this share of a window is of the run. */
const KEPT = 0.1

/** The interval drawn around a window, so that the window can move a while without a redraw. */
export const around = ({ from, to }: Interval): Interval => ({
  from: Math.max(0, Math.floor(from - (to - from) / 4)),
  to: Math.ceil(to + (to - from) / 2),
})

export const covers = (outer: Interval, { from, to }: Interval): boolean => outer.from <= from && to <= outer.to

/** The duration of the widest window. It grows in steps, so that redraws are rare. */
export function overviewSpan(reached: Micros): Micros {
  const step = Math.ceil(Math.log(Math.max(1, (reached * 1.02) / (2 * SECOND))) / Math.log(1.2))
  return 2 * SECOND * 1.2 ** step
}
