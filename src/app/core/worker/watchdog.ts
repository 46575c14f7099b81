/** An engine that is silent for this long with a request pending is considered dead. */
export const SILENCE_MS = 10_000
const TICK_MS = 250

/**
 * Detects an unresponsive engine. Counts timer ticks instead of wall time, so that system sleep or a frozen page causes
 * no false alarm.
 */
export class Watchdog {
  readonly #onDeath: () => void
  #timer: ReturnType<typeof setInterval> | null = null

  constructor(onDeath: () => void) {
    this.#onDeath = onDeath
  }

  /** Starts the countdown, unless it is running. */
  expect(): void {
    if (this.#timer !== null) return
    let left = SILENCE_MS / TICK_MS
    this.#timer = setInterval(() => {
      if (--left > 0) return
      this.rest()
      this.#onDeath()
    }, TICK_MS)
  }

  /** Stops the countdown, because the engine replied or nothing is pending. */
  rest(): void {
    if (this.#timer !== null) clearInterval(this.#timer)
    this.#timer = null
  }
}
