import type { Box } from '../../../../ui/index.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { type Columns, isInView, xOf } from './columns.ts'
import { cellWidth, frameOf } from './Entries.tsx'
import { incomingOf, isNews } from './messages.ts'
import type { Moment } from '../part-props.ts'

interface Grid {
  columns: Columns
  cellsOf(id: string): Box | undefined
}

/** Rings the two entries that the consistency check compares: the leader's at prevLogIndex, and this server's. */
export function Check({ server, view, world, cellsOf, columns }: Grid & Moment & { server: ServerView }) {
  const check = incomingOf(server, world) ?? server.decided
  if (check === null || !('prevLogIndex' in check)) return null
  const progress = view.servers.find(({ id }) => id === check.leader)?.followers.find(({ id }) => id === server.id)
  if (progress === undefined || (check.type === 'stored' && progress.matchIndex >= check.to)) return null
  if (check.type === 'append' && !isNews(check, server)) return null
  return [check.leader, server.id].map((id) => (
    <Ring key={id} index={check.prevLogIndex} check={check.type} {...{ id, cellsOf, columns }} />
  ))
}

const VERDICTS: Readonly<Record<string, string>> = { mismatch: 'var(--bad)', stored: 'var(--ok)' }

export function Ring({ id, index, check, cellsOf, columns }: Grid & { id: string; index: number; check?: string }) {
  const { y = 0, height = 0 } = cellsOf(id) ?? {}
  if (!isInView(columns, index)) return null
  const place = `translate(${xOf(columns, index)} ${y + height / 2})`
  const frame = frameOf(cellWidth(columns) + 7, height + 7)
  const stroke = VERDICTS[check ?? ''] ?? 'var(--ink)'
  return (
    <rect
      {...frame}
      data-check={check}
      transform={place}
      fill="none"
      stroke={stroke}
      strokeWidth={3.5}
      pointerEvents="none"
    />
  )
}
