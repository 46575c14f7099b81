import { ownName, ownNamesNow, who, whoAll } from '../../../base/names.ts'
import { textWidth } from './measure.ts'

const serverNames = (): string[] => whoAll(Object.keys(ownNamesNow()).filter((id) => id.startsWith('n')))

/** How much wider than an id the servers' own names are, up to `most`. */
export const roomForNames = (size: number, most = 7 * size): number =>
  Math.min(most, Math.max(0, ...serverNames().map((name) => Math.ceil(textWidth(name, size, 700) - size))))

/** A server's own name, or else its id. If that is too wide, a short form that no other server has, or only “…”. */
export function fitName(id: string, width: number, size: number): string {
  return ownName(id) === undefined ? id : shortened(who(id), (text) => textWidth(text, size, 700) <= width)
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
  const names = [name, ...serverNames().filter((one) => one !== name)]
  const cores = withoutShared(names.map((one) => one.match(WORD) ?? []))
  const inWords = PARTS.map(([from, to]) => cores.map((words) => joined(words.slice(from, to))))
  const [own = [], ...others] = cores.map((words) => [words, words.slice(1)].map(joined).flatMap(inLetters))
  const taken = new Set([...names, ...others.flat()])
  const forms = [
    ...inWords.flatMap((all) => (new Set(all).size === names.length ? all.slice(0, 1) : [])),
    ...own.filter((form) => !taken.has(form)),
  ]
  // A short form must not pass for an id.
  return forms.find((form) => !/^[nc]\d+$/.test(form) && fits(form)) ?? '…'
}

/** A word with the signs after it, or the letters before a number. */
const WORD = /(?:\d+|[^-_. \d]+)[-_. ]*/g
/** All words, the last two, the last, and the first. */
const PARTS = [[0], [-2], [-1], [0, 1]]

const joined = (words: readonly string[]): string => words.join('').replace(/[-_. ]+$/, '')

/** Leaves out the words with which all names end or begin. */
function withoutShared(names: string[][]): string[][] {
  const share = (at: number) => names.every((words) => words.length > 1 && words.at(at) === names[0]?.at(at))
  if (share(-1)) return withoutShared(names.map((words) => words.slice(0, -1)))
  return share(0) ? withoutShared(names.map((words) => words.slice(1))) : names
}

/** From the longest: `fr…1`, `…a-1`, `f1`. */
function inLetters(name: string): string[] {
  const letters = Array.from(name)
  const last = letters.pop()
  const heads = letters.map((_, i) => `${letters.slice(0, letters.length - i).join('')}…${last}`)
  const tails = letters.slice(2).map((_, i) => `…${letters.slice(i + 2).join('')}${last}`)
  return last === undefined
    ? []
    : [...heads, ...tails, `${letters[0] ?? ''}${last}`, `${letters[0] ?? ''}${last}`.toUpperCase()]
}

/** A server's name in at most so many lines. It breaks between its words if it can, and is shortened only if it must. */
export function nameLines(id: string, width: number, size: number, most: number): string[] {
  const name = ownName(id) ? who(id) : id
  const fits = (text: string) => textWidth(text, size, 700) <= width
  const fill = (parts: string[]) => {
    const lines: string[] = []
    for (const part of parts) lines.push(lines[0] && fits(lines.at(-1) + part) ? lines.pop() + part : part)
    return lines
  }
  const choices = name === id ? [] : [name.split(/(?<=[-_. ])/), Array.from(name)].map(fill)
  return choices.find((lines) => lines.length <= most && lines.every(fits)) ?? [fitName(id, width, size)]
}
