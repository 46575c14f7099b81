/** RFC 4180, for a file in UTF-8. */
export const csvText = (rows: readonly (readonly (string | number | null)[])[]): string =>
  rows.map((row) => `${row.map(csvCell).join(',')}\r\n`).join('')

/** Excel keeps 32,767 characters of a cell. */
const MAX_CELL = 30_000

/**
 * An apostrophe keeps a spreadsheet from taking text for a formula. It also follows a semicolon, at which Excel splits
 * cells in many countries.
 */
function csvCell(value: string | number | null): string {
  if (typeof value !== 'string') return String(value ?? '')
  const text = value
    .slice(0, MAX_CELL)
    .replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ')
    .replaceAll(/(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g, "$1'")
  return `"${text.replaceAll('"', '""')}"`
}
