import { type KeyboardEvent, type ReactNode, useId } from 'react'
import { itemAfter } from '../arrow-keys.ts'
import './tabs.css'

export interface Tab {
  id: string
  title: string
  badge?: ReactNode
}

interface TabsProps {
  label: string
  tabs: readonly Tab[]
  open: string
  onOpen(id: string): void
  /** Shown at the end of the row. */
  beside?: ReactNode
  children: ReactNode
}

/** Standard ARIA tabs: one tab stop, and arrow keys switch tabs. */
export function Tabs({ label, tabs, open, onOpen, beside, children }: TabsProps) {
  const scope = useId()
  const move = (event: KeyboardEvent<HTMLElement>) => {
    const current = tabs.findIndex(({ id }) => id === open)
    const tab = itemAfter(event.key, tabs, current, 'x')
    if (tab === undefined) return
    event.preventDefault()
    onOpen(tab.id)
    document.getElementById(`${scope}-${tab.id}`)?.focus()
  }
  return (
    <>
      <div className="tab-row">
        <div className="tabs" role="tablist" aria-label={label}>
          {tabs.map((tab) => (
            <button
              key={tab.id}
              id={`${scope}-${tab.id}`}
              type="button"
              role="tab"
              className="tab"
              aria-selected={tab.id === open}
              aria-controls={`${scope}-panel`}
              tabIndex={tab.id === open ? 0 : -1}
              onClick={() => onOpen(tab.id)}
              onKeyDown={move}
            >
              {tab.title}
              {tab.badge}
            </button>
          ))}
        </div>
        {beside}
      </div>
      <div
        id={`${scope}-panel`}
        className="tab-panel"
        role="tabpanel"
        aria-labelledby={`${scope}-${open}`}
        tabIndex={0}
      >
        {children}
      </div>
    </>
  )
}
