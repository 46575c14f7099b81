import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react'
import type { CloseReason } from '../../../ui/controls/Menu.tsx'
import { useMenuButton } from '../../../ui/controls/MenuButton.tsx'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { onDemand } from '../../../ui/later.ts'
import { useMark } from '../../../ui/use-mark.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { PageTitle } from '../controls/PageTitle.tsx'
import { Logo } from '../controls/Logo.tsx'
import { StorageAlert } from '../storage/StorageAlert.tsx'
import { CloseButton } from '../controls/closing.tsx'
import { QuietButton } from '../../../ui/controls/buttons.tsx'
import { Select } from '../fields/Select.tsx'
import './tool-page.css'

const LabMenu = onDemand(async () => (await import('../catalogue/LabMenu.tsx')).LabMenu)

export const closeTool = actions.closeDialog

interface ToolPageProps<T> {
  name: string
  tabs: readonly { value: T; label: string }[]
  tab: T
  onTab(tab: T): void
  children: ReactNode
}

/** A tool in place of the whole page. The run waits behind it, and a `dialog` keeps the run's keys from acting. */
export function ToolDialog({ name, title = name, children }: { name: string; title?: string; children: ReactNode }) {
  const page = useRef<HTMLDialogElement>(null)
  useMark(page, 'data-tool')
  // Takes the focus until it closes.
  useEffect(() => {
    const before = document.activeElement
    actions.endWelcome()
    actions.pause()
    page.current?.focus()
    // The page behind cannot take the focus until it shows again.
    const giveBack = () => document.activeElement === document.body && (before as HTMLElement | null)?.focus()
    return () => void requestAnimationFrame(giveBack)
  }, [])
  return (
    <dialog
      ref={page}
      open
      className="tool-page covering-dialog"
      aria-label={name}
      tabIndex={-1}
      onKeyDown={(event) => event.key === 'Escape' && !event.defaultPrevented && closeTool()}
    >
      <PageTitle name={title} />
      {children}
      <StorageAlert />
    </dialog>
  )
}

/** A tool with several topics. */
export function ToolPage<T extends string>({ name, tabs, tab, onTab, children }: ToolPageProps<T>) {
  return (
    <ToolDialog name={name} title={`${tabs.find(({ value }) => value === tab)?.label} · ${name}`}>
      <ToolBar data-many={tabs.length > 4 || undefined}>
        <Name name={name} />
        <Segments label="Topics" options={tabs} value={tab} onChange={onTab} />
        <Select label="Topic" options={tabs} value={tab} onChange={onTab} />
      </ToolBar>
      {children}
    </ToolDialog>
  )
}

function Name({ name }: { name: string }) {
  const { open, close, button } = useMenuButton()
  if (useStore((s) => s.embedded)) return null
  const onClose = (reason: CloseReason) => {
    close(reason)
    if (reason === 'chosen') closeTool()
  }
  return (
    <div className="labs labs-all">
      <QuietButton title="All labs and tools" {...button}>
        {name}
        <Icon name="chevronDown" />
      </QuietButton>
      {open && <LabMenu open="" onClose={onClose} />}
    </div>
  )
}

/** The header of a tool's page. */
export function ToolBar({ children, ...marks }: ComponentProps<'div'>) {
  return (
    <div className="top-bar" {...marks}>
      <h1 className="brand" aria-label="Netsplit">
        <Logo />
      </h1>
      {children}
      <CloseButton />
    </div>
  )
}
