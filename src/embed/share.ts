/** The gap between frames at 60 a second, and at the 30 of a browser that saves power, in milliseconds. */
const FULL_RATE_MS = 1000 / 60
const SAVING_POWER_MS = 1000 / 30
/** A gap is slow if it is this many times the browser's own, which means below 45 frames a second of 60. */
const SLOW = 1.33
const CALM = 1.08
/** A lab draws at least every third frame. */
const FEWEST = 3
const MOST_PATIENCE = 64

/** Chooses whether labs that play together draw every frame, or take turns at every second or third. */
export class Share {
  /** Draw every Nth frame. */
  every = 1
  /** The gap at which the browser offers frames, judged by the shortest one so far. */
  #offeredMs = SAVING_POWER_MS
  #calm = 0
  /** Calm measurements before the labs draw more often again. It doubles each time, so that the rate settles. */
  #patience = 4

  /** Records the recent median frame gap in milliseconds. */
  look(gapMs: number): number {
    this.#offeredMs = Math.max(FULL_RATE_MS, Math.min(this.#offeredMs, gapMs))
    this.#calm = gapMs < CALM * this.#offeredMs ? this.#calm + 1 : 0
    if (gapMs > SLOW * this.#offeredMs) this.every = Math.min(FEWEST, this.every + 1)
    else if (this.every > 1 && this.#calm >= this.#patience) this.#tryMore()
    return this.every
  }

  #tryMore(): void {
    this.every--
    this.#calm = 0
    this.#patience = Math.min(MOST_PATIENCE, this.#patience * 2)
  }
}
