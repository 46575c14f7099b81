import { type FormEvent, type KeyboardEvent, useId, useState } from 'react'
import { Tool } from '../../Tool.tsx'
import { type FormField, formFields, readForm } from './message-fields.ts'

/** A form for editing a message. Enter submits and Escape cancels. */
export function MessageForm(props: { message: object; onDone(message: { type: string }): void; onCancel(): void }) {
  const { message, onDone, onCancel } = props
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({})
  const [problems, setProblems] = useState<Readonly<Record<string, string>>>({})
  const fields = formFields(message)
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const read = readForm(message, typed)
    if ('message' in read) return onDone(read.message)
    setProblems(read.problems)
    const first = fields.findIndex(({ path }) => read.problems[path] !== undefined)
    event.currentTarget.querySelectorAll<HTMLElement>('input, select')[first]?.focus()
  }
  // Suppress page shortcuts while the user types.
  const onKeyDown = (event: KeyboardEvent): void => {
    event.stopPropagation()
    if (event.key === 'Escape') onCancel()
  }
  return (
    <form className="message-form" aria-label="Edit the message" onSubmit={submit} onKeyDown={onKeyDown} noValidate>
      {fields.map((field, i) => (
        <Field
          key={field.path}
          field={field}
          isFirst={i === 0}
          text={typed[field.path] ?? field.text}
          problem={problems[field.path]}
          onChange={(text) => setTyped((now) => ({ ...now, [field.path]: text }))}
        />
      ))}
      {fields.length === 0 && <p>It has no fields.</p>}
      <div className="message-form-end">
        <Tool submits disabled={fields.length === 0 ? 'there is nothing to change' : null}>
          Change
        </Tool>
        <Tool onClick={onCancel}>Cancel</Tool>
      </div>
    </form>
  )
}

function Field(props: {
  field: FormField
  isFirst: boolean
  text: string
  problem: string | undefined
  onChange(text: string): void
}) {
  const { field, isFirst, text, problem, onChange } = props
  const id = useId()
  const common = {
    id,
    value: text,
    'aria-invalid': problem !== undefined,
    'aria-describedby': problem === undefined ? undefined : `${id}-problem`,
    // Autofocus is expected, because the user has just chosen to edit.
    // oxlint-disable-next-line jsx-a11y/no-autofocus
    autoFocus: isFirst,
  }
  return (
    <div className="message-field">
      <label htmlFor={id}>{field.path}</label>
      {field.kind === 'switch' ? (
        <select {...common} onChange={(event) => onChange(event.target.value)}>
          <option>yes</option>
          <option>no</option>
        </select>
      ) : (
        <input
          {...common}
          autoComplete="off"
          spellCheck={false}
          inputMode={field.kind === 'number' ? 'decimal' : 'text'}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
      {problem !== undefined && (
        <p id={`${id}-problem`} role="alert">
          {problem}
        </p>
      )}
    </div>
  )
}
