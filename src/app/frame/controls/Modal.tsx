import { type MouseEvent, type ReactNode, useId, useRef } from 'react'
import { actions } from '../../core/actions.ts'
import { useModal } from './use-modal.ts'
import { CloseButton } from './closing.tsx'
import './modal.css'

interface Props {
  title: string
  className?: string
  /** By default it closes the page's dialog. */
  onClose?: () => void
  children: ReactNode
}

/** A native modal dialog, open while rendered. Traps focus and restores it on close. */
export function Modal({ title, className, onClose: close = actions.closeDialog, children }: Props) {
  const dialog = useModal()
  const heading = useId()
  const outside = useBackdropClick(close)
  return (
    <dialog
      ref={dialog}
      className={`modal ${className ?? ''}`}
      aria-labelledby={heading}
      {...outside}
      onCancel={(event) => {
        event.preventDefault()
        close()
      }}
    >
      <div className="modal-body">
        <header className="dialog-head">
          <h2 id={heading}>{title}</h2>
          <CloseButton onClick={close} />
        </header>
        {children}
      </div>
    </dialog>
  )
}

/** Handlers for a click that begins and ends outside the dialog. Safari lacks `closedby="any"`. */
export function useBackdropClick(onClick: () => void) {
  const beganOutside = useRef(false)
  return {
    onPointerDown: (event: MouseEvent) => void (beganOutside.current = isOutside(event)),
    onClick: (event: MouseEvent) => beganOutside.current && isOutside(event) && onClick(),
  }
}

/** The dialog itself is also the target of a press on its scrollbar. */
function isOutside({ target, currentTarget, clientX: x, clientY: y }: MouseEvent): boolean {
  const { left, right, top, bottom } = currentTarget.getBoundingClientRect()
  return target === currentTarget && (x < left || x > right || y < top || y > bottom)
}
