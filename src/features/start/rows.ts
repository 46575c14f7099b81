import { isMapping } from '../../base/formats/json.ts'
import { cellsOf, type Listener, quoted, readLines, ROLE } from '../../base/typed/lines.ts'

/** Any value of a file as it would be typed. `between` separates the rows of a mapping or of a list of rows. */
export function typedText(value: unknown, between = '; '): string {
  if (isMapping(value))
    return Object.entries(value)
      .map(([name, one]) => `${name}: ${typedText(one, ', ')}`)
      .join(between)
  if (!Array.isArray(value)) return String((value as string | number | null | undefined) ?? '')
  const items = value.map((one) => typedText(one ?? '_', ', '))
  return items.join(items.some((one) => one.includes(' ')) ? between : ' ')
}

export interface Row {
  /** Null if the line does not begin with a name. */
  name: string | null
  /** What follows the name. */
  text: string
  /** The whole line. */
  whole: string
}

/** What a row holds: one `word`, so that a line of words has a row for each, or several `words`. */
export type RowForm = 'word' | 'words'

const WORD = String.raw`\p{L}[^\s:=,;|()[\]{}<⟨]*`
const NAME = new RegExp(
  [
    String.raw`^[| ]*(?:(?<role>(?:${ROLE}) [#(]?\d+\)?|(?:${ROLE}|follower) \(?[a-z]\)?(?= *[:=|\t]| [[(]?\d))(?![\w.*])`,
    String.raw`(?<counted>\p{L}+ #?\d+(?= *[:=])|follower \d+(?= *[|\t]))`,
    String.raw`\(?(?<word>${WORD})\)?`,
    String.raw`(?<number>\d+(?: *(?=:)|[.)](?= ))|\(\d+\)(?= +\d)))`,
  ].join('|') + String.raw`(?: ?(?<remark>\((?:leader|follower|candidate)\)))? *(?:[:=,|\t]|->|→)?`,
  'iu',
)

/** Splits `n1: 1 2`, `Server 1 = 1 2`, `1. 1 2` or `(a) 1 2` into the name and the rest. */
export function splitRow(line: string, listener: Listener): Row {
  const whole = line.trim().replace(/^\|(.*?)\|?$/, '$1')
  const found = NAME.exec(whole)
  if (found === null) return { name: null, text: whole, whole }
  const { role, counted, word, number, remark } = found.groups ?? {}
  const name = (role ?? counted ?? word ?? number ?? '').replaceAll(/[()]|(?<=\d)[. ]+$/g, '')
  if (remark !== undefined) listener.note(`skipped ${quoted(remark)} after ${name}`)
  return {
    name,
    text: whole
      .slice(found[0].length)
      .replace(/(?<![\s,|])[\s,|]+$/, '')
      .trim(),
    whole,
  }
}

/** The rows of a typed table, and the words of its head. */
export function readRows(text: string, form: RowForm, listener: Listener): { rows: Row[]; columns: string[] } {
  const { lines, columns } = readLines(text, listener)
  const texts = lines.map((one) => one.text)
  const inGrid = texts.filter((one) => /;./.test(one) || /^\p{L}[\p{L}\d]*;$/u.test(one))
  const isGrid =
    inGrid.length > 0 &&
    (texts.length > 1 || columns.length > 0) &&
    inGrid.every(
      (one) => /^(?:\p{L}+ )?[^\s;]+;(?! )|^\p{L}+ ?\d+; \d|^\d+: /u.test(one) && !/; *[\p{L}\d]+ ?:/u.test(one),
    )
  const pieces = texts
    .flatMap((one) => (isGrid ? one.replace(/;+$/, '').replaceAll(';', '|') : one.split(';')))
    .filter((one) => !/^\s*[[\]{}]?\s*$/.test(one))
    .flatMap(splitAtNames)
  const [only = ''] = pieces
  const sideBySide = pieces.length === 1 ? splitSideBySide(only.trim(), form, listener) : null
  if (sideBySide !== null) {
    listener.note(`read the line as ${sideBySide.length} rows: ${sideBySide.map(quoted).join(', ')}`)
    return { rows: sideBySide.map((whole) => ({ name: null, text: whole, whole })), columns }
  }
  const rows = pieces.map((one) => splitRow(one, listener))
  // `S1 - 1 1`
  if (rows.every(({ name, text: rest }) => name !== null && /^[-–—] +\d/.test(rest)))
    return { rows: rows.map((row) => ({ ...row, text: row.text.slice(1).trim() })), columns }
  if (rows.some(({ name }) => name !== null))
    return { rows: rows.filter((row) => !/^[\s,|]*$/.test(row.whole)), columns }
  if (/\S[ \t\r]*\n[ \t\r]*\n\s*\S/.test(text)) listener.note('skipped an empty line; write - for an empty row')
  const crowded = rows.find(({ whole }) => /[|\t]/.test(whole) && hasGroups(cellsOf(whole).filter(Boolean)))
  if (crowded !== undefined && columns.length < 2)
    listener.refuse(`expected one row in each line, as in “1 1 2”, found ${quoted(crowded.whole)}`)
  return { rows, columns }
}

/** Splits at each match of `separator` that is outside all brackets. */
function splitOutside(text: string, separator: RegExp): string[] {
  let depth = 0
  const masked = text.replaceAll(/[^]/g, (one) => {
    if ('([{<⟨'.includes(one)) depth++
    const isInside = depth > 0
    if (')]}>⟩'.includes(one) && isInside) depth--
    return isInside ? '?' : one
  })
  const cuts = [...masked.matchAll(separator)]
  return [0, ...cuts.map((cut) => cut.index + cut[0].length)].map((from, i) => text.slice(from, cuts[i]?.index).trim())
}

/** `n1: 1 1, n2: 1` is two rows. `n1: latte n1:2, n2:1` is one, and so is `g1: g3: dead`. */
function splitAtNames(line: string): string[] {
  const label = String.raw`(?:(?:${ROLE}) (?:\d+|[a-z]) ?[:=]|\p{L}+\d+ ?[:=]|\p{L}+:|\d+:(?!\d))`
  const text = line.trim().replace(/^\{(.*:.*)\}$/, '$1')
  const pieces = (gap: string) => splitOutside(text.trim(), new RegExp(`${gap}(?<!(?:${ROLE}) )(?=${label})`, 'giu'))
  const isRows = (all: string[], rest: string) =>
    all.length > 1 && all.every((one) => new RegExp(`^${label} ?${rest}`, 'iu').test(one))
  const byCommas = pieces(String.raw`[,|/\t] {0,9}`)
  const bySpaces = pieces(String.raw`,?\s`)
  if (isRows(byCommas, '[^:]*(?:[[({].*)?$')) return byCommas
  return isRows(bySpaces, String.raw` *[\d[(]`) ? bySpaces : [line]
}

const hasGroups = (cells: readonly string[]): boolean =>
  cells.length > 1 && cells.some((cell) => /[^\s,][\s,]+[^\s,]/.test(cell))

/** The rows of a line such as `2 2 3`, `1 1 | 1 2` or `[[1,1],[1]]`. Null if it is one row. */
function splitSideBySide(line: string, form: RowForm, listener: Listener): string[] | null {
  const text = line.replace(/^\|(.*)\|$/, '$1').trim()
  if (form === 'word') {
    const bare = text.replace(/^[[(<⟨{](.*)[\])>⟩}]$/, '$1')
    const words = bare.split(/[,|\t]/.test(bare) ? /[,|\t]/ : / +/).map((word) => word.trim())
    const isNamed =
      /[:=]/.test(text) ||
      (words.length === 2 &&
        /^(?:\p{L}+\d+ |(?:server|node) |(?!none|nil|null)\(?\p{L}+\)? \d)/iu.test(words.join(' ')))
    return words.length > 1 && !isNamed ? words : null
  }
  if (!/^(?:[\d[(<⟨{_∅⊥–—-]|none\b)/i.test(text) || /^(?:\(?\d+(?::|[.)] \d)|\(\p{L}+\))/u.test(text)) return null
  const [, nested] = /^[[{]\s*([[(].*[\])])\s*[\]}]$/.exec(text) ?? []
  if (nested !== undefined && !/^[^[]*\]/.test(nested)) return splitOutside(nested, /,\s*|\s+/g)
  const split = (separator: RegExp) => splitOutside(text, separator)
  const byGaps = split(/ {2}/g)
  const byCommas = split(/, /g)
  const bySpaces = split(/(?<!,) (?!,)/g)
  const found = [
    ...[/\|/g, /\t/g, /\//g, / {3,}/g].map(split),
    // One double space may be a slip, and `4, value 30` is one proposal.
    byGaps.length > 2 || byGaps.every((cell) => cell.includes(' ')) ? byGaps : [],
    /^[\d.]+, \p{L}/u.test(text) ? [] : byCommas,
    ...[split(/,/g), bySpaces].filter((cells) => cells.every((cell) => /^[[(<⟨].*[\])>⟩]$/.test(cell))),
  ].find(hasGroups)
  if (found === undefined && /^[\d, ]+$/.test(text) && /\d,\d/.test(text) && /\d \d/.test(text))
    listener.refuse(`expected a semicolon between rows, as in “1 1 2; 1 1”, found ${quoted(text)}`)
  return found ?? null
}

/** Whether rows begin with names. `n1; n2; n2` are values, and so are `1 X; none`. */
export function areNamed(rows: readonly Row[], listener: Listener): boolean {
  const unnamed = rows.find(({ name }) => name === null)
  const word = rows.map(({ name }) => name).find((name, i, all) => name !== null && all.indexOf(name) < i)
  const next = rows.flatMap(({ name, whole }) => (name === word ? (/^\p{L}+ (\d+) /u.exec(whole)?.[1] ?? []) : []))
  if (new Set(next).size > 1)
    listener.refuse(`expected a colon after each name, as in “${word} ${next[0]}: …”, found “${word} ${next[0]}”`)
  // `y = latte t=5` begins with a key.
  if (rows.every(({ whole }) => /^[xyz] ?= ?\p{L}/u.test(whole))) return false
  if (unnamed === undefined) return rows.some(({ name, whole }) => name !== whole)
  if (rows.some(({ name, text }) => name !== null && /\d/.test(text) && !/^(?:none|nil|null|empty)$/i.test(name)))
    listener.refuse(`expected a name at the start of each row, as in “S1: …”, found ${quoted(unnamed.whole)}`)
  return false
}

/** Refuses a head such as `Server | Term | Log`, whose columns would run together. A cell may have parts. */
export function checkColumns(columns: readonly string[], listener: Listener): void {
  const parts =
    /^(?:(?:\w+ )?(?:ballot|round|proposal|number)\|(?:\w+ )?value|value\|(?:version|vector|timestamp|clock)[ \w]*|member\|stat\w+\|incarnation)$/i
  if (columns.length > 1 && !parts.test(columns.join('|')))
    listener.refuse(
      `expected one column beside the names, found ${quoted(columns.join(', '))}; put each into its own field`,
    )
}
