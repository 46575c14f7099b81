import type { ReactNode } from 'react'
import type { TypedAnswer } from '../../../features/start/answer-typed.ts'
import type { StartFinding, StartQuestion } from '../../../features/start/start-model.ts'
import { TextField } from '../../../ui/controls/TextField.tsx'
import { Findings, type Players, problemText } from './StartFindings.tsx'
import './start-dialog.css'

interface TypedQuestionProps extends Players, Pick<StartQuestion, 'fields'> {
  texts: Readonly<Record<string, string>>
  answer: TypedAnswer<unknown>
  findings: readonly StartFinding[] | undefined
  onChange(name: string, text: string): void
  /** Below the fields. */
  children?: ReactNode
}

/** A question's fields, what is wrong with them or how they were read, and the answer. */
export function TypedQuestion({ fields, texts, answer, findings, onChange, children, ...players }: TypedQuestionProps) {
  const { problem, notes } = answer
  return (
    <>
      <div className="stack">
        <div className="start-fields">
          {fields.map(({ name, label, says, size = 'line' }) => (
            <TextField
              key={name}
              mono
              label={label}
              hint={says}
              className={`start-${size}`}
              rows={size === 'lines' ? 2 : undefined}
              value={texts[name] ?? ''}
              aria-invalid={problem?.path[0] === name}
              onChange={(text) => onChange(name, text)}
            />
          ))}
        </div>
        {problem && <p role="alert">✕ {problemText({ fields }, problem)}</p>}
        {notes.map((note) => (
          <p key={note.text} role="note" className="start-small">
            {problemText({ fields }, note)}
          </p>
        ))}
        {children}
      </div>
      <div className="stack">
        <Findings findings={findings} {...players} />
      </div>
    </>
  )
}
