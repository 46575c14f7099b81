// The small parts that recur on sheets.
import type { ComponentProps, ReactNode } from 'react'
import type { Task } from '../../../assignments/assignment.ts'
import { plainText } from './entries.ts'
import { pictureOf } from './pictures.ts'
import { Thumbnail } from './Thumbnail.tsx'
import './sheet.css'

/** The sheet that is open, for scrolling it. */
export const sheetElement = () => document.querySelector<HTMLElement>('.sheet')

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
