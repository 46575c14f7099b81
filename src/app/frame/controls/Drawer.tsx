import { type ReactNode, useEffect, useId, useRef } from 'react'
import { flushSync } from 'react-dom'
import { Icon } from '../../../ui/icons.tsx'
import { useMark } from '../../../ui/use-mark.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { type CaptionPlace, useAtCaption } from './use-at-caption.ts'
import './drawer.css'

const LEAST_WIDTH_BESIDE = 1000

const closeDialog = () => actions.openDialog(null)

interface DrawerProps {
  title: string
  /** In a small window it lies over the stage, which keeps its size and its controls. */
  mayFloat?: boolean
  /** Makes it a card at the caption. */
  atCaption?: CaptionPlace | undefined
  /** Defaults to closing the page's dialog. */
  onClose?: (() => void) | undefined
  children: ReactNode
}

/**
 * A non-modal dialog beside the stage, or below it on a phone, so that the run stays visible and usable. Escape closes
 * it and restores focus.
 */
export function Drawer({ title, mayFloat = false, atCaption, onClose = closeDialog, children }: DrawerProps) {
  const dialog = useRef<HTMLDialogElement>(null)
  const before = useRef<Element | null>(null)
  const heading = useId()
  const isFloating = useStore((s) => mayFloat && !atCaption && (s.embedded || innerWidth < LEAST_WIDTH_BESIDE))
  // Remember the focused element, to restore it on close.
  useEffect(() => {
    before.current ??= document.activeElement
    dialog.current?.show()
  }, [])
  useMark(dialog, 'data-drawer', !isFloating && !atCaption)
  useAtCaption(dialog, atCaption)
  const close = () => {
    const hadFocus = dialog.current?.contains(document.activeElement) ?? false
    // Inspect is hidden behind the drawer, and cannot take the focus until it shows again.
    flushSync(onClose)
    if (hadFocus && before.current instanceof HTMLElement) before.current.focus()
  }
  return (
    <dialog
      ref={dialog}
      className="drawer"
      data-floating={isFloating ? '' : undefined}
      data-at-caption={atCaption}
      aria-labelledby={heading}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return
        event.preventDefault()
        close()
      }}
    >
      <section>
        <header>
          <h2 id={heading} className={atCaption && 'visually-hidden'}>
            {title}
          </h2>
          <button type="button" className="icon-button" aria-label="Close" title="Close (Esc)" onClick={close}>
            <Icon name="close" />
          </button>
        </header>
        {children}
      </section>
    </dialog>
  )
}
