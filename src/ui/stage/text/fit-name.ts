import { ownName, pageLabels } from '../../../base/names.ts'
import { textWidth } from './measure.ts'

const serverNames = (): string[] =>
  Object.entries(pageLabels().names).flatMap(([id, name]) => (id.startsWith('n') ? name : []))

/** How much wider than an id the servers' own names are, up to `most`. */
export const roomForNames = (size: number, most = 7 * size): number =>
  Math.min(most, Math.max(0, ...serverNames().map((name) => Math.ceil(textWidth(name, size, 700) - size))))

/** A server's own name, or else its id. A name that is too wide loses the first word if all share it, then its middle. */
export function fitName(id: string, width: number, size: number): string {
  const name = ownName(id)
  const fits = (text: string) => textWidth(text, size, 700) <= width
  if (name === undefined || fits(name)) return name ?? id
  const [first = ''] = /^.+?[-_. ](?=.)/.exec(name) ?? []
  const rest = serverNames().every((one) => one.startsWith(first)) ? name.slice(first.length) : name
  const letters = Array.from(rest)
  const last = letters.pop()
  const shorter = letters.map((_, i) => `${letters.slice(0, i + 1).join('')}…${last}`)
  return [...shorter, rest].findLast(fits) ?? `${letters[0] ?? ''}${last}`
}

/** A server's name in at most so many lines. It breaks between its words if it can, and is shortened only if it must. */
export function nameLines(id: string, width: number, size: number, most: number): string[] {
  const name = ownName(id) ?? id
  const fits = (text: string) => textWidth(text, size, 700) <= width
  const fill = (parts: string[]) => {
    const lines: string[] = []
    for (const part of parts) lines.push(lines[0] && fits(lines.at(-1) + part) ? lines.pop() + part : part)
    return lines
  }
  const choices = name === id ? [] : [name.split(/(?<=[-_. ])/), Array.from(name)].map(fill)
  return choices.find((lines) => lines.length <= most && lines.every(fits)) ?? [fitName(id, width, size)]
}
