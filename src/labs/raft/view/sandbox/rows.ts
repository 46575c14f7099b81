import { valueAt } from '../../view-model/reach.ts'
import { valuesText } from '../describe.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import type { Grid } from './grid.ts'

/** One row of the logs. It has the entries at `index`, or as a thin line the no-ops from `from` to there. */
export interface LogRow {
  from: number
  index: number
  y: number
  height: number
}

const THIN = 17

/** The last rows that fit, and before them the first at which the logs differ. */
export function rowsOf(
  { servers, lastIndex, fork }: Pick<RaftView, 'servers' | 'lastIndex' | 'fork'>,
  { most, rowStep }: Pick<Grid, 'most' | 'rowStep'>,
  hasLines: boolean,
): LogRow[] {
  const entries = hasLines ? servers.flatMap(({ recent, atFork }) => (atFork ? [atFork, ...recent] : recent)) : []
  const thin = new Set(entries.map(({ index }) => index))
  for (const { index, kind } of entries) if (kind !== 'noop') thin.delete(index)
  const rowAt = (index: number): LogRow => {
    const isThin = thin.has(index)
    let from = index
    // Three or more no-ops in a row share a line, but the log's last has its own.
    if (isThin && index < lastIndex && thin.has(index - 2)) while (thin.has(from - 1)) from--
    return { from, index, y: 0, height: isThin ? Math.min(THIN, rowStep) : rowStep }
  }
  const known = Math.min(lastIndex - most + 1, ...servers.map(({ recent }) => recent[0]?.index ?? Infinity))
  const lastRows = (room: number, index = lastIndex): LogRow[] => {
    const row = rowAt(index)
    return index < Math.max(1, known) || row.height > room + 0.5
      ? []
      : [...lastRows(room - row.height, row.from - 1), row]
  }
  let rows = lastRows(most * rowStep)
  if (fork !== null && fork < (rows[0]?.from ?? 0) && most > 1)
    rows = [rowAt(fork), ...lastRows(most * rowStep - rowAt(fork).height)]
  return rows.map((row, i) => ({ ...row, y: rows.slice(0, i).reduce((sum, { height }) => sum + height, 0) }))
}

/**
 * Why a follower has refused its leader's last message. `misfit` covers the entries that it lacks, or the one whose term
 * differs. `refused` is the message's first entry, if its row is free.
 */
export function refusalIn({ decided, lastIndex }: ServerView, { servers }: RaftView, rows: readonly LogRow[]) {
  if (decided?.type !== 'mismatch') return null
  const { leader, prevLogIndex, found, entries } = decided
  const isGap = found === null
  const covered = rows.filter(
    ({ from, index }) => from <= prevLogIndex && (isGap ? from > lastIndex : index >= prevLogIndex),
  )
  const [first] = covered
  if (first === undefined) return null
  const row = rows.find(({ from }) => entries > 0 && from === prevLogIndex + 1 && from > lastIndex)
  const entry = servers.find(({ id }) => id === leader)?.recent.find(({ index }) => index === row?.from)
  const misfit = { y: first.y, height: covered.reduce((sum, { height }) => sum + height, 0) }
  return { misfit, isGap, refused: row && entry ? { row, entry } : null }
}

/** What a server's data box says. Its lines are in ever shorter wordings. */
export interface DataWords {
  lines: string[][]
  /** How it differs from the server that has applied the most. */
  lag: 'behind' | 'differs' | null
}

/**
 * All boxes begin with the same key: one on which the servers differ, and if possible the one in the dock.
 * @param compares False while the run is too fast for differences to be read.
 */
export function dataWords(servers: readonly ServerView[], docked: string, compares: boolean) {
  const running = servers.filter(({ status }) => status !== 'down')
  const byProgress = running.toSorted((a, b) => b.lastApplied - a.lastApplied)
  const aheadOf = ({ cluster }: ServerView) => byProgress.find((one) => one.cluster === cluster)
  const keys = [...new Set(running.flatMap(({ store }) => store.map(([name]) => name)))]
  const differs = (server: ServerView, name: string) =>
    compares && valueAt(server, name) !== valueAt(aheadOf(server), name)
  const disputed = keys.filter((name) => running.some((server) => differs(server, name)))
  const choices = disputed.length > 0 ? disputed : keys
  const key = choices.includes(docked) ? docked : choices.at(-1)
  return (server: ServerView): DataWords => {
    if (server.status === 'down') return { lines: [], lag: null }
    const ahead = aheadOf(server)
    // Reads and no-ops change no data.
    const lastWrite =
      ahead?.recent.findLast(({ applied, kind }) => applied && kind === 'write')?.index ?? ahead?.snapshot?.index ?? 0
    const value = valueAt(server, key ?? '')
    const none = server.store.length === 0 ? ['empty', '–'] : [`${key}: none`, `no ${key}`, 'none']
    const first = value === undefined ? none : [`${key} = ${value}`, `${key}=${value}`, value]
    if ((compares && server.lastApplied < lastWrite) || disputed.some((name) => differs(server, name))) {
      const lag = server.lastApplied < (ahead?.lastApplied ?? 0) ? 'behind' : 'differs'
      return { lines: [first, [lag, lag === 'behind' ? 'lags' : '≠']], lag }
    }
    if (key === undefined) return { lines: [], lag: null }
    const rest = server.store.filter(([name]) => name !== key)
    const others = [valuesText(rest), `+${rest.length} more ▴`, `+${rest.length}`]
    return { lines: rest.length > 0 ? [first, others] : [first], lag: null }
  }
}

/** An entry's command in ever shorter wordings. The last is cut off at its end, and keeps the key if there is room. */
export function cellWords(text: string, isRead: boolean, width: number): string[] {
  const last = text.split(' ').at(-1) ?? ''
  const [key = '', value] = text.split(' = ')
  if (value === undefined) {
    if (isRead) return [text, `${last}?`]
    const [, server, remark] = /(\S+) \((\S+)\)$/.exec(text) ?? []
    return remark === undefined
      ? [text, text.replaceAll('add ', '+').replaceAll('remove ', '−')]
      : [text, `${remark} ${server}`, remark, `(${server})`]
  }
  const letters = width >= 104 ? 6 : width >= 60 ? 3 : 0
  const short = key.length <= letters ? text : letters > 3 ? `${key.slice(0, letters - 2)}… = ${value}` : last
  return [text, text.replaceAll(' ', ''), short]
}
