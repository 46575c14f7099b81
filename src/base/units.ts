import { readDecimal } from './decimal.ts'

/** Simulated time and lengths of time: whole microseconds. */
export type Micros = number

export const MS: Micros = 1_000
export const SECOND: Micros = 1_000_000

/** Converts milliseconds to whole microseconds. */
export const ms = (milliseconds: number): Micros => Math.round(milliseconds * MS)
export const seconds = (s: number): Micros => Math.round(s * SECOND)
export const toMs = (t: Micros): number => t / MS

/** `4.236 s`: an instant on the simulated clock, to the millisecond. */
export function formatInstant(t: Micros): string {
  return `${(t / SECOND).toFixed(3)} s`
}

/** `25 ms`, `1.5 s`, `300 µs`: a length of time in the unit that reads best. */
export function formatDuration(t: Micros): string {
  if (t < MS) return `${t} µs`
  if (t < SECOND) return `${trim(t / MS)} ms`
  return `${trim(t / SECOND)} s`
}

const UNIT_NAMES = {
  'us μs microsecond microseconds': 1,
  'ms msec millisecond milliseconds': MS,
  's sec secs second seconds': SECOND,
  'min mins minute minutes': 60 * SECOND,
  'h hr hrs hour hours': 3600 * SECOND,
}

/** `m` is left out: `20m` is more likely a slip for `20ms` than 20 minutes. */
export const TIME_UNITS: ReadonlyMap<string, Micros> = new Map(
  Object.entries(UNIT_NAMES).flatMap(([names, length]) => names.split(' ').map((name) => [name, length] as const)),
)

/** Splits a text after its last digit. The unit is in lower case, and may be empty. */
export function splitUnit(text: string): [number: string, unit: string] {
  const [, number = '', unit = ''] = /^(.*\d\.?)?(.*)$/s.exec(text.normalize('NFKC').toLowerCase()) ?? []
  return [number, unit.trim()]
}

/** A time in microseconds, with its sign and fraction, or NaN. `bare` is the unit of a field that names one. */
export function readMicros(text: string, bare = Number.NaN): number {
  const [number, unit] = splitUnit(text)
  return readDecimal(number) * (unit === '' ? bare : (TIME_UNITS.get(unit) ?? Number.NaN))
}

/**
 * Parses a duration such as `"1.5s"`, `"1,500 ms"` or `"300us"`. Null if it is invalid. A bare number is refused, because
 * a guessed unit could be wrong by a factor of 1,000.
 */
export function parseDuration(text: string): Micros | null {
  const time = readMicros(text)
  return time >= 0 && Number.isFinite(time) ? Math.abs(Math.round(time)) : null
}

const trim = (x: number): string => String(Math.round(x * 100) / 100)
