import type { Micros } from '../../../base/units.ts'
import { markBeside } from '../../../ui/lanes/geometry/mark-beside.ts'

export interface Walk {
  now: Micros
  reached: Micros
  /** The visible duration. */
  span: Micros
  stories: readonly { at: Micros }[]
  marks: readonly { at: Micros }[]
}

/** A hundredth of the window, or a tenth with Shift. */
const STEP = 0.01

/**
 * The instant that a key seeks to. Left and Right move a little, Up and Down by mark, PageUp and PageDown by story,
 * Home and End to the ends. Undefined for other keys.
 */
export function keyTarget(key: string, shift: boolean, walk: Walk): Micros | undefined {
  const { now, reached, span, stories, marks } = walk
  const step = Math.round(span * STEP * (shift ? 10 : 1))
  return {
    ArrowRight: now + step,
    ArrowLeft: Math.max(0, now - step),
    ArrowUp: markBeside(marks, now, 1)?.at ?? markBeside(stories, now, 1)?.at,
    ArrowDown: markBeside(marks, now, -1)?.at ?? markBeside(stories, now, -1)?.at,
    PageUp: markBeside(stories, now, 1)?.at,
    PageDown: markBeside(stories, now, -1)?.at,
    Home: 0,
    End: reached,
  }[key]
}

export const isWalkKey = (key: string): boolean => /^(Arrow(Left|Right|Up|Down)|PageUp|PageDown|Home|End)$/.test(key)

/** A key's effect on the window: zoom by a factor, pan by a fraction, show the whole run, or follow the cursor. */
export type WindowKey = { zoom: number } | { pan: number } | 'whole' | 'follow'

export function windowKey(key: string, shift: boolean): WindowKey | undefined {
  if (key === 'PageUp' && shift) return { pan: 0.5 }
  if (key === 'PageDown' && shift) return { pan: -0.5 }
  return WINDOW_KEYS[key]
}

const WINDOW_KEYS: Readonly<Record<string, WindowKey>> = {
  '+': { zoom: 0.5 },
  '=': { zoom: 0.5 },
  '-': { zoom: 2 },
  _: { zoom: 2 },
  '0': 'whole',
  f: 'follow',
  F: 'follow',
}
