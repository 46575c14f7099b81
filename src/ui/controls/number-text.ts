import { parsePercent } from '../../base/typed/amounts.ts'
import { readDecimal } from '../../base/decimal.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { MS, readMicros } from '../../base/units.ts'

/** The numbers that a field accepts. */
export interface NumberLimits {
  /** Shown after the field; may be empty. A field in `ms` also accepts other time units. */
  unit: string
  min: number
  max: number
  whole: boolean
  /** The limits in words, with units: `1 ms to 10 s`. */
  range: string
}

/** Parses and validates a typed number. Errors state what the field accepts. */
export function readNumber(field: NumberLimits, text: string): Result<number> {
  const value = numberIn(field, text)
  if (Number.isNaN(value)) return fail(`Type a number from ${field.range}.`)
  if (value < field.min || value > field.max) {
    return fail(`It must be from ${field.range}, not ${`${value} ${field.unit}`.trim()}.`)
  }
  if (field.whole && !Number.isInteger(value)) return fail(`It must be a whole number from ${field.range}.`)
  return ok(value)
}

/** Parses a number in the field's unit, or returns NaN. Accepts a unit suffix and converts between time units. */
export function numberIn({ unit }: Pick<NumberLimits, 'unit'>, text: string): number {
  if (unit === 'ms') return Number((readMicros(text, MS) / MS).toPrecision(12))
  const typed = text.normalize('NFKC').trim().toLowerCase()
  const name = unit.toLowerCase()
  const digits = typed.endsWith(name) ? typed.slice(0, typed.length - name.length) : typed
  return (unit === '%' ? parsePercent(`${digits}%`) : null) ?? readDecimal(digits)
}

export const formatNumber = (value: number): string => String(Math.round(value * 1000) / 1000)
