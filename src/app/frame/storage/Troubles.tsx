import { create } from 'zustand'
import { listOf } from '../../../kit/text.ts'
import { letVersionsGiveWay } from '../../../storage/make-room.ts'
import { useTrouble } from '../../../storage/trouble.ts'
import type { Tone } from '../../core/state.ts'
import { saveBackup } from './save-backup.ts'
import { Button, IconButton } from '../../../ui/controls/buttons.tsx'
import './troubles.css'

/** The names of the unsaved data whose notice the user has closed. */
const useClosed = create<{ closed: readonly string[] }>()(() => ({ closed: [] }))

// A page that has kept nothing but runs loads this file when the storage first refuses one.
letVersionsGiveWay()

addEventListener('beforeunload', (event) => {
  if (useTrouble.getState().unsaved.some(({ isWork }) => isWork)) event.preventDefault()
})

export function Troubles({ isInAlert }: { isInAlert: boolean }) {
  const { unsaved, unreadable, conflicts, hasDroppedVersions, wasCleared, hasOpenedBackup } = useTrouble()
  const { closed } = useClosed()
  const names = [...new Set(unsaved.map(({ name }) => name))]
  return (
    <div className="storage-troubles" role={isInAlert ? undefined : 'alert'}>
      {hasOpenedBackup && (
        <Trouble tone="plain" onClose={() => useTrouble.setState({ hasOpenedBackup: false })}>
          The backup is open. Its work is added to yours.
        </Trouble>
      )}
      {names.some((name) => !closed.includes(name)) && (
        <Trouble onSave={saveBackup} onClose={() => useClosed.setState({ closed: names })}>
          {`This browser cannot keep ${listOf(names)}: its storage is full or blocked. Save a backup before you leave. Later, drop that file on this page to get your work back.`}
        </Trouble>
      )}
      {unreadable !== null && (
        <Trouble onSave={saveBackup} onClose={() => useTrouble.setState({ unreadable: null })}>
          {`This version of Netsplit cannot read what the browser has kept of ${unreadable}. That data stays untouched, and new work is kept beside it.`}
        </Trouble>
      )}
      {conflicts.length > 0 && (
        <Trouble onClose={() => useTrouble.setState({ conflicts: [] })}>
          {`Another tab or a backup had a different version of ${listOf(conflicts)}. The version that you do not see is under “Earlier versions”.`}
        </Trouble>
      )}
      {hasDroppedVersions && (
        <Trouble onSave={saveBackup} onClose={() => useTrouble.setState({ hasDroppedVersions: false })}>
          This browser’s storage is full, so some earlier versions were deleted to keep your present work.
        </Trouble>
      )}
      {wasCleared && (
        <Trouble onSave={saveBackup} onClose={() => useTrouble.setState({ wasCleared: false })}>
          This site’s storage was cleared from outside this tab. The tab still has the work that it had loaded. To get
          back any other work, drop your last backup on this page.
        </Trouble>
      )}
    </div>
  )
}

interface TroubleProps {
  children: string
  tone?: Tone
  onSave?: () => void
  onClose(): void
}

function Trouble({ children, tone = 'bad', onSave, onClose }: TroubleProps) {
  return (
    <p className="notice" data-tone={tone}>
      <span>{children}</span>
      {onSave !== undefined && (
        <Button className="small" onClick={onSave}>
          Save a backup
        </Button>
      )}
      <IconButton icon="close" className="quiet" label="Close this notice" onClick={onClose} />
    </p>
  )
}
