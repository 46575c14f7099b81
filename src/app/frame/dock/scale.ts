import { create } from 'zustand'
import type { Micros } from '../../../base/units.ts'

/** Where instants lie on the scrubber. A share runs from 0 at its left end to 1 at its right end. */
export interface Scale {
  shareOf(at: Micros): number
  instantOf(share: number): Micros
}

/** The scale of a story. Its stops take the place of the marks; one that is still ahead has no instant yet. */
export interface StoryScale extends Scale {
  stops: readonly { share: number; at: Micros | undefined }[]
  /** How many of the stops are reached. */
  reached: number
  /** Opens a stop that has no instant in the run on screen. */
  toStop?: (index: number) => void
}

/** Set while a story leads through its stops. */
export const useStoryScale = create<StoryScale | null>()(() => null)

export const linearScale = (end: Micros): Scale => ({
  shareOf: (at) => Math.min(1, at / end),
  instantOf: (share) => share * end,
})

/** `middle` lies in the middle and later time is ever denser, so that nothing shifts as the run grows. */
export const endlessScale = (middle: Micros): Scale => ({
  shareOf: (at) => at / (at + middle),
  instantOf: (share) => (middle * share) / Math.max(0.1, 1 - share),
})
