import { SECOND } from '../base/units.ts'
import type { OnProgress } from '../engine/script/run-scenario.ts'
import { currentIo } from './io.ts'
import { lineText } from './print.ts'

const CLEAR_LINE = '\r\u001B[2K'

/** A status on standard error. A terminal shows it in one changing line; a log gets a line every ten seconds. */
export class StatusLine {
  readonly #io = currentIo()
  #shownAt = this.#io.isTerminal ? -Infinity : performance.now()

  show(text: string): void {
    const now = performance.now()
    if (now - this.#shownAt < (this.#io.isTerminal ? 200 : 10_000)) return
    this.#shownAt = now
    // A line that wraps could not be cleared.
    this.#io.err(this.#io.isTerminal ? `${CLEAR_LINE}${lineText(text).slice(0, 79)}` : `${lineText(text)}\n`)
  }

  clear(): void {
    if (this.#io.isTerminal) this.#io.err(CLEAR_LINE)
  }
}

/** Shows how many seeds are done, how fast, and how long the rest will take. */
export class Progress {
  readonly #line = new StatusLine()
  readonly #total: number
  readonly #before: number
  readonly #limitMs: number
  readonly #begun = performance.now()

  /** `before` seeds were done by an earlier command, and do not count for the rate. */
  constructor(total: number, before: number, limitMs = Infinity) {
    this.#total = total
    this.#before = before
    this.#limitMs = limitMs
  }

  get isTimeUp(): boolean {
    return performance.now() - this.#begun >= this.#limitMs
  }

  tell(done: number, found: number): void {
    const elapsed = Math.max(1, performance.now() - this.#begun)
    const rate = ((done - this.#before) * 1000) / elapsed
    const seconds = Math.min((this.#total - done) / rate, Math.max(0, this.#limitMs - elapsed) / 1000)
    const count = this.#limitMs === Infinity ? `${done} of ${this.#total}` : done
    const left = rate > 0 ? `, about ${timeText(seconds)} left` : ''
    const hits = found === 0 ? 'nothing found' : `${found} broke something`
    this.#line.show(`${count} seeds, ${rate.toFixed(rate < 10 ? 1 : 0)} a second${left}; ${hits}`)
  }

  end(): void {
    this.#line.clear()
  }
}

export const timeText = (seconds: number): string =>
  seconds < 90
    ? `${Math.ceil(seconds)} s`
    : seconds < 5_400
      ? `${Math.ceil(seconds / 60)} min`
      : `${(seconds / 3600).toFixed(1)} h`

/** Plays runs, and shows how far each has come and how long its rest will take. The first second is silent. */
export async function withRunProgress<T>(play: (onProgress: OnProgress) => Promise<T>): Promise<T> {
  const line = new StatusLine()
  let begun = performance.now()
  let reached = 0
  try {
    return await play((at, until) => {
      if (at < reached) begun = performance.now()
      reached = at
      const seconds = (performance.now() - begun) / 1000
      if (seconds < 1) return
      const left = at > 0 ? `, about ${timeText((seconds * (until - at)) / at)} left` : ''
      line.show(`${timeText(at / SECOND)} of ${timeText(until / SECOND)} simulated${left}`)
    })
  } finally {
    line.clear()
  }
}
