import {
  MOST_ROWS,
  type ProcessId,
  serverRow,
  type StateCell,
  type StateRow,
  who,
  type World,
} from '../../../../kit/index.ts'
import type { EntryLog } from '../../protocol/log/entry.ts'
import type { Raft } from '../../types.ts'
import { termHue } from '../../view-model/term-hue.ts'
import { clipped, commandWords, logIn } from './lookups.ts'

/* The state that decided, as rows of cells. */

const LONGEST_CELL = 14
/** The entries that a card shows of a log. */
const WINDOW = 3

export interface ShownLog {
  id: ProcessId
  log: EntryLog
  /** The entries from this index on are erased. */
  struckFrom?: number
  /** The index of the entry that decides. */
  decides?: number
}

/** A server's log in this state. */
export const shownLog = (world: World<Raft>, id: ProcessId): ShownLog => ({ id, log: logIn(world, id) })

/** Logs below each other, up to the index `last`. The entry at `named` shows its command too. */
export function logsCard(logs: readonly ShownLog[], last: number, named = 0): StateRow[] {
  const first = Math.max(1, last - WINDOW + 1)
  const indexes = Array.from({ length: Math.max(1, last - first + 1) }, (_, i) => first + i)
  return logs.map((one) => ({
    name: `${who(one.id)}’s log`,
    cells: [...(first > 1 ? [{ text: '…' }] : []), ...indexes.map((index) => entryCell(one, index, named))],
  }))
}

function entryCell({ log, struckFrom = Infinity, decides }: ShownLog, index: number, named: number): StateCell {
  if (index > log.length) return { text: '', look: 'lacks' }
  const term = log.termOf(index)
  if (term === null) return { text: '…' }
  const entry = index === named ? log.at(index - 1) : undefined
  const text =
    entry && entry.command.type !== 'noop'
      ? `t${term}: ${clipped(commandWords(entry.command), LONGEST_CELL)}`
      : `t${term}`
  return { text, hue: termHue(term), look: index >= struckFrom ? 'struck' : index === decides ? 'decides' : undefined }
}

/** The same logs, each with a ring around its entry at this index. */
export const ringedAt = (index: number, ...logs: ShownLog[]): ShownLog[] =>
  logs.map((one) => ({ ...one, decides: index }))

/** The ends of two logs, as a voter compares them (§5.4.1). */
export function endsCard(logs: readonly ShownLog[], named = 0): StateRow[] {
  const lengths = logs.map(({ log }) => log.length)
  const ends = logs.map((one) => ({ ...one, decides: one.log.length }))
  if (Math.max(...lengths) - Math.min(...lengths) < WINDOW) return logsCard(ends, Math.max(...lengths), named)
  return indexCard(ends, [Math.min(...lengths), Math.max(...lengths)])
}

/** Logs at two indexes, below a row that names these. */
export function indexCard(logs: readonly ShownLog[], [low, high]: readonly [number, number]): StateRow[] {
  const indexes = [...(low > 0 ? [low] : []), ...(high > low + 1 ? [null] : []), high]
  const gapOf = ({ log }: ShownLog): StateCell => (log.length > low ? { text: '…' } : { text: '', look: 'lacks' })
  return [
    { name: 'entry', cells: indexes.map((index) => ({ text: `${index ?? '…'}` })) },
    ...logs.map((one) => ({
      name: `${who(one.id)}’s log`,
      cells: indexes.map((index) => (index === null ? gapOf(one) : entryCell(one, index, 0))),
    })),
  ]
}

export type Group = readonly [name: string, ids: readonly ProcessId[], look?: Omit<StateCell, 'text'>]

/** A row of servers for each group that has any. */
export const serversCard = (...groups: Group[]): StateRow[] =>
  groups
    .filter(([, ids]) => ids.length > 0)
    .slice(0, MOST_ROWS)
    .map(([name, ids, look]) => ({
      name,
      cells: serverRow(name, ids.toSorted()).cells.map((cell) => ({ ...cell, ...look })),
    }))

export const DECIDES = { look: 'decides' } as const
export const MISSING = { look: 'lacks' } as const

/** One value in each row. */
export const valuesCard = (
  ...rows: (readonly [name: string, text: string, look?: Omit<StateCell, 'text'>])[]
): StateRow[] => rows.map(([name, text, look]) => ({ name, cells: [{ text, ...look }] }))
