import { MS, SECOND, type Micros } from '../../../../base/units.ts'
import type { RunMetric } from '../../../../features/survey/run-metrics.ts'

/** `8.4 ms`, `212 ms`, `1.25 s`: three digits are as many as one can compare at a glance. */
export function duration(t: Micros): string {
  if (t >= SECOND) return `${threeDigits(t / SECOND)} s`
  return t >= MS ? `${threeDigits(t / MS)} ms` : `${Math.round(t)} µs`
}

export function bytes(n: number): string {
  if (n >= 1_000_000) return `${threeDigits(n / 1_000_000)} MB`
  return n >= 1_000 ? `${threeDigits(n / 1_000)} kB` : `${threeDigits(n)} B`
}

export const percent = (share: number): string => `${threeDigits(share * 100)} %`

/** `0`, `0.25`, `8.4`, `212`, `12,400`. */
export function threeDigits(x: number): string {
  if (x >= 100) return Math.round(x).toLocaleString('en')
  const digits = x >= 10 ? 1 : 2
  return String(Number(x.toFixed(digits)))
}

const FORMATS: Record<RunMetric['unit'], (value: number) => string> = {
  duration,
  bytes: (value) => `${bytes(value)}/s`,
  rate: (value) => `${threeDigits(value)}/s`,
  share: percent,
  count: threeDigits,
}

/** A figure's value with its unit. */
export const valueText = (value: number, unit: RunMetric['unit']): string => FORMATS[unit](value)
