import { create } from 'zustand'
import type { Interval } from '../../base/space-time/time-scale.ts'
import { SECOND, type Micros } from '../../base/units.ts'
import type { ComparedSide } from '../../engine/messages.ts'
import type { Comparison, Pair, Stride } from '../../files/comparison/comparison.ts'
import type { LaneCounts, Lanes } from '../../features/narration/lanes.ts'
import type { Luck } from '../../features/what-if/luck.ts'
import type { TwinVerdict } from '../../features/what-if/verdict.ts'
import { isMarked } from '../core/time/scale.ts'
import type { ScrubberMark } from '../frame/dock/ScrubberView.tsx'
import type { StagedRun } from '../frame/stage/ReadOnlyStage.tsx'
import type { Arrival } from './arrival.ts'

/** The indices of the two runs. */
export const SIDES = [0, 1] as const

/** The pair with one side changed. */
export const changed = <T>([a, b]: Pair<T>, index: 0 | 1, news: Partial<T>): Pair<T> =>
  index === 0 ? [{ ...a, ...news }, b] : [a, { ...b, ...news }]

/** One of the two compared runs. */
export interface CompareSide extends ComparedSide, StagedRun {
  /** The branch id; null for the page's own run or one created for the comparison. */
  branch: number | null
  /** The furthest instant reached. */
  reached: Micros
  lanes: Lanes | null
  /** Aggregated message counts; null when messages are drawn individually. */
  counts: LaneCounts | null
}

/** The state of the two-run view. The page's own run is paused meanwhile. */
export interface CompareState {
  /** Null while the view is closed. */
  sides: Pair<CompareSide> | null
  until: Micros
  verdict: TwinVerdict | null
  luck: Luck | null
  /** The verdict or the other seeds are still being played. */
  isJudging: boolean
  /** In a presentation, the twin is hidden until the next click. */
  isCovered: boolean
  /** On a slide, the first step covers the twin in the same way. */
  isAsking: boolean
  hasTimeline: boolean
  /** The comparison event by event. It is made when Timeline opens. */
  comparison: Comparison | null
  playing: boolean
  window: Interval
  /** The result of the last step; null if the cursor is not at an event. */
  stride: Stride | null
  /** In which direction there is no further event. */
  end: 1 | -1 | null
  /** Whether a shared comparison reached the shared moment. Null if it was not shared, or if that is not yet known. */
  arrival: Arrival | null
  /** The error that stopped one of the runs. */
  problem: string | null
}

export const NOTHING_COMPARED: CompareState = {
  sides: null,
  until: 0,
  comparison: null,
  verdict: null,
  luck: null,
  isJudging: false,
  isCovered: true,
  isAsking: false,
  hasTimeline: false,
  playing: false,
  window: { from: 0, to: SECOND },
  stride: null,
  end: null,
  arrival: null,
  problem: null,
}

/** The actions and main events of both runs, and the instant of their difference. */
export const marksOf = (
  stories: readonly (StagedRun['stories'] | undefined)[],
  verdict: TwinVerdict | null,
): ScrubberMark[] =>
  [
    ...(verdict ? [{ at: verdict.at, tone: 'plain', text: 'The difference' } as const] : []),
    ...stories.flatMap((one) => one?.filter(isMarked) ?? []),
  ]
    .toSorted((a, b) => a.at - b.at)
    .filter(({ at }, i, all) => at !== all[i - 1]?.at)

export const useCompare = create<CompareState>()(() => NOTHING_COMPARED)
