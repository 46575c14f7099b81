import { useMemo } from 'react'
import { actionHandles, type Handle } from '../../../features/move/handle.ts'
import { isFrozen } from '../../core/frozen.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { runOwner } from '../../core/worker/filters.ts'

/** A recording cannot be played differently. Lessons and exercises limit the moves, and so does an embed without all controls. */
export const offersHandles = (state: PageState): boolean =>
  ['free', 'experiment', 'story'].includes(state.mode.type) &&
  runOwner() === undefined &&
  !isFrozen(state) &&
  (document.documentElement.dataset['controls'] ?? 'all') === 'all'

/** The handles of the run's faults, repairs and requests. Null if this run has no handles at all. */
export function useActionHandles(): readonly Handle[] | null {
  const lab = useStore((s) => s.lab?.engine)
  const run = useStore((s) => (offersHandles(s) ? s.run : null))
  return useMemo(() => (lab === undefined || run === null ? null : actionHandles(lab, run)), [lab, run])
}
