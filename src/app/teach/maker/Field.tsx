import { useState } from 'react'
import { MOST_CHARACTERS } from '../../../files/scenario/limits.ts'

interface FieldProps {
  /** The accessible name. */
  label: string
  placeholder?: string
  value: string
  className?: string
  /** Makes it a text area. */
  lines?: number
  /** One line of text that wraps and grows. */
  wraps?: boolean
  /** Takes the focus if it is empty when it appears. */
  isFirst?: boolean
  /** A visible label. */
  caption?: string
  onChange(value: string): void
}

/** A text field that looks like the text that a reader will see. */
export function Field(props: FieldProps) {
  const { label, placeholder = label, className = '', lines, wraps, isFirst, caption, value, onChange } = props
  const [ref] = useState(() => (isFirst === true && value === '' ? focus : undefined))
  const common = {
    ref,
    value,
    className: `maker-field ${className}`,
    'aria-label': label,
    placeholder,
    maxLength: MOST_CHARACTERS,
    onChange: ({ target }: { target: { value: string } }) => onChange(target.value),
  }
  // The hidden copy of the text gives the field its height.
  if (wraps)
    return (
      <span className="maker-wraps" data-text={value}>
        <textarea
          {...common}
          rows={1}
          onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
          onChange={({ target }) => onChange(target.value.replaceAll('\n', ' '))}
        />
      </span>
    )
  const field = lines === undefined ? <input {...common} /> : <textarea {...common} rows={lines} />
  return caption === undefined ? (
    field
  ) : (
    <label>
      {caption}
      {field}
    </label>
  )
}

const focus = (field: HTMLElement | null): void => field?.focus()
