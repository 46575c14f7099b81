import { firstWhere } from '../../../../kit/index.ts'
import { CAPITALS, CASE_IGNORABLE, CASED, HAN, INVISIBLE, LETTERS, MARKS, SHIFTS } from './unicode.ts'

const numbers = (table: string): number[] => table.split(' ').map((digits) => Number.parseInt(digits, 36))

function pointsOf(gaps: string): number[] {
  let point = 0
  return numbers(gaps).map((gap) => (point += gap))
}

const shifts = numbers(SHIFTS)
const small = new Map(pointsOf(CAPITALS).map((point, i) => [point, point + (shifts[i] ?? 0)]))

/** A point is inside a range if an odd number of edges is at or below it. */
function isIn(edges: readonly number[], point: number): boolean {
  return firstWhere(0, edges.length, (i) => (edges[i] as number) > point) % 2 === 1
}

function setOf(table: string): (point: number) => boolean {
  const edges = pointsOf(table)
  return (point) => isIn(edges, point)
}

export const isLetterOrMark = setOf(LETTERS)
export const isHan = setOf(HAN)
const isMark = setOf(MARKS)
const isInvisible = setOf(INVISIBLE)
const isCased = setOf(CASED)
const isCaseIgnorable = setOf(CASE_IGNORABLE)

export const smallOf = (point: number): string => String.fromCodePoint(small.get(point) ?? point)

const CAPITAL_SIGMA = 0x3a3

/** Σ becomes ς after a cased letter, unless another follows (Unicode, §3.13, Final_Sigma). */
function lowerCase(word: string): string {
  const points = Array.from(word, (letter) => letter.codePointAt(0) as number)
  const meetsCased = (from: number, step: number): boolean => {
    let i = from + step
    while (isCaseIgnorable(points[i] ?? 0)) i += step
    return isCased(points[i] ?? 0)
  }
  return points
    .map((point, i) => (point === CAPITAL_SIGMA && meetsCased(i, -1) && !meetsCased(i, 1) ? 'ς' : smallOf(point)))
    .join('')
}

/** A word, and its offset in the text. */
export type Token = { word: string; at: number }

/**
 * The words of a text: a letter followed by letters and marks, or one Han character. Invisible characters end no word
 * (Unicode Annex 29, WB4). Of them only the joiners are spelling. Like an apostrophe, they count only inside a word.
 */
export function scan(text: string, keepCapitals = false): Token[] {
  const found: Token[] = []
  let open: Token | null = null
  let inner = ''
  let at = 0
  for (const letter of text) {
    const point = letter.codePointAt(0) as number
    if (isInvisible(point)) {
      if (inner === '' && (letter === '\u200C' || letter === '\u200D')) inner = letter
    } else if (isLetterOrMark(point) && !isHan(point) && (open !== null || !isMark(point))) {
      if (open === null) found.push((open = { word: letter, at }))
      else open.word += inner + letter
      inner = ''
    } else if (inner !== "'" && (letter === "'" || letter === '’')) inner = "'"
    else {
      open = null
      if (isHan(point)) found.push({ word: letter, at })
    }
    at += letter.length
  }
  if (!keepCapitals) for (const token of found) token.word = lowerCase(token.word)
  return found
}

export type Row = readonly [word: string, count: number]

export function addUp(rows: Iterable<Row>, into = new Map<string, number>()): Map<string, number> {
  for (const [word, count] of rows) into.set(word, (into.get(word) ?? 0) + count)
  return into
}

export const pairsOf = (words: readonly string[]): Row[] => words.map((word) => [word, 1])
export const totalOf = (rows: Iterable<Row>): number => [...rows].reduce((sum, [, count]) => sum + count, 0)
export const commonestFirst = (rows: Iterable<Row>): Row[] =>
  [...rows].toSorted((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1))
