import type { Micros } from '../../../base/units.ts'
import type { Cursor } from '../../../ui/lab-view.ts'
import { Stillness } from './stillness.ts'

/** Caps the real time per frame, so that playback does not jump after the page was suspended. */
const MAX_FRAME_MS = 100
/** On a still page, a timer moves the cursor this often. An animation frame would cost even if nothing is drawn. */
const STILL_TICK_MS = 50

/** What playing means for the runs on screen. */
interface Playback {
  isPlaying(): boolean
  /** Moves on by this much real time. */
  advance(elapsedMs: number): void
  /** Called after every painted frame, and with false when playback has ended. */
  painted?(goesOn: boolean): void
}

/** The page's player, and those of comparisons once they have loaded. */
export const players = new Set<{ readonly waiting: boolean; readonly isPlaying: boolean }>()

/** The cursor and the paint loop of the runs on screen: the page's one, or the two of a comparison. */
export class Player<Engine extends { readonly waiting: boolean }> {
  engines: readonly Engine[] = []
  /** Whether the run plays, but only its clock changes. */
  isStill = false
  readonly #stillness = new Stillness()
  readonly #playback: Playback
  readonly #listeners = new Set<(at: Micros) => void>()
  #now: Micros = 0
  #lastPaint = 0
  #isLooping = false
  #share = { every: 1, turn: 0 }
  #frames = 0

  constructor(playback: Playback) {
    this.#playback = playback
    players.add(this)
  }

  get isPlaying(): boolean {
    return this.#playback.isPlaying()
  }

  /** The displayed instant. */
  get now(): Micros {
    return this.#now
  }

  readonly cursor: Cursor = {
    now: () => this.#now,
    subscribe: (listener) => {
      this.#listeners.add(listener)
      listener(this.#now)
      return () => this.#listeners.delete(listener)
    },
  }

  readonly moveCursor = (at: Micros): void => {
    this.#now = at
    for (const listener of this.#listeners) listener(at)
  }

  /** Whether an engine still owes a frame. */
  get waiting(): boolean {
    return this.engines.some(({ waiting }) => waiting)
  }

  /** Resolves when every engine shows what it was asked for. */
  async settled(): Promise<void> {
    while (this.waiting) await new Promise((resolve) => requestAnimationFrame(resolve))
  }

  /** Draws only frame `turn` of each `every` frames, so that several labs on a page can take turns. */
  drawEach(every: number, turn: number): void {
    this.#share = { every, turn }
    this.#frames = 0
  }

  get takesTurns(): boolean {
    return this.#share.every > 1
  }

  /** Starts the loop, which runs until `isPlaying` is false. */
  start(): void {
    if (this.#isLooping) return
    this.#isLooping = true
    this.#stillness.reset()
    this.#lastPaint = performance.now()
    requestAnimationFrame(this.#paint)
  }

  readonly #paint = (time: number): void => {
    this.#isLooping = this.#playback.isPlaying()
    this.isStill = this.#isLooping && this.#stillness.check()
    const { every, turn } = this.#share
    // A hidden tab gets no animation frames, so its run waits.
    if (this.isStill && !document.hidden) setTimeout(() => this.#paint(performance.now()), STILL_TICK_MS)
    else if (this.#isLooping) requestAnimationFrame(this.#paint)
    if (this.#isLooping && this.#frames++ % every === turn % every) {
      const elapsedMs = Math.min(MAX_FRAME_MS * every, Math.max(0, time - this.#lastPaint))
      this.#lastPaint = time
      this.#playback.advance(elapsedMs)
    }
    if (!this.#isLooping) this.#stop()
    this.#playback.painted?.(this.#isLooping)
  }

  #stop(): void {
    this.#stillness.reset()
    // The clock skips frames during playback.
    this.moveCursor(this.#now)
  }
}
