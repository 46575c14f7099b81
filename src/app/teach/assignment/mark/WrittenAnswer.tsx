import { type KeyboardEvent, useId, useState } from 'react'
import type { HandMark } from '../../../../assignments/mark-written.ts'
import { rounded, type Row, type TaskMark, totalText } from '../../../../assignments/marks.ts'
import { fail, ok, type Result } from '../../../../base/result.ts'
import { readNumber } from '../../../../ui/controls/number-text.ts'
import { EarlierVersions } from '../../../../ui/EarlierVersions.tsx'
import { giveMark, keptHandMarks, restoreMark } from './kept-table.ts'
import { ModelAnswer } from './ModelAnswer.tsx'

/** Null for an empty field. */
function readPoints(text: string, max: number): Result<number | null> {
  if (text.trim() === '') return ok(null)
  const read = readNumber({ unit: '', min: 0, max, whole: false, range: `0 to ${max}` }, text)
  return read.ok && rounded(read.value) !== read.value ? fail('Type at most two decimals.') : read
}

const valueOf = (read: Result<number | null>): number | null => (read.ok ? read.value : null)

const markText = ({ mark, of, comment }: HandMark): string =>
  [mark === null ? 'No points' : `${mark} of ${of}`, comment?.slice(0, 200)].filter(Boolean).join(': ')

function focusNextAnswer(field: HTMLInputElement): void {
  const fields = [...(field.closest('table')?.querySelectorAll<HTMLInputElement>('.mark-written input') ?? [])]
  const next = fields[fields.indexOf(field) + 1]
  next?.closest('.mark-written')?.scrollIntoView({ block: 'nearest' })
  next?.focus()
  next?.select()
}

interface WrittenAnswerProps {
  title: string
  row: Row
  mark: TaskMark
  written: NonNullable<TaskMark['written']>
}

/** A student's text, and fields for its points and a comment. The answer has a mark only while the field holds a valid number. */
export function WrittenAnswer({ title, row, mark: { task, mark, of, problem }, written }: WrittenAnswerProps) {
  const id = useId()
  const [typed, setTyped] = useState('')
  const [isChecked, setChecked] = useState(false)
  // The mark may come from the storage, and so from another tab.
  const text = valueOf(readPoints(typed, of)) === mark ? typed : String(mark ?? '')
  const read = readPoints(text, of)
  const error = isChecked && !read.ok ? read.error : null
  const type = (next: string) => {
    const points = valueOf(readPoints(next, of))
    setTyped(next)
    setChecked(false)
    giveMark(written.digest, of, { mark: points, of })
  }
  const onKeyDown = ({ key, currentTarget }: KeyboardEvent<HTMLInputElement>) => {
    if (key !== 'Enter') return
    setChecked(true)
    if (read.ok) focusNextAnswer(currentTarget)
  }
  return (
    <div className="row mark-written">
      <b>{title}</b>
      <div className="mark-answers">
        <blockquote className="sheet-note" id={`${id}-answer`} dir="auto">
          {written.answer}
        </blockquote>
        <ModelAnswer task={task} />
      </div>
      <label>
        Points
        <input
          className="input tabular"
          inputMode="decimal"
          enterKeyHint="next"
          autoComplete="off"
          maxLength={10}
          aria-label={`Points of ${of} for ${row.name}: ${title}`}
          aria-invalid={error !== null}
          aria-describedby={`${id}-error ${id}-state ${id}-answer`}
          value={text}
          onChange={({ target }) => type(target.value)}
          onBlur={() => setChecked(true)}
          onKeyDown={onKeyDown}
        />
        of {of}
      </label>
      <textarea
        className="input"
        rows={1}
        dir="auto"
        placeholder="Comment for the student"
        aria-label={`Comment for ${row.name}: ${title}`}
        value={written.comment ?? ''}
        onChange={({ target }) => giveMark(written.digest, of, { comment: target.value })}
      />
      <EarlierVersions<HandMark>
        kept={keptHandMarks}
        of={`for ${row.name}: ${title}`}
        titleOf={({ path, value }) => (path[0] === written.digest ? markText(value) : null)}
        onRestore={({ value }) => restoreMark(written.digest, value)}
      />
      <p id={`${id}-error`} role="alert">
        {error}
      </p>
      <p id={`${id}-state`} role="status" className={mark === null ? 'mark-note' : undefined}>
        {problem ?? `Total: ${totalText(row, 'weighted')}`}
      </p>
    </div>
  )
}
