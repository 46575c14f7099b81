import { useLayoutEffect, useRef } from 'react'
import { createPortal } from 'react-dom'
import { Menu, MenuItem } from '../../controls/Menu.tsx'
import { placeBeside } from '../beside.ts'

interface Props {
  mark: SVGGElement
  label: string
  items: readonly { label: string; checked?: boolean; disabled?: string | null; choose(): void }[]
  onClose(): void
}

/** A menu beside a mark of the stage. After a key, the mark gets the focus back. */
export function MarkMenu({ mark, label, items, onClose }: Props) {
  const root = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    const anchor = (mark.querySelector('[data-anchor]') ?? mark).getBoundingClientRect()
    placeBeside(root.current as HTMLElement, anchor, { sides: ['below', 'above', 'right', 'left'] })
  }, [mark])
  const close = (refocus: boolean) => {
    if (refocus) mark.focus()
    onClose()
  }
  const usableFirst = items.toSorted((a, b) => Number(Boolean(a.disabled)) - Number(Boolean(b.disabled)))
  return createPortal(
    <section className="client-menu" aria-label={label} ref={root}>
      <Menu label={label} onClose={(how) => close(how === 'escaped')}>
        {usableFirst.map((item) => (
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
