import type { Micros } from '../../base/units.ts'
import type { Timeline } from '../timeline/timeline.ts'

/** A long computation. It yields the work done, in steps. */
export type Work<T> = Generator<number, T>

const SLICE = 1_000

/** Each call of the result does about `steps` steps of the work, and returns null until it is done. */
export const inSlices =
  <T>(work: Work<T>) =>
  (steps: number): T | null => {
    for (let done = 0; done < steps;) {
      const step = work.next()
      if (step.done === true) return step.value
      done += step.value
    }
    return null
  }

export function* seek(timeline: Timeline, at: Micros): Work<void> {
  while (!timeline.seek(at, SLICE)) yield SLICE
}
