import { useId } from 'react'
import { StageControls, useIsOnStage } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'

/** The ids of the settings that the stage draws. */
export const settingsOf = ({ versions }: RaftView): string[] => [
  'servers',
  'loss',
  'delay',
  versions.length > 0 ? 'format' : 'reads',
]

/** Folds away the settings that have no room. They open over the dock, so that the picture stays in view. */
export function Options({ ids }: { ids: readonly string[] }) {
  const id = useId()
  return (
    useIsOnStage(ids) && (
      <>
        <button type="button" className="button raft-fold" popoverTarget={id}>
          Options
        </button>
        <div id={id} className="raft-options card" popover="auto">
          <StageControls ids={ids} />
        </div>
      </>
    )
  )
}
