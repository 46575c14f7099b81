import type { LabState } from './protocol.ts'

/** The part of `<netsplit-lab>` that a walk drives. */
export interface Walked {
  play(): Promise<unknown>
  rest(on: boolean): Promise<unknown>
  toStep(step: number): Promise<unknown>
}

type Progress = Pick<LabState, 'step' | 'steps' | 'arriving'>

/** A lab that is loading keeps this many clicks. Further ones move the deck, which must never be stuck. */
const MOST_EARLY = 3

const ignore = (): undefined => undefined

/**
 * The speaker's way through the steps of one lab. It counts for itself, because a click cannot wait for the lab's
 * answer, and because a step that the lab cannot reach must not hold the deck.
 */
export class Walk {
  readonly #lab: Walked
  readonly #first: () => number
  #told: Progress | null = null
  #step = 1
  #unanswered = 0
  #isResting = false
  #hasFailed = false
  /** The direction in which the speaker came, and the clicks since then that wait for the lab to load. */
  #entry: { by: 1 | -1; clicks: number } = { by: 1, clicks: 0 }

  constructor(lab: Walked, first: () => number) {
    this.#lab = lab
    this.#first = first
  }

  get isLoading(): boolean {
    return this.#told === null && !this.#hasFailed
  }

  /** The lab has loaded. */
  begin(state: Progress): void {
    this.#told = state
    this.#step = state.step
    const step = this.#stepAtEntry(state.steps)
    if (step !== state.step) this.#jump(step)
    // Beats start paused. Once asked to play, a lab shows the way from one to the next.
    this.#lab.play().catch(ignore)
  }

  /** The lab is gone: it loads again, or shows an error. */
  end({ hasFailed }: { hasFailed: boolean }): void {
    this.#told = null
    this.#hasFailed = hasFailed
  }

  /** Follows steps that were taken in the lab itself. */
  hear(state: Progress): void {
    if (this.#told === null) return
    if (this.#unanswered === 0 && state.step !== this.#told.step) this.#step = state.step
    this.#told = state
  }

  /** Shows the first step, or the last to a speaker who comes backwards. A free run stays as it was left. */
  enter(by: 1 | -1): void {
    this.#entry = { by, clicks: 0 }
    if (this.#told !== null && this.#told.steps > 1) this.#jump(this.#stepAtEntry(this.#told.steps))
  }

  rest(on: boolean): void {
    if (on !== this.#isResting) this.#lab.rest(on).catch(ignore)
    this.#isResting = on
  }

  /** Takes a click. Returns false if the lab has no step left in that direction. */
  click(by: 1 | -1): boolean {
    if (this.#told === null) return this.#keep(by)
    if (by === 1 && this.#step >= this.#told.steps) return this.#finish(this.#told)
    if (by === -1 && this.#step <= this.#first()) return false
    this.#go(this.#step + by)
    return true
  }

  /** Shows the outcome of a last step that is still playing, so that the deck does not leave without it. */
  #finish(told: Progress): boolean {
    if (told.arriving !== true || this.#unanswered > 0) return false
    this.#told = { ...told, arriving: false }
    this.#jump(this.#step)
    return true
  }

  #keep(by: 1 | -1): boolean {
    const clicks = this.#entry.clicks + by * this.#entry.by
    if (this.#hasFailed || clicks < 0 || clicks > MOST_EARLY) return false
    this.#entry.clicks = clicks
    return true
  }

  #stepAtEntry(steps: number): number {
    const { by, clicks } = this.#entry
    return Math.min(steps, by === 1 ? this.#first() + clicks : Math.max(this.#first(), steps - clicks))
  }

  /** A resting lab does not play the way to a step. */
  #jump(step: number): void {
    const wasResting = this.#isResting
    this.rest(true)
    this.#go(step)
    this.rest(wasResting)
  }

  #go(step: number): void {
    this.#step = step
    this.#unanswered++
    const answered = () => this.#unanswered--
    this.#lab.toStep(step).then(answered, answered)
  }
}
