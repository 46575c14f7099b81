import { create } from 'zustand'
import type { Micros } from '../../../base/units.ts'
import type { CaptionWords } from '../../frame/caption/caption.ts'

/** The replay of a cure. It holds the caption until the user acts, which starts another `generation`. */
export interface Replay {
  generation: number
  until: Micros
  during: CaptionWords
  after: CaptionWords
  /** Returns to the run with the wrong answer. */
  back(): void
}

export const useReplay = create<{ replay: Replay | null }>()(() => ({ replay: null }))
