import { onDemand, WhenMissing } from '../../ui/later.ts'
import { actions } from '../core/actions.ts'
import { useStore } from '../core/store.ts'
import { Part } from '../frame/controls/Part.tsx'
import { ServerMenu } from '../frame/stage/ServerMenu.tsx'
import { closeAsk, useAsk } from '../core/pages/open-ask.ts'

const AskDialog = onDemand(async () => (await import('../learn/ask/AskDialog.tsx')).AskDialog)
const OpenDialog = onDemand(async () => (await import('./OpenDialog.tsx')).OpenDialog)

/** The page's overlays: a server's menu or the open dialog. */
export function Dialogs() {
  const dialog = useStore((s) => s.dialog !== null)
  const menu = useStore((s) => s.menu !== null)
  return (
    <WhenMissing value={actions.closeDialog}>
      {menu && (
        <Part name="This menu" onClose={actions.closeMenu}>
          <ServerMenu />
        </Part>
      )}
      {dialog && <OpenDialog />}
    </WhenMissing>
  )
}

/** It opens above any other dialog. */
export function Ask() {
  const opened = useAsk((s) => s.opened)
  if (opened === null) return null
  return (
    <WhenMissing value={closeAsk}>
      <Part name="This dialog" onClose={closeAsk}>
        <AskDialog {...opened} />
      </Part>
    </WhenMissing>
  )
}
