import type { Zxid } from '../protocol/data/zxid.ts'
import type { ServerView } from './view-types.ts'

/**
 * The row of each zxid that fits. An entry lies below the one before it in its log, so that logs that branch stand
 * side by side. The newest entry always fits.
 */
export function logRows(logs: readonly (readonly Zxid[])[], most: number): Map<Zxid, number> {
  const rows = new Map<Zxid, number>()
  for (const zxid of [...new Set(logs.flat())].toSorted((a, b) => a - b)) {
    const above = logs.flatMap((log) => rows.get(log[log.indexOf(zxid) - 1] ?? -1) ?? [])
    rows.set(zxid, Math.max(-1, ...(above.length > 0 ? above : rows.values())) + 1)
  }
  const all = [...rows.values()]
  const first = Math.max(0, Math.min(Math.max(...all) + 1 - most, all.at(-1) ?? 0))
  const shown = [...rows].filter(([, row]) => row >= first && row < first + most)
  return new Map(shown.map(([zxid, row]) => [zxid, row - first]))
}

/**
 * The rows of the picture. If a snapshot holds none of the entries in view, nothing else would show that the server
 * has a history, so the snapshots get the first row.
 */
export function pictureRows(servers: readonly Pick<ServerView, 'log' | 'snapshot'>[], most: number) {
  const logs = servers.map(({ log }) => log.map(({ zxid }) => zxid))
  const rows = logRows(logs, most)
  const shown = servers.flatMap(({ log }) => log).filter(({ zxid, committed }) => committed && rows.has(zxid))
  const hasSnapshots =
    Math.max(-1, ...rows.values()) < most - 1 &&
    servers.some(({ snapshot }) => snapshot > 0 && shown.every(({ zxid }) => zxid > snapshot))
  return { hasSnapshots, rows: new Map([...rows].map(([zxid, row]) => [zxid, row + Number(hasSnapshots)])) }
}
