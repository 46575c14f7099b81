import { useMemo, useState } from 'react'
import { type Interval, linearScale, xOf, zoomed } from '../../../../base/space-time/time-scale.ts'
import { type Micros, MS, SECOND } from '../../../../base/units.ts'
import type { Bar } from './track.ts'

const SHORTEST = 2 * MS
const FIRST = SECOND / 2

/**
 * The visible time range. It starts wide enough for the last three calls, and follows the run as far as the last answer,
 * unless that is pointed at. Shows everything if `now` is null.
 */
export function useSpan(now: Micros | null, end: Micros, bars: readonly Bar[], pointed: readonly string[]) {
  const at = now === null ? null : (bars.at(-1)?.end ?? now)
  const isHeld = pointed.includes(bars.at(-1)?.id ?? '')
  const full = Math.max(end * 1.02, 10 * MS)
  const first = at === null ? full : Math.max(FIRST, (at - (bars.slice(-3)[0]?.call ?? 0)) * 1.3)
  const [length, setLength] = useState(first)
  const [from, setFrom] = useState(at === null ? 0 : Math.max(0, at - first * 0.8))
  const [followed, setFollowed] = useState(at)
  // Follow the current moment when it leaves the view. Set during render to avoid drawing a stale view.
  if (at !== followed) {
    setFollowed(at)
    if (at !== null && !isHeld && (at < from || at > from + length * 0.96)) setFrom(Math.max(0, at - length * 0.6))
  }
  const middle = at !== null && at >= from && at <= from + length ? at : from + length / 2
  // A stable identity avoids recomputation.
  const span = useMemo(() => ({ from, to: from + length }), [from, length])
  return {
    span,
    zoom(by: number) {
      const next = Math.min(Math.max(length * by, SHORTEST), Math.max(full, FIRST))
      setFrom(zoomed(span, next, middle).from)
      setLength(next)
    },
    shift(by: number) {
      setFrom(Math.min(Math.max(0, from + by * length), Math.max(0, full - length / 2)))
    },
    /** Brings a stretch into view. */
    show(begin: Micros, until: Micros) {
      if (begin < from || until > from + length) setFrom(Math.max(0, begin - length * 0.3))
    },
    /** Zooms to an interval. The view becomes `by` times as wide as the interval. */
    around(begin: Micros, until: Micros, by: number) {
      const next = Math.min(Math.max(by * (until - begin), SHORTEST), Math.max(full, FIRST))
      setLength(next)
      setFrom(Math.max(0, (begin + until - next) / 2))
    },
    whole() {
      setFrom(0)
      setLength(Math.max(full, SHORTEST))
    },
  }
}

/** An instant's position in the span, from 0 at the left end to 100. */
export const percent = (at: Micros, span: Interval): number => xOf(linearScale(span, 0, 100), at)
