import { startsWithName } from '../../base/names.ts'
import { NUMBERS } from '../../ui/numbers.ts'

export const counted = (count: number, what: string): string =>
  `${NUMBERS.format(count)} ${what}${count === 1 ? '' : 's'}`

/** Adds a full stop, and a capital unless the first word is an id such as `n1`, a name or a key. */
export function asSentence(text: string): string {
  const start = startsWithName(text) ? text : text.replace(/^\p{Ll}(?!\d)/u, (letter) => letter.toUpperCase())
  return /[.!?…]”?$/.test(start) ? start : `${start}.`
}
