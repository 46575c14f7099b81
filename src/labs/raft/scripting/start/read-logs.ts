import type { Given, ProcessId } from '../../../../kit/index.ts'
import { HIGHEST_TERM } from './open-terms.ts'

export const MOST_ENTRIES = 40

export const isBlank = ({ text }: Given): boolean => /^([-–—_.·∅]*|none|nobody|null|empty)$/i.test(text)

const PAIR = /[<⟨〈{([] *(\d+)[ ,]+(\d+) *[>⟩〉})\]]|(?<![\d,])(\d+),(\d+)(?!,?\d)/g

/** Reads the term of each entry. A lone `<1,1>` is two terms, unless another log is a list of pairs. */
export function readLogs(field: Given, servers: readonly ProcessId[]): Record<ProcessId, number[]> {
  const rows = field.perServer(servers, (row) => {
    const pairs = pairsIn(row)
    return { row, pairs, terms: pairs.length > 1 ? null : readTerms(row) }
  })
  const paired = Object.values(rows).filter(({ pairs }) => pairs.length > 0)
  const hasList = paired.some(({ pairs }) => pairs.length > 1)
  // The index is the side that counts from 1 in every log.
  const side = [1, 0].find(
    (at) => hasList && paired.every(({ pairs }) => pairs.every((pair, i) => Number(pair[at]) === i + 1)),
  )
  if (side !== undefined) field.note(`read each pair as ${side === 1 ? 'term and index' : 'index and term'}`)
  else if (hasList) field.note('read every number as a term, because no side of the pairs counts 1, 2, 3 like an index')
  return Object.fromEntries(
    Object.entries(rows).map(([id, { row, pairs, terms }]) => [
      id,
      side === undefined || pairs.length === 0
        ? (terms ?? readTerms(row))
        : readTerms(row.part(pairs.map((pair) => pair[1 - side]).join(' '))),
    ]),
  )
}

/** Empty unless the row holds only pairs of numbers. */
const pairsIn = ({ text }: Given): string[][] =>
  /^[\s,;|[\]]*$/.test(text.replaceAll(PAIR, ''))
    ? [...text.matchAll(PAIR)].map((pair) => pair.slice(1).filter(Boolean))
    : []

/** Blanks at the end are a table's empty cells. Any other is a hole. */
function readTerms(row: Given): number[] {
  if (/[:=]|\d[\s,]+\d+[\])][\s,]*[[(]/.test(row.text)) row.expected('only the term of each entry')
  if (/\d \d/.test(row.text) && /\d *[|;\t] *\d/.test(row.text)) row.note('all its cells are one log')
  if (/\d\t{2,}\d/.test(row.text)) row.note('skipped an empty cell; write _ for a hole')
  const log = row
    .part(row.text.replaceAll(/(?<=[,|]) *(?=[,|].*\d)/g, '_'))
    .words(MOST_ENTRIES, 'entries')
    .map((one) => (isBlank(one) ? 0 : one.integer(1, HIGHEST_TERM, 'a term')))
  return log.slice(0, log.findLastIndex((term) => term > 0) + 1)
}
