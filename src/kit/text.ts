import { startsWithName } from '../base/names.ts'

export { listOf } from '../features/narration/list-of.ts'

/** A count with its noun: `1 key`, `2 keys`, `3 entries`. */
export const plural = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`

/** `both`, `all 3`. */
export const allOf = (count: number): string => (count === 2 ? 'both' : `all ${count}`)

export const capitalize = (text: string): string =>
  startsWithName(text) ? text : text.slice(0, 1).toUpperCase() + text.slice(1)

/** A share from 0 to 1, as in `12.5 %`. Only exactly 0 and 1 are shown as 0 % and 100 %. */
export function percent(share: number, decimals = 0): string {
  const text = (100 * share).toFixed(decimals)
  const step = Number(`1e-${decimals}`)
  if (share > 0 && Number(text) === 0) return `< ${step.toFixed(decimals)} %`
  if (share < 1 && Number(text) === 100) return `> ${(100 - step).toFixed(decimals)} %`
  return `${text} %`
}

/** A text of several lines, such as pseudocode. */
export const lines = (...all: string[]): string => all.join('\n')
