/**
 * Parses a typed number, or returns NaN. Accepts a decimal comma or point, and thousands separators. `1,500` is 1500,
 * matching the page's own format; `0,500` and `1,5` are decimals.
 */
export function readDecimal(text: string): number {
  const plain = text
    .normalize('NFKC')
    .trim()
    .replace('−', '-')
    .replaceAll(/(?<=\d)[\s_'’](?=\d{3}(?!\d))/g, '')
  const written = withPoint(plain)
  return /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(written) ? Number(written) : Number.NaN
}

/** Normalises to a decimal point with no other separators. */
function withPoint(text: string): string {
  const marks = text.match(/[.,]/g) ?? []
  const last = marks.at(-1)
  if (last === undefined) return text
  const isMixed = marks.some((mark) => mark !== last)
  if (!isMixed && isGrouped(text, marks.length, last)) return text.replaceAll(last, '')
  const whole = text.slice(0, text.lastIndexOf(last))
  const fraction = text.slice(text.lastIndexOf(last) + 1)
  if (marks.length === 1) return `${whole}.${fraction}`
  return GROUPS.test(whole) && !whole.includes(last) ? `${whole.replaceAll(/[.,]/g, '')}.${fraction}` : text
}

const GROUPS = /^[+-]?[1-9]\d{0,2}([.,]\d{3})+$/

/** A single point is always a decimal point. */
const isGrouped = (text: string, count: number, mark: string): boolean =>
  GROUPS.test(text) && (count > 1 || mark === ',')
