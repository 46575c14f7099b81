import { sum } from 'd3'
import { type TableData, useShows } from '../../../../ui/index.ts'
import { kafkaPartition, keyHash } from '../../protocol/producer/key-partition.ts'
import { shownCopy } from '../../view-model/chosen.ts'
import { decisionsIn } from '../../view-model/decisions.ts'
import { firstNameOf, wordOf } from '../../view-model/names.ts'
import type { GroupView, KafkaView } from '../../view-model/view-types.ts'
import { fencedOf } from '../groups/shares.ts'
import type { Share } from '../../view-model/shares.ts'

/** The last cell of a row is its result. */
const rowsOf = (rows: readonly (readonly string[])[]) =>
  rows.map((cells) => ({
    cells: cells.map((text, i) => ({ text, plate: i === cells.length - 1 && { color: 'var(--gold)' } })),
  }))

const summed = (name: string, counts: number[]) => [name, ...counts, sum(counts)].map(String)

/** The numbers behind the rule that a beat shows. */
export function useRuleTable(view: KafkaView, group: GroupView, shares: readonly Share[]): TableData | undefined {
  const hasRemainders = useShows('remainders', false)
  const isIdempotent = useShows('idempotent', false)
  return [
    (useShows('hashes', false) || hasRemainders) && hashTable(shares, hasRemainders),
    useShows('lag', false) && lagTable(shares),
    useShows('work', false) && workTable(group, isIdempotent),
    useShows('sales', false) && salesTable(group, shares),
    useShows('epochs', false) && epochTable(view),
    useShows('decisions', false) && decisionTable(view),
  ].find((table) => table !== false)
}

function hashTable(shares: readonly Share[], hasRemainders: boolean): TableData {
  const keys = shares.flatMap(({ partition }) => shownCopy(partition)?.cells.flatMap(({ key }) => key ?? []) ?? [])
  const rows = [...new Set(keys)]
    .toSorted()
    .slice(0, 3)
    .map((key) => [key, `${keyHash(key)}`, hasRemainders ? `${kafkaPartition(key, shares.length)}` : '?'])
  return { heads: ['Key', 'Hash', `mod ${shares.length}`], rows: rowsOf(rows) }
}

const lagTable = (shares: readonly Share[]): TableData => ({
  heads: ['Log end', '', 'Committed', '', 'Lag'],
  rows: rowsOf(
    shares.map(({ partition: { highWatermark: end }, saved }) => [`${end}`, '−', `${saved}`, '=', `${end - saved}`]),
  ),
})

function workTable({ processed }: GroupView, isIdempotent: boolean): TableData {
  const done = Object.values(processed.records).flat().slice(-5)
  const charges = (most: number) => done.map(({ by }) => Math.min(most, by.length))
  return {
    heads: ['Bill', ...done.map(({ value }) => wordOf(value)), 'Sum'],
    rows: rowsOf([summed('add 1', charges(Infinity)), ...(isIdempotent ? [summed('set to 1', charges(1))] : [])]),
  }
}

/** Three ways to count the first partition's records: each processing, each offset once, and each key once. */
function salesTable({ processed }: GroupView, shares: readonly Share[]): TableData | false {
  const partition = shares.at(-1)?.partition
  if (partition === undefined) return false
  const done = processed.records[partition.id]?.filter(({ by }) => by.length > 0).slice(-4) ?? []
  const keys = done.map(
    ({ offset }) => shownCopy(partition)?.cells.find((cell) => cell.offset === offset)?.key ?? offset,
  )
  const always = done.map(({ by }) => by.length)
  const byOffset = done.map(() => 1)
  const byKey = keys.map((key, i) => Number(keys.indexOf(key) === i))
  return {
    heads: ['Count', ...done.map(({ value }) => wordOf(value)), 'Sales'],
    rows: rowsOf([summed('all', always), summed('by offset', byOffset), summed('by key', byKey)]),
  }
}

function epochTable(view: KafkaView): TableData | false {
  const { transactions } = view
  const own = transactions?.held[0]
  const current = transactions?.ids.find(({ id }) => id === own?.id)?.epoch
  if (own === undefined || current === undefined) return false
  const name = firstNameOf(own.client)
  const written = fencedOf(view, own.client) ? '✕ too low' : `${own.epoch ?? 'none'}`
  return {
    title: `${name}’s producer epoch`,
    rows: rowsOf([
      ['at the broker', `${current}`],
      [`in ${name}’s write`, written],
    ]),
  }
}

/** Two rows always, so that nothing moves when a transaction begins. */
export const decisionTable = (view: KafkaView): TableData => ({
  title: 'Coordinator’s log',
  rows: [...decisionsIn(view).slice(-2), '', ''].slice(0, 2).map((line) => ({ cells: [line] })),
})
