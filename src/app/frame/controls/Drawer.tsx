import { type ReactNode, useEffect, useId, useRef, type RefObject, useLayoutEffect } from 'react'
import { flushSync } from 'react-dom'
import { useMark } from '../../../ui/use-mark.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { CloseButton, closeOnEscape } from './closing.tsx'
import './drawer.css'

const LEAST_WIDTH_BESIDE = 1000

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
export function Drawer({ title, mayFloat = false, atCaption, onClose = actions.closeDialog, children }: DrawerProps) {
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
      onKeyDown={(event) => closeOnEscape(event, close)}
    >
      <section>
        <header className="dialog-head">
          <h2 id={heading} className={atCaption && 'visually-hidden'}>
            {title}
          </h2>
          <CloseButton onClick={close} />
        </header>
        {children}
      </section>
    </dialog>
  )
}

/** A card lies `over` the caption's words, or just `above` them. */
type CaptionPlace = 'over' | 'above'

const MARGIN = 8
const LEAST_WIDTH = 560

/** Tells a card's styles where the caption is. The card takes no room, so the stage keeps its layout. */
function useAtCaption(card: RefObject<HTMLElement | null>, place: CaptionPlace | undefined): void {
  useLayoutEffect(() => {
    if (place === undefined) return
    const caption = document.querySelector('.caption')
    // A story's buttons stay free.
    const words = caption?.hasAttribute('data-tools') ? caption : caption?.querySelector('[data-words-top]')
    const follow = () => {
      const found = words?.getBoundingClientRect()
      const box = found?.height ? found : new DOMRect(0, innerHeight - MARGIN, innerWidth, 0)
      const width = Math.min(Math.max(box.width, LEAST_WIDTH), innerWidth - (innerWidth > 640 ? 40 : 2 * MARGIN))
      const left = Math.min(Math.max(MARGIN, box.left + (box.width - width) / 2), innerWidth - width - MARGIN)
      const bottom = Math.max(0, innerHeight - (place === 'over' ? box.bottom : box.top - MARGIN))
      const sizes = { left, width, bottom, height: place === 'over' ? box.height : 0 }
      for (const [name, value] of Object.entries(sizes)) card.current?.style.setProperty(`--card-${name}`, `${value}px`)
    }
    const observer = new ResizeObserver(follow)
    for (const element of [document.body, words]) if (element) observer.observe(element)
    follow()
    return () => observer.disconnect()
  }, [card, place])
}
