import type { Micros } from '../../../base/units.ts'
import type { CaptionWords } from '../../frame/caption/caption.ts'

export type FilmWords = Pick<CaptionWords, 'text' | 'hint' | 'tone'>

/** What the studio films: the page's run, or two labs side by side. */
export interface FilmSet {
  root: HTMLElement
  seek(at: Micros): Promise<void>
  /** Waits until no frame is pending. */
  still(): Promise<unknown>
  /** The caption of the instant on screen, without hints on what to click. */
  words(): FilmWords | null
  /** Returns to the moment at which the set was made. */
  restore(): Promise<void>
}
