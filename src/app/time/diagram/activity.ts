import type { Micros } from '../../../base/units.ts'
import { spanOf } from '../../../ui/lanes/geometry/window.ts'
import type { PageState } from '../../state.ts'
import { useStore } from '../../store.ts'

/** The latest instant seen at which an event was due soon. */
let busyAt: Micros = 0

useStore.subscribe((state, before) => {
  if (state.generation !== before.generation) busyAt = 0
})

/** The instant after which nothing is known to happen. In many labs the clock runs on long after the story has ended. */
export function lastActivity({ frame, stories, speed, reached }: PageState = useStore.getState()): Micros {
  if (frame !== null && frame.until - frame.moment.at < spanOf(speed, 1) / 2) busyAt = Math.max(busyAt, frame.until)
  return Math.min(reached + spanOf(speed, 1) / 100, Math.max(busyAt, stories.at(-1)?.at ?? 0))
}
