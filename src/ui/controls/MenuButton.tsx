import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { Icon, type IconName } from '../icons.tsx'
import { BeforeChoice, type CloseReason, Menu } from './Menu.tsx'

interface MenuButtonProps {
  /** The name of both the button and the menu. */
  label: string
  /** The tooltip. Defaults to the label. */
  title?: string
  icon?: IconName
  /** Words in place of the icon. */
  text?: string
  /** Defaults to `above`, for the bar below the stage. */
  side?: 'above' | 'below'
  /** `MenuItem`s. Choosing one closes the menu. */
  children: ReactNode
}

/** An icon button that opens a menu. */
export function MenuButton({ label, title = label, icon = 'more', text, side = 'above', children }: MenuButtonProps) {
  const { open, close, button } = useMenuButton()
  const root = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const menu = open && root.current?.querySelector<HTMLElement>('.menu')
    if (menu) fit(menu, side)
  }, [open, side])
  return (
    <div ref={root} className="menu-button" data-side={side}>
      <button type="button" className={text ? 'button' : 'icon-button'} aria-label={label} title={title} {...button}>
        {text ?? <Icon name={icon} />}
      </button>
      {open && (
        <Menu label={label} onClose={close}>
          <BeforeChoice value={() => close('chosen')}>{children}</BeforeChoice>
        </Menu>
      )}
    </div>
  )
}

/** Keeps a menu in the window, below the header. `data-long` lets a stylesheet shorten one that would have to scroll. */
function fit(menu: HTMLElement, side: MenuButtonProps['side']): void {
  const { top, bottom, height } = menu.getBoundingClientRect()
  const header = document.querySelector('.top-bar')?.getBoundingClientRect().bottom ?? 0
  const room = (side === 'above' ? bottom - header : innerHeight - top) - 8
  menu.toggleAttribute('data-long', height > room)
  menu.style.maxHeight = `${room}px`
  const { left, right } = menu.getBoundingClientRect()
  menu.style.translate = `${Math.max(8 - left, Math.min(0, innerWidth - 8 - right))}px`
}

/** The behaviour of a menu button with a look of its own. Spread `button` on it, and render the menu as its sibling. */
export function useMenuButton() {
  const [open, setOpen] = useState(false)
  const ref = useRef<HTMLButtonElement>(null)
  const close = (reason: CloseReason) => {
    setOpen(false)
    if (reason !== 'left') ref.current?.focus()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowDown') return
    event.preventDefault()
    setOpen(true)
  }
  const onClick = () => setOpen(!open)
  return { open, close, button: { ref, 'aria-haspopup': 'menu', 'aria-expanded': open, onClick, onKeyDown } as const }
}
