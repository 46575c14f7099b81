import { useRef } from 'react'
import { Icon } from '../../../ui/icons.tsx'
import { onDemand } from '../../../ui/later.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { QuietButton } from '../../../ui/controls/buttons.tsx'

const JumpPanel = onDemand(async () => (await import('./JumpPanel.tsx')).JumpPanel)

/** Opens the list of what one can jump to. */
export function JumpButton() {
  const open = useStore((s) => s.dialog === 'jump')
  const opener = useRef<HTMLButtonElement>(null)
  const ready = useStore((s) => s.frame !== null)
  return (
    <span className="jump-place">
      <QuietButton
        ref={opener}
        aria-haspopup="dialog"
        aria-expanded={open}
        aria-disabled={!ready || undefined}
        aria-description={ready ? undefined : 'the lab is loading'}
        title="To the next or last election, fault, violation … (J)"
        onClick={() => actions.openDialog(ready && !open ? 'jump' : null)}
      >
        <Icon name="jump" />
        <span className="timeline-word">Jump</span>
      </QuietButton>
      {open && (
        <JumpPanel
          onClose={(back) => {
            if (useStore.getState().dialog === 'jump') actions.openDialog(null)
            if (back) opener.current?.focus()
          }}
        />
      )}
    </span>
  )
}
