import {
  createContext,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useContext,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { itemAfter } from '../arrow-keys.ts'
import './menu.css'
import './switch.css'

/** Why a menu closes. After `left` (a press outside) the focus stays where the user put it. */
export type CloseReason = 'escaped' | 'left' | 'chosen'

interface MenuProps {
  label: string
  className?: string
  onClose(reason: 'escaped' | 'left'): void
  children: ReactNode
}

/**
 * A standard ARIA menu in a box. The caller places it, and a press outside closes it.
 * Arrows, Home, End and first letters move the focus, and a shortcut chooses its item.
 */
export function Menu({ label, className = '', onClose, children }: MenuProps) {
  const root = useRef<HTMLDivElement>(null)
  useOutsidePress(root, () => onClose('left'))
  // An opened menu takes the focus once its owner has shown it, and before it is painted.
  useLayoutEffect(() => {
    const menu = root.current as HTMLDivElement
    const items = itemsOf(menu)
    const first =
      menu.querySelector<HTMLElement>('[role="menuitemradio"][aria-checked="true"]') ??
      items.find((item) => !item.ariaDisabled) ??
      items[0]
    queueMicrotask(() => first?.focus({ preventScroll: true }))
  }, [])
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>) => {
    if (event.key !== 'Escape' && event.key !== 'Tab') return move(event)
    event.preventDefault()
    event.stopPropagation()
    onClose('escaped')
  }
  return (
    <div ref={root} role="menu" aria-label={label} tabIndex={-1} className={`menu ${className}`} onKeyDown={onKeyDown}>
      {children}
    </div>
  )
}

/** Calls `onPress` for a press outside the box. Ignores the box's own menu button, which toggles it. */
export function useOutsidePress(box: RefObject<HTMLElement | null>, onPress: () => void): void {
  const pressed = useEffectEvent(onPress)
  useEffect(() => {
    const listener = ({ target }: Event) => {
      const menu = box.current as HTMLElement
      if (!(target instanceof Element && (menu.contains(target) || isOpener(target, menu)))) pressed()
    }
    document.addEventListener('pointerdown', listener, true)
    return () => document.removeEventListener('pointerdown', listener, true)
  }, [box])
}

/** Called before any item's `onChoose`. A `MenuButton` uses it to close its menu. */
export const BeforeChoice = createContext<() => void>(() => undefined)

interface MenuItemProps {
  /** Why the item cannot be chosen now, or null. The reason replaces `detail`. */
  disabled?: string | null
  shortcut?: string | undefined
  /** Makes this a radio item. */
  checked?: boolean | undefined
  /** Makes this a switch. */
  on?: boolean | undefined
  /** For an item that shows further items: whether it does now. */
  expanded?: boolean
  /** A few words beside the label. */
  hint?: string | undefined
  /** A line below the label. */
  detail?: string | undefined
  /** Shown before the label. */
  picture?: ReactNode
  /** `byKey` is true for keyboard activation, after which focus should be restored. */
  onChoose(byKey: boolean): void
  children: ReactNode
}

export function MenuItem(props: MenuItemProps) {
  const { disabled = null, shortcut, checked, on, hint, detail, picture, onChoose, children } = props
  const beforeChoice = useContext(BeforeChoice)
  // A line that appeared later would move other items under the pointer.
  const [showsReason] = useState(disabled !== null)
  const small = showsReason ? (disabled ?? detail) : detail
  return (
    <button
      type="button"
      role={on !== undefined ? 'menuitemcheckbox' : checked === undefined ? 'menuitem' : 'menuitemradio'}
      aria-checked={on ?? checked}
      aria-disabled={disabled === null ? undefined : true}
      aria-keyshortcuts={shortcut}
      aria-expanded={props.expanded}
      title={showsReason ? undefined : (disabled ?? undefined)}
      tabIndex={-1}
      className="menu-item"
      onClick={(event) => {
        if (disabled !== null) return
        beforeChoice()
        onChoose(event.detail === 0)
      }}
    >
      {picture}
      <span>{children}</span>
      {on !== undefined && <i className="switch" data-on={on || undefined} />}
      {hint !== undefined && disabled === null && <span className="hint">{hint}</span>}
      {shortcut !== undefined && <kbd aria-hidden="true">{shortcut}</kbd>}
      {small !== undefined && <small>{small}</small>}
    </button>
  )
}

function move(event: KeyboardEvent<HTMLDivElement>): void {
  const items = itemsOf(event.currentTarget)
  const named = items.find((item) => item.getAttribute('aria-keyshortcuts') === event.key.toUpperCase())
  const next = named ?? target(event.key, items, items.indexOf(document.activeElement as HTMLElement))
  if (next === undefined) return
  event.preventDefault()
  event.stopPropagation()
  next.focus()
  // A held key may be the one that opened the menu.
  if (!event.repeat && !event.ctrlKey && !event.metaKey) named?.click()
}

function target(key: string, items: HTMLElement[], current: number): HTMLElement | undefined {
  if (!/^\w$/.test(key)) return itemAfter(key, items, current, 'y')
  const after = [...items.slice(current + 1), ...items.slice(0, current + 1)]
  return after.find((item) => item.textContent?.toLowerCase().startsWith(key.toLowerCase()))
}

const itemsOf = (menu: HTMLElement): HTMLElement[] => [...menu.querySelectorAll<HTMLElement>('[role^="menuitem"]')]

function isOpener(element: Element, menu: HTMLElement): boolean {
  return element.closest('[aria-haspopup="menu"]')?.parentElement?.contains(menu) ?? false
}
