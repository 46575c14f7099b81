import { escaped } from '../../../base/formats/xml.ts'

export { escaped }

/** Formats a number with only the precision that an image needs. */
export const num = (x: number): string => String(Math.round(x * 100) / 100)

export type Values = Readonly<Record<string, string | number | null | undefined>>

/** `<name a="1">inside</name>`, without the attributes that have no value. */
export function tag(name: string, values: Values, inside = ''): string {
  const said = Object.entries(values)
    .filter(([, value]) => value !== null && value !== undefined && value !== '')
    .map(([key, value]) => ` ${key}="${escaped(typeof value === 'number' ? num(value) : String(value))}"`)
  return inside === '' ? `<${name}${said.join('')}/>` : `<${name}${said.join('')}>${inside}</${name}>`
}
