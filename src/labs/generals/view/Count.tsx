import { Tool } from '../../../ui/Tool.tsx'

/** The reason shown on controls that a challenge has fixed. */
export const FIXED = 'the challenge sets this'

interface CountProps {
  label: string
  value: number
  min: number
  max: number
  /** Undefined if the value is fixed. */
  onChange: ((value: number) => void) | undefined
}

/** A number with a button on either side. */
export function Count({ label, value, min, max, onChange }: CountProps) {
  const why = (isAtLimit: boolean, limit: string) => (onChange === undefined ? FIXED : isAtLimit ? limit : null)
  return (
    <span className="generals-count" role="group" aria-label={`${label}: ${value}`}>
      <span>{label}</span>
      <Tool
        label={`${label}: one less`}
        disabled={why(value <= min, `${min} is the least`)}
        onClick={() => onChange?.(value - 1)}
      >
        −
      </Tool>
      <strong>{value}</strong>
      <Tool
        label={`${label}: one more`}
        disabled={why(value >= max, `${max} is the most`)}
        onClick={() => onChange?.(value + 1)}
      >
        +
      </Tool>
    </span>
  )
}
