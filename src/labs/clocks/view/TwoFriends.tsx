import { useLayoutEffect } from 'react'
import { type LabProps, usePicture } from '../../../ui/index.ts'
import type { ClocksConfig } from '../protocol/config.ts'
import type { ClocksView } from '../view-model/view-types.ts'
import { ConflictStage } from './conflict/ConflictStage.tsx'
import { PairStage } from './pair/PairStage.tsx'
import { useSelection } from './selection.ts'
import { showsConflicts } from '../scripting/topics.ts'

/** In the topic of conflicts, two friends are shown at home. A click on a plan shows all their steps. */
export function TwoFriends(props: LabProps<ClocksView>) {
  const picked = useSelection().events[0]
  const isChosen = usePicture() === 'conflicts'
  const isAtHome = (isChosen || showsConflicts(props.world.config as ClocksConfig)) && picked === undefined
  // The pressed plan is gone with its picture, so the focus moves to its step, once that is laid out.
  useLayoutEffect(() => {
    if (picked === undefined || document.activeElement !== document.body) return
    const frame = requestAnimationFrame(() => document.querySelector<SVGGElement>(`[data-event="${picked}"]`)?.focus())
    return () => cancelAnimationFrame(frame)
  }, [picked])
  return isAtHome ? <ConflictStage {...props} /> : <PairStage {...props} />
}
