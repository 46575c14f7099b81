import type { ReactNode } from 'react'
import { BeforeChoice, Menu } from '../../../ui/controls/Menu.tsx'
import { useMenuButton } from '../../../ui/controls/MenuButton.tsx'

/** A button of the dock that shows its current choice and opens a menu of `MenuItem`s. */
export function MenuTool({ label, text, children }: { label: string; text: string; children: ReactNode }) {
  const { open, close, button } = useMenuButton()
  return (
    <div className="menu-button tx-menu" data-side="above">
      <button type="button" className="button" aria-label={text === label ? label : `${label}: ${text}`} {...button}>
        {text}
      </button>
      {open && (
        <Menu label={label} onClose={close}>
          <BeforeChoice value={() => close('chosen')}>{children}</BeforeChoice>
        </Menu>
      )}
    </div>
  )
}
