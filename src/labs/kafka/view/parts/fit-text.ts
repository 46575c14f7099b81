import { textWidth } from '../../../../ui/stage/scene/plan.ts'

export const SMALLEST = 14

/** The text at the largest size that fits. At the smallest size it takes up to `most` lines, and is then cut off. */
export function fitText(text: string, width: number, largest: number, most = 1): { lines: string[]; size: number } {
  const size = Math.floor(Math.min(largest, width / Math.max(1, textWidth(text, 1))))
  if (size >= SMALLEST) return { lines: [text], size }
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const joined = `${lines.at(-1)} ${word}`
    if (lines.length >= most || (lines.length > 0 && textWidth(joined, SMALLEST) <= width)) lines.splice(-1, 1, joined)
    else lines.push(word)
  }
  return { lines: lines.map((line) => shorten(line, width)), size: SMALLEST }
}

/** The estimate of a width is generous, so a text may exceed it by a tenth. */
function shorten(text: string, width: number): string {
  const share = (1.1 * width) / textWidth(text, SMALLEST)
  const letters = Array.from(text)
  return share >= 1 ? text : `${letters.slice(0, Math.max(1, letters.length * share - 1.5)).join('')}…`
}
