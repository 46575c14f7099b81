import { SqlError } from './errors.ts'

/** An exact number: `digits` × 10^−`scale`. */
export interface Exact {
  readonly digits: bigint
  readonly scale: number
}

const MAX_DIGITS = 200

const ten = (power: number): bigint => BigInt(`1${'0'.repeat(power)}`)
const abs = (n: bigint): bigint => (n < 0n ? -n : n)

/** Reads `-12.50`. */
export function exactOf(text: string): Exact {
  const [whole = '', fraction = ''] = text.split('.')
  const digits = BigInt(`${whole.replace(/^[-+]/, '')}${fraction}`)
  return { digits: whole.startsWith('-') ? -digits : digits, scale: fraction.length }
}

export function exactText({ digits, scale }: Exact): string {
  const text = String(abs(digits)).padStart(scale + 1, '0')
  if (text.length > MAX_DIGITS) throw new SqlError('22003', `a number may have ${MAX_DIGITS} digits`)
  const point = text.length - scale
  return `${digits < 0n ? '-' : ''}${text.slice(0, point)}${scale === 0 ? '' : `.${text.slice(point)}`}`
}

/** Rounds half away from zero. */
export const rescale = ({ digits, scale }: Exact, to: number): Exact => ({
  digits: to >= scale ? digits * ten(to - scale) : roundedQuotient(digits, ten(scale - to)),
  scale: to,
})

function roundedQuotient(a: bigint, b: bigint): bigint {
  const size = (2n * abs(a) + abs(b)) / (2n * abs(b))
  return a < 0n === b < 0n ? size : -size
}

/** Whether it has at most this many digits. */
export const fits = ({ digits }: Exact, precision: number): boolean => abs(digits) < ten(precision)

/** `sign` is one of + − * / %. A divisor is not zero. */
export function calculate(sign: string, a: Exact, b: Exact): Exact {
  if (sign === '*') return { digits: a.digits * b.digits, scale: a.scale + b.scale }
  const common = Math.max(a.scale, b.scale)
  const x = rescale(a, common).digits
  const y = rescale(b, common).digits
  if (sign !== '/') return { digits: sign === '+' ? x + y : sign === '-' ? x - y : x % y, scale: common }
  const scale = Math.max(common, quotientScale(a, b))
  return { digits: roundedQuotient(x * ten(scale), y), scale }
}

/** PostgreSQL gives a quotient at least 16 significant digits, estimated in base 10,000 (numeric.c, select_div_scale). */
function quotientScale(a: Exact, b: Exact): number {
  const x = leadingGroup(a)
  const y = leadingGroup(b)
  return 16 - 4 * (x.weight - y.weight - Number(x.group <= y.group))
}

function leadingGroup({ digits, scale }: Exact): { weight: number; group: number } {
  if (digits === 0n) return { weight: 0, group: 0 }
  const text = String(abs(digits))
  const exponent = text.length - scale - 1
  const weight = Math.floor(exponent / 4)
  return { weight, group: Number(text.padEnd(4, '0').slice(0, exponent - 4 * weight + 1)) }
}
