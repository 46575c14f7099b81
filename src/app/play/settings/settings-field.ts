import type { Result } from '../../../base/result.ts'
import { formatDuration, MS, type Micros } from '../../../base/units.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes, Setup } from '../../../kernel/types.ts'
import type { NumberLimits } from '../../../ui/controls/number-text.ts'

/** How a new value is applied: as a command at the displayed instant, or as a setup change for a fresh run. */
export type Change = { command: Command<LabTypes> } | { setup: (setup: Setup<LabTypes>) => Setup<LabTypes> }

interface Common {
  id: string
  label: string
  says: string
  source: string
  /** Takes effect while the run goes on; else it needs a fresh one. */
  live: boolean
}

export interface NumberField extends Common, NumberLimits {
  kind: 'number'
  /** In its unit. */
  value: number
  /** The slider's range. `byRatio` makes it logarithmic. */
  slider: { min: number; max: number; byRatio: boolean } | null
  /** Validates a value and returns the resulting change. */
  change(value: number): Result<Change>
}

export interface SwitchField extends Common {
  kind: 'switch'
  value: boolean
  change(value: boolean): Result<Change>
}

export interface ChoiceField extends Common {
  kind: 'choice'
  value: string
  among: readonly { value: string; label: string }[]
  change(value: string): Result<Change>
}

/** A distribution of durations: its type and parameters. */
export interface DistributionField extends Common {
  kind: 'distribution'
  choice: ChoiceField
  parts: readonly NumberField[]
}

export type Field = NumberField | SwitchField | ChoiceField | DistributionField

export interface FieldGroup {
  id: string
  title: string
  fields: readonly Field[]
}

/** Maps a value to a slider position from 0 to 1000. `fromSlider` is the inverse. */
export function toSlider({ min, max, byRatio }: NonNullable<NumberField['slider']>, value: number): number {
  const inside = Math.min(max, Math.max(min, value))
  const share = byRatio ? Math.log(inside / min) / Math.log(max / min) : (inside - min) / (max - min)
  return Math.round(share * SLIDER)
}
export function fromSlider({ min, max, byRatio }: NonNullable<NumberField['slider']>, place: number): number {
  if (place <= 0) return min
  if (place >= SLIDER) return max
  const share = place / SLIDER
  return byRatio ? roundTo(min * (max / min) ** share, 2) : roundTo(min + (max - min) * share, 3)
}
export const SLIDER = 1000

const roundTo = (value: number, digits: number): number => Number(value.toPrecision(digits))

export const duration = (value: Micros, min: Micros, max: Micros) => ({
  kind: 'number' as const,
  value: value / MS,
  unit: 'ms',
  min: min / MS,
  max: max / MS,
  whole: false,
  range: `${min === 0 ? '0' : formatDuration(min)} to ${formatDuration(max)}`,
  slider: null,
})

/** A whole number. */
export const count = (value: number, min: number, max: number, unit = '') => ({
  kind: 'number' as const,
  value,
  unit,
  min,
  max,
  whole: true,
  range: `${min.toLocaleString('en')} to ${max.toLocaleString('en')}${unit === '' ? '' : ` ${unit}`}`,
  slider: null,
})

/** A share, in per cent. */
export const share = (value: number) => ({
  kind: 'number' as const,
  value: Math.round(value * 100_000) / 1_000,
  unit: '%',
  min: 0,
  max: 100,
  whole: false,
  range: '0 to 100 %',
  slider: { min: 0, max: 100, byRatio: false },
})

/** The source shown for built-in settings, which do not come from a paper. */
export const BUILT_IN_SOURCE = 'this simulation'
export const BUILT_IN = { source: BUILT_IN_SOURCE, live: true }
