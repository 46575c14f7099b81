import { createPortal } from 'react-dom'
import { Menu, MenuItem } from '../../controls/Menu.tsx'
import { clamp } from '../geometry.ts'

const MENU = { width: 190, height: 300 }

interface Props {
  mark: SVGGElement
  label: string
  items: readonly { label: string; checked?: boolean; disabled?: string | null; choose(): void }[]
  onClose(): void
}

/** A menu beside a mark of the stage. After a key, the mark gets the focus back. */
export function MarkMenu({ mark, label, items, onClose }: Props) {
  const box = (mark.querySelector('[data-anchor]') ?? mark).getBoundingClientRect()
  const close = (refocus: boolean) => {
    if (refocus) mark.focus()
    onClose()
  }
  const place =
    box.bottom + MENU.height < innerHeight
      ? { top: box.bottom }
      : { bottom: innerHeight - Math.max(box.top, MENU.height) }
  return createPortal(
    <section
      className="client-menu"
      aria-label={label}
      style={{ left: clamp(box.x, 8, innerWidth - MENU.width - 8), ...place }}
    >
      <Menu label={label} onClose={(how) => close(how === 'escaped')}>
        {items.map((item) => (
          <MenuItem
            key={item.label}
            checked={item.checked}
            disabled={item.disabled ?? null}
            onChoose={(byKey) => {
              item.choose()
              close(byKey)
            }}
          >
            {item.label}
          </MenuItem>
        ))}
      </Menu>
    </section>,
    document.body,
  )
}
