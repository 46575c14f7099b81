import type { ReactNode } from 'react'
import './segments.css'

export interface SegmentsProps<V> {
  /** The accessible name of the group. */
  label: string
  options: readonly { value: V; label: ReactNode; disabled?: string | null }[]
  value: V | null
  onChange(value: V): void
}

/** A segmented switch between a few options. */
export function Segments<V extends string | number>({ label, options, value, onChange }: SegmentsProps<V>) {
  return (
    <div className="segments" role="group" aria-label={label}>
      {options.map((option) => (
        <button
          key={option.value}
          type="button"
          aria-pressed={option.value === value}
          aria-disabled={option.disabled ? true : undefined}
          title={option.disabled ?? undefined}
          onClick={() => !option.disabled && onChange(option.value)}
        >
          {option.label}
        </button>
      ))}
    </div>
  )
}
