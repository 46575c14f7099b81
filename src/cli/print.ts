import { styleText } from 'node:util'
import { currentIo } from './io.ts'

/**
 * Sanitizes a line that may contain user text. Replaces control characters, which terminals interpret. GitHub's runners
 * treat a leading `::` (even after spaces) and any `##[` as commands (actions/runner, ActionCommand.cs), so these are
 * escaped with a zero-width space.
 */
export const lineText = (text: string): string =>
  text
    .replaceAll(/\r\n|[\t\n\r\u0085\u2028\u2029]/g, ' ')
    .replaceAll(/\p{Cc}/gu, '\uFFFD')
    .replace(/^(\s*)::/, '$1\u200B::')
    .replaceAll('##[', '##\u200B[')

export function print(...lines: readonly string[]): void {
  for (const line of lines) currentIo().out(`${withVerdictInColor(lineText(line))}\n`)
}

export const paint = (style: 'bold' | 'red' | 'green' | 'cyan', text: string): string =>
  currentIo().hasColors ? styleText(style, text, { validateStream: false }) : text

/** Reports begin a line with its verdict. */
const withVerdictInColor = (line: string): string =>
  line
    .replace(/^(passed|held)\b/, (word) => paint('green', word))
    .replace(/(?<=^ *)(failed|violated|interrupted)\b/, (word) => paint('red', word))

/** Prints a text that may have several lines. */
export function printText(text: string): void {
  print(...text.split('\n'))
}

/** Prints a table with aligned columns. */
export function printTable(head: readonly string[], rows: readonly (readonly string[])[]): void {
  const widths = head.map((title, i) => rows.reduce((width, row) => Math.max(width, row[i]?.length ?? 0), title.length))
  for (const row of [head, ...rows])
    print(
      row
        .map((cell, i) => cell.padEnd(widths[i] as number))
        .join('  ')
        .trimEnd(),
    )
}

/** Prints a message, which may have several lines, to standard error. */
export function complain(message: string): void {
  currentIo().err(`${message.split('\n').map(lineText).join('\n')}\n`)
}

/** Prints one line of JSON, with bigints as strings. Escapes sequences that a terminal or CI runner would interpret. */
export function printJson(value: unknown): void {
  const plain = (_: string, part: unknown): unknown => (typeof part === 'bigint' ? String(part) : part)
  const text = JSON.stringify(value, plain).replaceAll('##[', String.raw`##\u005B`)
  const safe = text.replaceAll(/[\u007F-\u009F]/g, (sign) => String.raw`\u00${sign.charCodeAt(0).toString(16)}`)
  currentIo().out(`${safe}\n`)
}

/** Quotes a shell argument if necessary. On Windows, only double quotes work in both cmd.exe and PowerShell. */
export function shellWord(word: string, platform = process.platform): string {
  if (/^[\w./@:+-]+$/.test(word)) return word
  // Within double quotes, PowerShell would run `$(…)`.
  if (platform === 'win32') return /[$`"“”„]/.test(word) ? `'${word.replaceAll(/['‘’‚‛]/g, '$&$&')}'` : `"${word}"`
  return `'${word.replaceAll("'", String.raw`'\''`)}'`
}
