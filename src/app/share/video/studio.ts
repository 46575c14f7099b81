import type { Micros } from '../../../base/units.ts'
import { captionProblem } from '../../../features/run/clip.ts'
import { fontLoaded } from '../../../ui/stage/text/measure.ts'
import { READ_MS } from '../../frame/caption/caption.ts'
import { filmCaption } from '../../frame/caption/film-caption.tsx'
import { BUSY_TABLE, finished } from '../image-export/finished.ts'
import { addStamp, damageOnPage } from '../image-export/stamp.ts'
import { painted } from '../../core/worker/wait-for-frame.ts'
import type { FilmWords } from './film-set.ts'
import { filmSet } from './page-set.ts'
import { SETTLE_MS, TransitionClock } from './transition-clock.ts'
import { panels } from '../../core/panels.ts'
import { useStore } from '../../core/store.ts'
import { isAtStills } from '../../core/time/cues.ts'
import './studio.css'

/** The page's stage at 1280 × 720 with a caption, whatever the window. */
export interface Studio {
  root: HTMLElement
  /** Shows an instant, `ms` of video after the frame before. A `title` replaces the caption at once, and its second line the hint. */
  show(at: Micros, ms: number, title?: string): Promise<void>
  /** Ends all transitions, and shows the newest caption. */
  settle(): Promise<void>
}

let isInUse = false

/**
 * Lends the stage to `work`, and then puts the page back as it was. `own` replaces the run's captions. If it is empty,
 * the stage takes their room.
 */
export async function inStudio<T>(own: string | undefined, work: (studio: Studio) => Promise<T>): Promise<T> {
  const problem = captionProblem(own)
  if (problem !== null) throw new Error(problem)
  const set = await filmSet()
  if (set === null) throw new Error('The stage is still loading.')
  if (isInUse) throw new Error('Another picture or video is being made.')
  isInUse = true
  const { root } = set
  const caption = new FilmCaption(root, own === undefined ? set.words : () => ({ text: own, hint: '', tone: 'plain' }))
  const clock = new TransitionClock(root)
  root.dataset['filmed'] = own?.trim() === '' ? 'bare' : ''
  const giveBack = panels.borrow({ size: 'projector', selected: null, details: false, welcome: false })
  const stamp = addStamp(root)
  const restamp = async (): Promise<void> => {
    const text = damageOnPage()
    if (text === stamp.textContent) return
    stamp.textContent = text
    root.toggleAttribute('data-stamped', text !== '')
    await painted()
  }
  try {
    await fontLoaded()
    await restamp()
    await painted()
    return await work({
      root,
      async show(at, ms, title) {
        await set.seek(at)
        // A change of settings starts the table's runs again, and an answer has runs of its own.
        if (root.querySelector(BUSY_TABLE) || isAtStills(useStore.getState())) await finished(() => root)
        await restamp()
        await clock.advance(ms)
        caption.retitle(title)
        caption.advance(ms)
        fitTable(root)
      },
      async settle() {
        await finished(
          () => root,
          () => set.still(),
        )
        await clock.settle()
        caption.advance(SETTLE_MS)
        fitTable(root)
      },
    })
  } finally {
    clock.release()
    caption.remove()
    stamp.remove()
    delete root.dataset['stamped']
    delete root.dataset['filmed']
    giveBack()
    await set.restore()
    isInUse = false
  }
}

/** A picture cannot scroll, so the sites' table shrinks to its room. */
function fitTable(root: HTMLElement): void {
  const body = root.querySelector<HTMLElement>('.outages-body')
  if (body === null) return
  const needed = [...body.children].reduce((sum, { clientHeight }) => sum + clientHeight, 8)
  body.scrollTop = 0
  body.style.setProperty('--fit', String(Math.min(1, body.clientHeight / needed)))
}

/** The caption on the video's clock. As on the page, a sentence stays long enough to read. */
class FilmCaption {
  readonly #view: ReturnType<typeof filmCaption>
  readonly #words: () => FilmWords | null
  #shown: FilmWords | null = null
  #title: string | undefined
  #age = 0

  constructor(root: HTMLElement, words: () => FilmWords | null) {
    this.#view = filmCaption(root)
    this.#words = words
  }

  retitle(title: string | undefined): void {
    if (title !== this.#title) this.#shown = null
    this.#title = title
  }

  advance(ms: number): void {
    const words = this.#words()
    if (words === null) return
    const [text = words.text, ...lines] = this.#title?.split('\n') ?? []
    const told = { ...words, text, hint: lines.length > 0 ? lines.join(' ') : words.hint }
    const shown = this.#shown
    this.#age += ms
    if (shown !== null && told.text !== shown.text) {
      const isLoss = told.tone === 'bad' && shown.tone !== 'bad'
      if (!isLoss && this.#age < READ_MS[shown.tone]) return
      this.#age = 0
    }
    this.#shown = told
    this.#view.show(told)
  }

  remove(): void {
    this.#view.remove()
  }
}
