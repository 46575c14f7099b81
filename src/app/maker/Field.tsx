import { MOST_CHARACTERS } from '../../lab/scenario/limits.ts'

interface FieldProps {
  /** The accessible name. */
  label: string
  placeholder?: string
  value: string
  className?: string
  /** Makes it a text area. */
  lines?: number
  autoFocus?: boolean
  onChange(value: string): void
}

/** A text field that looks like the text that a reader will see. */
export function Field({ label, placeholder = label, className = '', lines, onChange, ...rest }: FieldProps) {
  const common = {
    ...rest,
    className: `maker-field ${className}`,
    'aria-label': label,
    placeholder,
    maxLength: MOST_CHARACTERS,
    onChange: ({ target }: { target: { value: string } }) => onChange(target.value),
  }
  return lines === undefined ? <input {...common} /> : <textarea {...common} rows={lines} />
}
