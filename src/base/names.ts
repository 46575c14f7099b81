/*
 * Text is written once and read in two ways. The page shows names: “Ada”. Files, the API and the command line keep the
 * ids: “c1”. A sentence marks each id with `who`, so text that only looks like an id is never touched.
 */

/** The name of a process on the page. */
export interface Namer {
  (id: string): string
  /** The names that the user has chosen. */
  own?: () => readonly string[]
}

/** A text with its other wording. */
export interface Worded {
  text: string
  /** From the page's engine: the text with names, if it differs. */
  named?: string
  /** On the page, where `text` has the names: the text with ids, if it differs. */
  withIds?: string
}

let current: Namer | null = null
/** Whether text carries both wordings. */
let isBoth = false

/** Sets the names of all text from now on. Only the page calls it. */
export function setNames(namer: Namer): void {
  current = namer
}

/**
 * Writes text with these names, or with ids for null. `write` must be synchronous.
 * @param both For text that cannot be written twice, such as a monitor's. `splitWordings` takes it apart.
 */
export function withNames<T>(namer: Namer | null, write: () => T, both = false): T {
  const outer = current
  const wasBoth = isBoth
  current = namer
  isBoth = both
  try {
    return write()
  } finally {
    current = outer
    isBoth = wasBoth
  }
}

/**
 * Marks a process id in a text: its name on the page, and `plain` elsewhere. `who(id, 'Client c1')` is “Ada” or
 * “Client c1”. A protocol must not call it, because a run may not depend on who reads it.
 */
export function who(id: string, plain = id): string {
  const name = current?.(id) ?? id
  return name === id ? plain : onPage(name, plain)
}

/** Whether a text begins with one of the user's names, which keeps its small letter at the start of a sentence. */
export const startsWithName = (text: string): boolean =>
  current?.own?.().some((name) => text.startsWith(name) && !/^\p{L}/u.test(text.slice(name.length))) ?? false

/** Chooses between the page's wording and that of files, the API and the command line. */
export const onPage = (page: string, plain: string): string =>
  current === null ? plain : isBoth ? `\uFDD0${page}\uFDD1${plain}\uFDD2` : page

/** Unicode reserves these noncharacters for a program's internal use. */
const BOTH = /\uFDD0([^\uFDD1]*)\uFDD1([^\uFDD2]*)\uFDD2/g

/** The plain wording of a text that carries both, and the page's if it differs. */
export function splitWordings(both: string): Worded {
  const text = both.replaceAll(BOTH, '$2')
  return text === both ? { text } : { text, named: both.replaceAll(BOTH, '$1') }
}

/** A write: `x = 8` on the page, and `x ← 8` elsewhere. */
export const writeText = (key: string, value: string): string => `${key} ${onPage('=', '←')} ${value}`

/** “c1 is Ada”, for each id in these lines that has a name. */
export function legendOf(lines: readonly string[], names: Readonly<Record<string, string>>): string[] {
  const words = new Set(lines.join(' ').match(/[\w-]+/g))
  return Object.entries(names).flatMap(([id, name]) => (words.has(id) ? `${id} is ${name}` : []))
}

/*
 * The user's own names for processes. Labs write a server's id into their sentences without `who`, so these names are
 * put in last, where a text is measured, shown or saved.
 */

export interface Labels {
  /** By id. */
  readonly names: Readonly<Record<string, string>>
  /** Replaces the ids in a text. Doing so twice changes nothing more. */
  readonly apply: (text: string) => string
  /** The same for equal labels, and empty without names. */
  readonly key: string
}

export const NO_LABELS: Labels = { names: {}, apply: (text) => text, key: '' }

let shown = NO_LABELS

/** Only the page calls it. */
export const setLabels = (labels: Labels): void => void (shown = labels)

export const pageLabels = (): Labels => shown

/** A text with the own names of the page's run. Anything else, such as a missing text, stays as it is. */
export const labelled = <T>(text: T): T | string => (typeof text === 'string' ? shown.apply(text) : text)

export const ownName = (id: string): string | undefined =>
  Object.hasOwn(shown.names, id) ? shown.names[id] : undefined

/** What the page calls a process. Unlike `labelled`, it names a server whose id is also a key or value. */
export const shownName = (id: string): string => ownName(id) ?? who(id)
