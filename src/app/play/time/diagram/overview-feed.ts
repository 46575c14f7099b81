import { create } from 'zustand'
import type { Interval } from '../../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../../base/units.ts'
import type { Overview } from '../../../../features/narration/lanes.ts'
import { inIdleFrame } from '../../../core/worker/idle-frames.ts'
import { client } from '../../../core/time/playback.ts'
import { useStore } from '../../../core/store.ts'

/** Minimum interval between updates during playback. */
const PERIOD_MS = 250
/** Minimum column width, in pixels. */
const COLUMN = 2

export const useOverview = create<Overview | null>()(() => null)

/** Fetches the binned overview around the diagram's window at any zoom, one request at a time. */
class OverviewFeed {
  /** The last request's interval, and how far the run had got then. */
  #asked: (Interval & { reached: Micros; generation: number }) | null = null
  #asking = false
  #askedAt = 0
  /** Cancels the scheduled request. */
  #due: (() => void) | null = null
  #wanted: Interval & { width: number } = { from: 0, to: 0, width: 0 }

  /** Subscribes to the current run. Returns an unsubscribe function. */
  start(): () => void {
    const stop = useStore.subscribe(({ frame, generation }, before) => {
      if (frame === null && before.frame !== null) this.#show(null)
      if (generation !== before.generation) this.#look()
    })
    return () => {
      stop()
      this.#due?.()
      this.#due = null
    }
  }

  /** The window moved, or more has happened. */
  want(window: Interval, width: number): void {
    this.#wanted = { from: window.from, to: window.to, width }
    this.#look()
  }

  /** `now` bypasses the throttle. */
  #look(now = false): void {
    const { frame, playing, reached, generation } = useStore.getState()
    if (this.#asking || frame === null || this.#wanted.width <= 0) return
    const need = needOf(this.#asked, this.#wanted, reached, generation)
    if (need === 'nothing') return
    if (need === 'other' || !playing || now) void this.#ask(reached, generation)
    else
      this.#due ??= inIdleFrame(Math.max(0, this.#askedAt + PERIOD_MS - performance.now()), () => {
        this.#due = null
        this.#look(true)
      })
  }

  async #ask(reached: Micros, generation: number): Promise<void> {
    const { from, to, width } = this.#wanted
    const length = to - from
    const asked = { from: Math.max(0, Math.floor(from - length)), to: Math.ceil(to + length), reached, generation }
    this.#asking = true
    this.#askedAt = performance.now()
    const columns = Math.max(1, Math.round((((asked.to - asked.from) / length) * width) / COLUMN))
    const answer = await client.ask({ type: 'overview', from: asked.from, to: asked.to, columns })
    this.#asking = false
    this.#asked = asked
    if (answer.type === 'overview' && generation === useStore.getState().generation) this.#show(answer.overview)
    this.#look()
  }

  #show(overview: Overview | null): void {
    if (overview === null) this.#asked = null
    useOverview.setState(overview, true)
  }
}

/** `news` means that the run has advanced within the visible window. */
function needOf(
  asked: (Interval & { reached: Micros; generation: number }) | null,
  { from, to }: Interval,
  reached: Micros,
  generation: number,
): 'nothing' | 'news' | 'other' {
  if (asked === null || asked.generation !== generation) return 'other'
  const isInside = from >= asked.from && to <= asked.to
  if (!isInside || asked.to - asked.from > 8 * (to - from)) return 'other'
  return reached !== asked.reached && Math.min(reached, asked.reached) < asked.to ? 'news' : 'nothing'
}

export const overviewFeed = new OverviewFeed()
