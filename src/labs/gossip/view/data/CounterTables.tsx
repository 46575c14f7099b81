import {
  type Cell,
  inset,
  type LabProps,
  type Room,
  Table,
  type TableData,
  type TableRow,
  useShows,
} from '../../../../ui/index.ts'
import { isRise } from '../../protocol/counters.ts'
import { type Counter, MAX_TABLE } from '../../protocol/state.ts'
import type { CountersView, GossipView, ServerView } from '../../view-model/view-types.ts'
import { timeText } from '../../view-model/words.ts'
import { NEWS_COLOURS } from '../colours.ts'
import { PlainScene, robotOf, useHolder } from './parts.tsx'

function layoutOf({ width, height, narrow }: Room) {
  const all = inset({ x: 0, y: 0, width, height }, narrow ? 8 : Math.max(16, (width - 1100) / 2), 10)
  const [own, other] = narrow
    ? [{ height: all.height * 0.54 }, { y: all.y + all.height * 0.56, height: all.height * 0.44 }]
    : [{ width: all.width * 0.62 }, { x: all.x + all.width * 0.64, width: all.width * 0.36 }]
  return { spots: new Map(), all, own: { ...all, ...own }, other: { ...all, ...other } }
}

const TAKEN = 'var(--gossip-ping)'

/** The heartbeat table of the server that was selected last, beside the latest table that it has merged. */
export function CounterTables(props: LabProps<GossipView>) {
  const { view } = props
  const servers = view.servers.slice(0, MAX_TABLE)
  const place = Math.min(useHolder(props), servers.length - 1)
  const [holder = '', table = null] = [servers[place]?.id, view.counters?.[place]]
  const hasBoth = useShows('received')
  const least = (narrow: boolean) => ({
    width: narrow ? 330 : 700,
    height: (narrow && hasBoth ? 2 : 1) * (90 + 26 * servers.length),
  })
  const rows = servers.map((server): TableRow => {
    const row = table?.rows[server.id]
    const isKept = row !== undefined && row.state !== 'removed'
    return {
      cells: [
        robotOf(view, server),
        server.id,
        { text: isKept ? `${row.count}` : '', room: [2, 0] },
        { text: isKept ? timeText(row.at) : '', room: [3.2, 0] },
        ...(table === null ? ['', ''] : server.id === holder ? ['itself', ''] : stateOf(row, server)),
      ],
      lit: (hasBoth ? isKept && row.at === table?.merged?.at : server.status === 'down') && TAKEN,
    }
  })
  const part = servers.length < view.servers.length ? ` (first ${servers.length} rows)` : ''
  return (
    <PlainScene {...props} label={`${holder}’s heartbeat table`} layout={layoutOf} least={least} cuts="none">
      {({ all, own, other }) => (
        <>
          <Table
            box={hasBoth ? own : all}
            size={20}
            title={table ? `${holder}’s table at ${(table.now / 1e6).toFixed(1)} s${part}` : `${holder} is down`}
            heads={['', { text: ['Member', ''] }, 'Counter', { text: ['Last rise', 'Rose'] }, 'State', 'Until']}
            rows={rows}
          />
          {table && hasBoth && <Table part="received" box={other} size={20} {...receivedTable(table, servers)} />}
        </>
      )}
    </PlainScene>
  )
}

/** A row's state, and when that ends. Amber marks a row that is wrong about its member. */
function stateOf(row: Counter | undefined, { status }: ServerView): Cell[] {
  if (row === undefined || row.state === 'removed')
    return [{ text: row ? 'removed' : 'no row', color: 'var(--dim)' }, {}]
  const isAlive = row.state === 'alive'
  const until = timeText(row.until)
  const isWrong = isAlive ? row.isGhost && status === 'down' : status !== 'down'
  const color = isWrong ? 'var(--gossip-amber)' : `var(${NEWS_COLOURS[isAlive ? 'alive' : 'dead']})`
  return [
    {
      text: isWrong ? `! ${isAlive ? 'back' : 'failed'}` : row.state,
      room: [4.5, 0],
      plate: { color, look: isAlive && !isWrong ? 'framed' : 'solid' },
    },
    { text: until, room: [3.2, 0] },
  ]
}

/** A table on its way has no verdicts yet. */
function receivedTable({ arriving, merged }: CountersView, servers: readonly ServerView[]): TableData {
  const shown = arriving ?? merged
  if (shown === null) return { title: 'No table has arrived yet', rows: [] }
  const rows = servers.map(({ id }): TableRow => {
    const count = shown.rows.find(({ node }) => node === id)?.count
    const before = merged?.before[id]
    if (count === undefined) return { cells: [id, '', { text: 'not sent', room: [7, 0], color: 'var(--dim)' }] }
    const isTaken = arriving === null && isRise(count, before)
    const isNew = before === undefined || before.state === 'removed'
    const verdict = isNew ? 'no row: added' : `${isTaken ? 'above' : 'not above'} ${before.count}`
    return { cells: [id, `${count}`, { text: arriving ? '' : verdict, room: [7, 0] }], lit: isTaken && TAKEN }
  })
  const title = arriving || !merged ? `On its way from ${shown.from}` : `From ${shown.from}, at ${timeText(merged.at)}`
  return { title, heads: ['Member', 'Counter', arriving ? '' : 'Compared'], rows }
}
