import { ownName, ownNamesNow } from '../../../base/names.ts'
import { textWidth } from './measure.ts'

const serverNames = (): string[] =>
  Object.entries(ownNamesNow()).flatMap(([id, name]) => (id.startsWith('n') ? name : []))

/** How much wider than an id the servers' own names are, up to `most`. */
export const roomForNames = (size: number, most = 7 * size): number =>
  Math.min(most, Math.max(0, ...serverNames().map((name) => Math.ceil(textWidth(name, size, 700) - size))))

/** A server's own name, or else its id. If that is too wide, a short form that no other server has, or only “…”. */
export function fitName(id: string, width: number, size: number): string {
  const name = ownName(id)
  return name === undefined ? id : shortened(name, (text) => textWidth(text, size, 700) <= width)
}

/** Shortens the longest name in a text, because a cut-off end could leave only what all names share. */
export function withShortName(text: string, fits: (text: string) => boolean): string {
  const [name] = serverNames()
    .filter((one) => one.length > 3 && text.includes(one))
    .toSorted((a, b) => b.length - a.length)
  if (name === undefined) return text
  const put = (short: string) => text.replace(name, () => short)
  return fits(put('…')) ? put(shortened(name, (short) => fits(put(short)))) : text
}

function shortened(name: string, fits: (text: string) => boolean): string {
  if (fits(name)) return name
  const taken = new Set(serverNames().flatMap((one) => (one === name ? [] : shortForms(one))))
  return shortForms(name).find((form) => !taken.has(form) && fits(form)) ?? '…'
}

/** From the best to the worst: without a first word that all share, then without its middle or its start. */
function shortForms(name: string): string[] {
  const [first = ''] = /^.+?[-_. ](?=.)/.exec(name) ?? []
  const rest = name.slice(first.length)
  const isShared = serverNames().every((one) => one.startsWith(first))
  return (isShared ? [rest] : [name, rest]).flatMap((whole) => {
    const letters = Array.from(whole)
    const last = letters.pop()
    const heads = letters.map((_, i) => `${letters.slice(0, letters.length - i).join('')}…${last}`)
    const tails = letters.slice(2).map((_, i) => `…${letters.slice(i + 2).join('')}${last}`)
    return [whole, ...heads, ...tails, `${letters[0] ?? ''}${last}`]
  })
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
