import { useRef, useState } from 'react'
import { PopoverDialog, StageControls, useIsOnStage } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'

/** The ids of the settings that the stage draws. */
export const settingsOf = ({ versions }: RaftView): string[] => [
  'servers',
  'loss',
  'delay',
  versions.length > 0 ? 'format' : 'reads',
]

/** Folds away the settings that have no room. Folded, they stay mounted, or else the frame would draw them. */
export function Options({ ids }: { ids: readonly string[] }) {
  const [isOpen, setOpen] = useState(false)
  const opener = useRef<HTMLButtonElement>(null)
  const close = (back: boolean) => {
    setOpen(false)
    if (back) opener.current?.focus()
  }
  if (!useIsOnStage(ids)) return null
  return (
    <div className="raft-tools raft-fold">
      <button ref={opener} type="button" className="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        Options
      </button>
      {isOpen ? (
        <PopoverDialog label="Options" className="raft-options" onClose={close}>
          <StageControls ids={ids} />
        </PopoverDialog>
      ) : (
        <StageControls ids={ids} style={{ display: 'none' }} />
      )}
    </div>
  )
}
