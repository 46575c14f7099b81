import { type ComponentProps, type ReactNode, useEffect } from 'react'
import type { Task } from '../../../assignments/assignment.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { actions } from '../../core/actions.ts'
import { useModal } from '../controls/use-modal.ts'
import { plainText } from './entries.ts'
import { pictureOf } from './pictures.ts'
import { Thumbnail } from './Thumbnail.tsx'
import { PageTitle } from '../controls/PageTitle.tsx'
import { StorageAlert } from '../storage/StorageAlert.tsx'
import '../controls/whole-window.css'
import './sheet.css'

const close = () => actions.openDialog(null)

interface SheetProps extends ComponentProps<'dialog'> {
  title: string
  /** Names the browser's tab. Defaults to the title. */
  pageTitle?: string | undefined
  /** They stand in the header. */
  tools: ReactNode
  /** The label of the closing button. */
  exit?: string
  /** Stands before the title, in place of the site's plain name. */
  logo?: ReactNode
}

/** The sheet that is open, for scrolling it. */
export const sheetElement = () => document.querySelector<HTMLElement>('.sheet')

/** A page that fills the window. It takes the focus, so that keys scroll it. */
export function Sheet(props: SheetProps) {
  const {
    title,
    pageTitle = title,
    tools,
    exit = 'Close',
    logo = 'Netsplit',
    className = '',
    children,
    ...rest
  } = props
  const dialog = useModal()
  useEffect(() => {
    dialog.current?.focus()
    document.documentElement.toggleAttribute('data-whole-window', true)
    return () => document.documentElement.removeAttribute('data-whole-window')
  }, [dialog])
  return (
    <dialog
      ref={dialog}
      className={`whole-window sheet ${className}`}
      aria-label={title}
      tabIndex={-1}
      // A file field also fires `cancel`.
      onCancel={({ target, currentTarget }) => target === currentTarget && close()}
      {...rest}
    >
      <PageTitle name={pageTitle} />
      <div className="sheet-header">
        <b>
          <span>{logo}</span> {title}
        </b>
        {tools}
        <Button title="Close (Esc)" onClick={close}>
          {exit}
        </Button>
      </div>
      {children}
      <StorageAlert />
    </dialog>
  )
}

/** A progress bar, filled to a `share` of 1. The text beside it has the numbers. */
export const Meter = ({ share, ...props }: { share: number } & ComponentProps<'span'>) => (
  <span className="sheet-meter" {...props}>
    <span style={{ width: `${100 * share}%` }} />
  </span>
)

/** The picture of a challenge's topic, or else a sign: by default that for a program. */
export function TaskPicture({ id, sign = '{ }' }: { id: string; sign?: string }) {
  const isProgram = !id.includes('/') || pictureOf(id) === undefined
  return (
    <span className="task-picture" data-program={isProgram || undefined} aria-hidden="true">
      {isProgram ? sign : <Thumbnail id={id} />}
    </span>
  )
}

/** A challenge's goal, or the first paragraph of an exercise. */
export const summaryOf = (task: Extract<Task, { type: 'challenge' | 'exercise' }>): string =>
  task.type === 'challenge' ? `${task.goal}.` : plainText(task.exercise.task.split(/\n\s*\n|\n- /)[0] ?? '')

interface FileButtonProps {
  className?: string
  accept?: string
  isFolder?: boolean
  onFiles(files: File[]): unknown
  children: ReactNode
}

/** A button that asks for files or a folder. */
export function FileButton({ className = 'button', accept, isFolder = false, onFiles, children }: FileButtonProps) {
  return (
    <label className={`${className} file-button`}>
      {children}
      <input
        type="file"
        className="visually-hidden"
        multiple
        accept={accept}
        {...(isFolder && { webkitdirectory: '' })}
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])]
          // Choosing the same file again must fire another event.
          currentTarget.value = ''
          if (files.length > 0) onFiles(files)
        }}
      />
    </label>
  )
}

export function Problem({ text }: { text: string | null }) {
  return (
    <div role="alert">
      {text !== null && <p className="sheet-note sheet-problem">{text.replace(/(?<!\?)$/, '.')}</p>}
    </div>
  )
}
