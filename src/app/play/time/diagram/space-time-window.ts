import { type Interval, zoomed } from '../../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../../base/units.ts'
import type { Lanes } from '../../../../features/narration/lanes.ts'
import { follow } from '../../../../ui/lanes/geometry/window.ts'
import { lastActivity } from './activity.ts'
import { follow as followCursor, useDiagramView } from './diagram-view.ts'

interface Now {
  playing: boolean
  /** The playhead is being dragged. */
  held: boolean
  /** State at the previous frame. */
  before: { now: Micros; playing: boolean }
}

/** The window after a change of the cursor or the zoom. A panned window stays until the user seeks. */
export function nextWindow(window: Interval, length: Micros, now: Micros, { playing, held, before }: Now): Interval {
  const isPut = !playing && now !== before.now && !contains(window, now)
  if (useDiagramView.getState().pinned) {
    if (!isPut && (!playing || before.playing)) {
      const { from, to } = window
      return to - from === length ? window : zoomed(window, length, contains(window, now) ? now : (from + to) / 2)
    }
    followCursor()
  }
  // The window stays with the events when the clock runs on without any, and shows them all if they fit.
  const end = lastActivity()
  if (!held && end <= length && useDiagramView.getState().zoom === 1) return { from: 0, to: length }
  return follow(window, length, playing ? Math.min(now, end) : now, held ? 'held' : playing ? 'playing' : 'paused')
}

export const contains = ({ from, to }: Interval, at: Micros): boolean => from <= at && at <= to

/** Whether a window's details have loaded, allowing for some lag during playback. */
export function isKnown(lanes: Lanes | null, { from, to }: Interval, reached: Micros): boolean {
  const late = (to - from) / 3
  return lanes !== null && lanes.from <= Math.max(0, from) && lanes.to >= Math.min(to, reached) - late
}
