import { Tool } from '../Tool.tsx'
import './stepper.css'

interface StepperProps {
  label: string
  value: number
  min: number
  max: number
  /** Why the value is fixed, or null. */
  disabled?: string | null
  /** Why it cannot step to this value now, or null. */
  whyNot?(value: number): string | null
  onChange(value: number): void
}

/** A number with a button on either side. */
export function Stepper({ label, value, min, max, disabled = null, whyNot, onChange }: StepperProps) {
  return (
    <span className="stepper" role="group" aria-label={`${label}: ${value}`}>
      <span>{label}</span>
      <Tool
        label={`${label}: one less`}
        disabled={disabled ?? (value <= min ? `${min} is the least` : (whyNot?.(value - 1) ?? null))}
        onClick={() => onChange(value - 1)}
      >
        −
      </Tool>
      <strong>{value}</strong>
      <Tool
        label={`${label}: one more`}
        disabled={disabled ?? (value >= max ? `${max} is the most` : (whyNot?.(value + 1) ?? null))}
        onClick={() => onChange(value + 1)}
      >
        +
      </Tool>
    </span>
  )
}
