import { type Cue, cueIndexAt, endOf, type Outline } from '../../../contract/pace/outline.ts'
import type { PageState } from '../state.ts'
import { narratorOf } from './playback-now.ts'

type Known = Pick<PageState, 'scenario' | 'run' | 'frame' | 'outline' | 'cue'>

/** The outline that playback follows, once the engine has found it. */
export const outlineOf = (state: Known): Outline | undefined =>
  (narratorOf(state) === 'cues' && state.outline) || undefined

/** The index of the cue on screen, or -1. */
export function cueIndexOf(state: Known): number {
  const outline = outlineOf(state)
  return outline ? cueIndexAt(outline, state.frame?.moment.at ?? 0, state.cue) : -1
}

/** `about` stands in for a conclusion only at the stop. A run that goes on keeps its own words. */
export function cueOf(state: Known): Cue | undefined {
  const { outline, frame, scenario } = state
  const isPast = outline && scenario?.conclusion === undefined && (frame?.moment.at ?? 0) > endOf(outline)
  return isPast ? undefined : outline?.cues[cueIndexOf(state)]
}

export const isAtAnswer = (state: Known): boolean => cueIndexOf(state) + 1 === state.outline?.cues.length
