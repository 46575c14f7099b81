import type { KeyboardEvent, ReactNode, RefObject } from 'react'
import { useStore } from '../../core/store.ts'
import { labTitle } from '../../frame/catalogue/entries.ts'
import { actions } from '../../core/actions.ts'
import { Logo } from '../../frame/controls/Logo.tsx'
import { StorageAlert } from '../../frame/storage/StorageAlert.tsx'
import './course-page.css'

interface CourseFrameProps {
  /** What is listed, such as “Lessons”. */
  name: string
  page: RefObject<HTMLDialogElement | null>
  /** Buttons for the header. */
  tools: ReactNode
  /** The label of the closing button, for a reader who did not come from a lab. */
  exit?: string
  onKeyDown?(event: KeyboardEvent<HTMLElement>): void
  children: ReactNode
}

/** The window and header of the course page, for our course or a teacher's. */
export function CourseFrame({ name, page, tools, exit, onKeyDown, children }: CourseFrameProps) {
  const lab = useStore((s) => s.lab?.engine.id)
  const isComparing = useStore((s) => s.mode.type === 'comparison')
  const behind = isComparing ? 'the comparison' : lab === undefined ? 'the lab' : labTitle(lab)
  return (
    <dialog
      ref={page}
      className="whole-window course-page"
      aria-label={name}
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onCancel={(event) => {
        event.preventDefault()
        actions.openDialog(null)
      }}
    >
      <div className="course-header">
        <b>
          <Logo />
        </b>
        <span aria-hidden="true">/</span>
        <b>{name}</b>
        {tools}
        <button type="button" className="button" title="Close (Esc)" onClick={() => actions.openDialog(null)}>
          {exit ?? `Back to ${behind}`}
        </button>
      </div>
      <div className="course-columns">{children}</div>
      <StorageAlert />
    </dialog>
  )
}
