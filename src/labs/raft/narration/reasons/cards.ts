import { type ProcessId, type StateCell, type StateRow, who } from '../../../../kit/index.ts'
import type { EntryLog } from '../../protocol/log/entry.ts'
import { termHue } from '../../view-model/term-hue.ts'
import { clipped, entryWords } from './facts.ts'

const LONGEST_CELL = 14
/** The entries that a card shows of a log. */
const WINDOW = 3

interface ShownLog {
  id: ProcessId
  log: EntryLog | undefined
  /** The entries from this index on are erased. */
  struckFrom?: number
}

/** Logs below each other, around the index that decides. */
export function logsCard(logs: readonly ShownLog[], decides: number): StateRow[] {
  const last = Math.min(decides + 1, Math.max(decides, ...logs.map(({ log }) => log?.length ?? 0)))
  const first = Math.max(1, last - WINDOW + 1)
  const indexes = Array.from({ length: last - first + 1 }, (_, i) => first + i)
  return logs.map((one) => ({
    name: `${who(one.id)}’s log`,
    cells: [...(first > 1 ? [{ text: '…' }] : []), ...indexes.map((index) => cellOf(one, index, index === decides))],
  }))
}

function cellOf({ log, struckFrom = Infinity }: ShownLog, index: number, decides: boolean): StateCell {
  if (log === undefined || index > log.length) return { text: decides ? `no ${index}` : '', look: 'lacks' }
  const entry = log.at(index - 1)
  if (entry === undefined) return { text: '…' }
  const words = decides && entry.command.type !== 'noop' ? ` ${clipped(entryWords(entry), LONGEST_CELL)}` : ''
  const look = index >= struckFrom ? 'struck' : decides ? 'decides' : undefined
  return { text: `${index}: t${entry.term}${words}`, hue: termHue(entry.term), look }
}
