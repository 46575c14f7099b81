import { inSlices, type Work } from '../pace/work.ts'
import { validCondition } from '../../features/conditions/condition.ts'
import type { Script, Watch, Foreseen } from '../../features/script/script.ts'
import { recorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'

/** Plays on to the first of the results. Yields after each step, so that the caller can work in slices. */
export function* playToResult(timeline: Timeline, watch: Watch): Work<Foreseen | null> {
  const { results, afterParts, endPart = Infinity, until, isRetry = false } = watch
  const waiting = new Set(
    results.map(({ when, delay }, index) => {
      const condition = when === null ? null : validCondition(timeline.lab, when)
      return { index, delay, condition }
    }),
  )
  const begun = timeline.moment.at
  const leftOver = new Set([...waiting].filter(({ condition }) => isRetry && condition && timeline.holds(condition)))
  let first = { index: -1, at: until + 1 }
  do {
    if (timeline.fired.length > endPart) return null
    for (const one of timeline.fired.length < afterParts ? [] : waiting) {
      const holds = one.condition === null || timeline.holds(one.condition)
      if (!holds) leftOver.delete(one)
      if (!holds || leftOver.has(one)) continue
      waiting.delete(one)
      if (timeline.moment.at + one.delay < first.at) first = { index: one.index, at: timeline.moment.at + one.delay }
    }
    yield 1
  } while (timeline.stepForward(Math.min(first.at, until)))
  const [lasting] = leftOver
  // It explains the action better than a result without a condition, which catches all others.
  if (lasting !== undefined && !results[first.index]?.when)
    first = { index: lasting.index, at: first.index < 0 ? begun + lasting.delay : first.at }
  if (first.index < 0) return null
  timeline.seek(first.at)
  return { ...first, ...timeline.moment }
}

/** Finds the result on a copy of the run. Each call takes at most `steps` steps, and returns null until it is known. */
export function lookAhead(shown: Timeline, script: Script, watch: Watch) {
  const { lab, fired, moment } = shown
  const copy = new Timeline(lab, shown.run(), { script, fired, recorders, spacing: 0 })
  function* play(): Work<{ type: 'result'; found: Foreseen | null }> {
    while (copy.moment.steps < moment.steps && copy.stepForward()) yield 1
    return { type: 'result', found: yield* playToResult(copy, watch) }
  }
  return inSlices(play())
}
