import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef } from 'react'
import { useOutsidePress } from './Menu.tsx'
import './menu.css'

const EDGE = 8

/** Floats above or below its parent element, in the top layer, where nothing can scale or clip it. */
export function Popover({ children }: { children: ReactNode }) {
  return (
    <div className="popover" popover="manual" ref={float}>
      {children}
    </div>
  )
}

function float(box: HTMLDivElement): () => void {
  const place = () => {
    const { left, top, bottom } = (box.parentElement as HTMLElement).getBoundingClientRect()
    const isAbove = top > innerHeight - bottom
    box.style.maxHeight = `${(isAbove ? top : innerHeight - bottom) - 2 * EDGE}px`
    box.style.left = `${Math.max(EDGE, Math.min(left, innerWidth - box.offsetWidth - EDGE))}px`
    box.style.insetBlock = isAbove ? `auto ${innerHeight - top + EDGE}px` : `${bottom + EDGE}px auto`
  }
  box.showPopover()
  place()
  addEventListener('resize', place)
  return () => removeEventListener('resize', place)
}

export interface PopoverDialogProps {
  label: string
  className: string
  /** The page's shortcuts do not act while the focus is inside. */
  takesKeys?: boolean
  /** `back` means that the focus should return to the opener. */
  onClose(back: boolean): void
  children: ReactNode
}

/** A popover that takes the focus. It closes on Escape, or on a press outside the element that holds it and its opener. */
export function PopoverDialog({ label, className, takesKeys = false, onClose, children }: PopoverDialogProps) {
  const dialog = useRef<HTMLDivElement>(null)
  const owner = useRef<HTMLElement>(null)
  useOutsidePress(owner, () => onClose(false))
  useLayoutEffect(() => {
    owner.current = dialog.current?.closest('.popover')?.parentElement ?? null
    dialog.current?.querySelector<HTMLElement>('input, textarea, select, button')?.focus()
  }, [])
  const onKeyDown = (event: KeyboardEvent) => {
    if (takesKeys || event.key === 'Escape') event.stopPropagation()
    if (event.key === 'Escape') onClose(true)
  }
  return (
    <Popover>
      <div ref={dialog} className={`${className} card`} role="dialog" aria-label={label} onKeyDown={onKeyDown}>
        {children}
      </div>
    </Popover>
  )
}
