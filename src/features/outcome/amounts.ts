import { type Micros, MS, SECOND } from '../../base/units.ts'
import type { Amount } from './result.ts'

/** `275 ms`, `4.2 s`, `3 rounds`. */
export function amountWords({ value, unit }: Pick<Amount, 'value' | 'unit'>): string {
  if (unit === 'ms' && value * MS >= SECOND) return `${Number(((value * MS) / SECOND).toFixed(1))} s`
  return `${Math.round(value)} ${value === 1 && unit !== 'ms' ? unit.replace(/s$/, '') : unit}`.trim()
}

/** An amount, with the clause that ends in it. */
export const amountOf = (start: string, amount: Amount) => ({
  says: `${start} ${amountWords(amount)}`,
  amount,
})

/** Delays vary by chance, so a time counts only if the other is shorter by a quarter, and by 10 ms. */
export const timeOf = (start: string, title: string, time: Micros) =>
  amountOf(start, { title, value: time / MS, unit: 'ms', margin: Math.max(10, time / MS / 4) })
