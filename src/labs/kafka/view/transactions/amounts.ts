export interface Amount {
  name: string
  change: number
}

/** The account and the sum of a value such as `Ann −10`; null for any other value. */
export function amountOf(value: string): Amount | null {
  const [, name, sign, digits] = /^(\p{L}{1,4}) ([−+-])(\d{1,3})$/u.exec(value) ?? []
  return name === undefined ? null : { name, change: (sign === '+' ? 1 : -1) * Number(digits) }
}

export const signed = (change: number): string => (change > 0 ? `+${change}` : change < 0 ? `−${-change}` : '0')

/** How the holder of an account looks. */
export const looksOf = (name: string) => ({ hair: name.charCodeAt(0), hue: name.charCodeAt(0) % 2 === 0 ? 6 : 4 })
