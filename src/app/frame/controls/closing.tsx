import { type ComponentProps, type KeyboardEvent, useState } from 'react'
import { IconButton } from '../../../ui/controls/buttons.tsx'
import { actions } from '../../core/actions.ts'

/** The cross in a corner. By default it closes the page's dialog. */
export function CloseButton({ onClick = actions.closeDialog, ...props }: ComponentProps<'button'>) {
  return <IconButton icon="close" className="quiet" label="Close" title="Close (Esc)" onClick={onClick} {...props} />
}

/** Closes something on Escape, before the page's own shortcut sees that key. */
export function closeOnEscape(event: KeyboardEvent, close: () => void): void {
  if (event.key !== 'Escape') return
  event.preventDefault()
  close()
}

/** The behaviour of a button with a popover. Spread `button` on it. Closing returns the focus, unless told not to. */
export function usePopoverButton() {
  const [isOpen, setOpen] = useState(false)
  const [opener, ref] = useState<HTMLButtonElement | null>(null)
  const close = (returnsFocus = true) => {
    setOpen(false)
    if (returnsFocus) opener?.focus()
  }
  const onClick = () => setOpen(!isOpen)
  return { isOpen, close, button: { ref, 'aria-haspopup': 'dialog', 'aria-expanded': isOpen, onClick } as const }
}
