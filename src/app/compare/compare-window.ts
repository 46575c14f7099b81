import { type Interval, zoomed } from '../../base/space-time/time-scale.ts'
import { MS, SECOND, type Micros } from '../../base/units.ts'

/** The initial window: around an instant, or at the start. */
const SPAN: Micros = 1.6 * SECOND
const NARROWEST: Micros = 20 * MS
/** The instant's position within its window. */
const BEFORE = 0.3

/** A stretch of the run around an instant; null for its beginning. */
export function windowAround(at: Micros | null, until: Micros): Interval {
  const length = Math.min(SPAN, until)
  return within((at ?? 0) - BEFORE * length, length, until)
}

/** The next window when the cursor leaves this one. */
export function pageAfter({ from, to }: Interval, at: Micros, until: Micros): Interval {
  const length = to - from
  return within(at - (at < from ? 0.85 : 0.15) * length, length, until)
}

/** Twice as much time, or half of it, around an instant that keeps its place. */
export function zoomedBy(window: Interval, by: 0.5 | 2, at: Micros, until: Micros): Interval {
  const length = Math.min(until, Math.max(NARROWEST, (window.to - window.from) * by))
  return within(zoomed(window, length, at).from, length, until)
}

function within(from: number, length: Micros, until: Micros): Interval {
  const start = Math.round(Math.min(Math.max(0, from), Math.max(0, until - length)))
  return { from: start, to: start + Math.round(length) }
}
