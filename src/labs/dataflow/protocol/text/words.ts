import { CAPITALS, HAN, LETTERS, SHIFTS } from './unicode.ts'

const numbers = (table: string): number[] => table.split(' ').map((digits) => Number.parseInt(digits, 36))

function pointsOf(gaps: string): number[] {
  let point = 0
  return numbers(gaps).map((gap) => (point += gap))
}

const [letters, han, shifts] = [pointsOf(LETTERS), pointsOf(HAN), numbers(SHIFTS)]
const small = new Map(pointsOf(CAPITALS).map((point, i) => [point, point + (shifts[i] ?? 0)]))

/** A point is inside a range if an odd number of edges is at or below it. */
function isIn(edges: readonly number[], point: number): boolean {
  let [low, high] = [0, edges.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((edges[middle] as number) <= point) low = middle + 1
    else high = middle
  }
  return low % 2 === 1
}

const joins = (point: number): boolean => isIn(letters, point) && !isIn(han, point)

/** The words of a text with their offsets: runs of letters and marks with inner apostrophes, or one Han character. */
export function scan(text: string, keepCapitals = false): { word: string; at: number }[] {
  const found: { word: string; at: number }[] = []
  let open: { word: string; at: number } | null = null
  let at = 0
  for (const letter of text) {
    const point = letter.codePointAt(0) as number
    if (joins(point)) {
      if (open === null) found.push((open = { word: '', at }))
      open.word += keepCapitals ? letter : String.fromCodePoint(small.get(point) ?? point)
    } else if (open !== null && (letter === "'" || letter === '’') && joins(text.codePointAt(at + 1) ?? 0)) {
      open.word += "'"
    } else {
      open = null
      if (isIn(han, point)) found.push({ word: letter, at })
    }
    at += letter.length
  }
  return found
}

export const wordsOf = (text: string, keepCapitals = false): string[] =>
  scan(text, keepCapitals).map(({ word }) => word)

export type Row = readonly [word: string, count: number]

export function addUp(rows: Iterable<Row>, into = new Map<string, number>()): Map<string, number> {
  for (const [word, count] of rows) into.set(word, (into.get(word) ?? 0) + count)
  return into
}

export const pairsOf = (words: readonly string[]): Row[] => words.map((word) => [word, 1])
export const totalOf = (rows: Iterable<Row>): number => [...rows].reduce((sum, [, count]) => sum + count, 0)
export const commonestFirst = (rows: Iterable<Row>): Row[] =>
  [...rows].toSorted((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1))
