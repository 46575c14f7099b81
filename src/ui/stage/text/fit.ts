import { withShortName } from './fit-name.ts'
import { type Font, textWidth } from './measure.ts'

/** A text, or several wordings of it from the longest to the shortest. */
export type Wordings = string | readonly string[]

/** The smallest size of text on a stage. A phone's is one less. */
export const LEAST_SIZE = 14

const listOf = (texts: Wordings): readonly string[] => (typeof texts === 'string' ? [texts] : texts)

/** The first wording that fits on one line. If none does, the last one is cut off with “…”. */
export function fitLine(texts: Wordings, width: number, size: number, font?: Font): string {
  const fits = (text: string) => textWidth(text, size, font) <= width
  const all = listOf(texts)
  const text = all.find(fits) ?? withShortName(all.at(-1) ?? '', fits)
  if (fits(text)) return text
  // No letter is narrower than a fifth of the size, which bounds the work for a long text.
  const letters = Array.from(text).slice(0, Math.max(1, Math.ceil((5 * width) / size)))
  const cut = () => `${letters.join('').trimEnd()}…`
  while (letters.length > 1 && !fits(cut())) letters.pop()
  return fits(cut()) ? cut() : letters.join('')
}

/** Breaks a text at `\n`, and at spaces into lines of about equal length. A word that is too wide stays whole. */
export function wrapText(text: string, width: number, size: number, font?: Font): string[] {
  return text.split('\n').flatMap((part) => {
    const fill = (most: number) => {
      const lines: string[] = []
      for (const word of part.split(' ')) {
        const longer = `${lines.at(-1)} ${word}`
        if (lines.length > 0 && textWidth(longer, size, font) <= most) lines[lines.length - 1] = longer
        else lines.push(word)
      }
      return lines
    }
    const greedy = fill(width)
    const even = fill(Math.min(width, textWidth(part, size, font) / greedy.length + 2 * size))
    return even.length === greedy.length ? even : greedy
  })
}

export interface Fit {
  width: number
  /** The size if there is room. */
  size: number
  /** The size that the text may shrink to. */
  least?: number | undefined
  /** The most lines that it may take. One by default. */
  lines?: number | undefined
  font?: Font | undefined
}

/** Makes a text fit: it shrinks, then wraps, then gives way to the next wording. The last one is cut off. */
export function fitText(texts: Wordings, fit: Fit): { lines: string[]; size: number } {
  const { width, least = LEAST_SIZE, lines: most = 1, font } = fit
  const widest = (lines: string[], size: number) => Math.max(...lines.map((line) => textWidth(line, size, font)))
  let lines: string[] = []
  for (const text of listOf(texts)) {
    lines = text.split('\n')
    const size = Math.min(Math.max(least, fit.size), Math.floor(width / (widest(lines, 1) || Number.MIN_VALUE)))
    if (size >= least && lines.length <= most) return { lines, size }
    lines = wrapText(text, width, least, font)
    if (lines.length <= most && widest(lines, least) <= width) return { lines, size: least }
  }
  const kept = lines.length > most ? [...lines.slice(0, most - 1), lines.slice(most - 1).join(' ')] : lines
  return { lines: kept.map((line) => fitLine(line, width, least, font)), size: least }
}
