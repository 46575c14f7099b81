import { useLayoutEffect } from 'react'
import { type Micros, SECOND } from '../../../base/units.ts'
import { useStoryScale } from '../../frame/dock/scale.ts'
import { useStore } from '../../core/store.ts'
import { storyScale } from './story-scale.ts'

/** The real time in which the scrubber's head covers half of the way to a stop that is still ahead. */
const HALFWAY = 1.2 * SECOND

/** Puts a story's `count` beats on the scrubber. `times` are the instants of those that are known. */
export function useStops(
  times: readonly Micros[],
  count: number,
  reached: number,
  toStop: (index: number) => void,
): void {
  const halfway = HALFWAY * useStore((s) => Math.min(s.speed, 1000))
  useLayoutEffect(() => {
    if (count < 2) return
    useStoryScale.setState({ ...storyScale(times, count, reached, halfway), toStop }, true)
    return () => useStoryScale.setState(null, true)
  }, [times, count, reached, halfway, toStop])
}
