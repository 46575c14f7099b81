import { memo, use } from 'react'
import { plural } from '../../../../kit/text.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import { textWidth } from '../../../../ui/stage/scene/plan.ts'
import { AskWhy } from '../../../../ui/ask-why.ts'
import { shorten, shortPath } from '../../narration/words.ts'
import { nameOf, parentOf } from '../../protocol/data/paths.ts'
import { epochOf } from '../../protocol/data/zxid.ts'
import type { Copy, Row, ServerView } from '../../view-model/view-types.ts'
import { colorOf, softOf } from '../colors.ts'
import { Eye } from '../marks.tsx'
import type { ZnodesPlan } from './layout.ts'

const HEADER = 46
const MIN_ROW = 30

interface Metrics {
  /** The height of a row, the size of its text, and the indentation of a level. */
  row: number
  size: number
  indent: number
}

interface TreesProps {
  rows: readonly Row[]
  moreRows: number
  servers: readonly ServerView[]
  plan: ZnodesPlan
}

export const Trees = memo(function Trees(props: TreesProps) {
  const { servers, plan } = props
  const { y = 0, height = 0, x: left = 0 } = plan.cards[0] ?? {}
  const { rows, more, metrics } = fitRows(props, height)
  const { row } = metrics
  const newest = Math.max(...servers.map(({ zxid, status }) => (status === 'down' ? 0 : zxid)))
  const top = y + HEADER + row / 2
  return (
    <>
      {servers.map((server, column) => {
        const centre = plan.spots.get(server.id)?.x ?? 0
        const card = plan.cards[column]
        return (
          <g key={server.id} opacity={server.status === 'down' ? 0.75 : 1}>
            <Header server={server} newest={newest} plan={plan} x={centre} y={y + 31} />
            {plan.isShared || card === undefined ? (
              rows.map((one, i) => (
                <Value
                  key={one.path}
                  copy={one.copies[column] ?? null}
                  x={centre}
                  y={top + i * row}
                  room={plan.step - 6}
                  metrics={metrics}
                  centred
                />
              ))
            ) : (
              <Tree
                rows={rows}
                server={server}
                column={column}
                x={card.x + 20}
                y={top}
                width={card.width - 36}
                metrics={metrics}
              />
            )}
          </g>
        )
      })}
      {plan.isShared && (
        <Tree
          rows={rows}
          server={null}
          column={-1}
          x={left + 12}
          y={top}
          width={(plan.spots.get(servers[0]?.id ?? '')?.x ?? 0) - plan.step / 2 - left - 12}
          metrics={metrics}
        />
      )}
      {more > 0 && (
        <text className="note" x={left + 20} y={top + rows.length * row + 4}>
          + {more} more under Inspect
        </text>
      )}
    </>
  )
})

function Header({
  server: { id, status, zxid },
  newest,
  plan,
  x,
  y,
}: {
  server: ServerView
  newest: number
  plan: ZnodesPlan
  x: number
  y: number
}) {
  if (plan.isShared)
    return (
      <text className="note mid" x={x} y={y}>
        {plan.step > 60 ? `on ${id}` : id}
      </text>
    )
  const half = plan.step / 2 - 30
  return (
    <>
      <text className="title" x={x - half} y={y}>
        {id}’s copy
      </text>
      <text className={zxid < newest ? 'end zk-strong' : 'note end'} x={x + half} y={y} style={{ fontSize: 15 }}>
        {status === 'down' ? 'down' : lagText(zxid, newest)}
      </text>
    </>
  )
}

function lagText(zxid: number, newest: number): string {
  if (zxid >= newest) return 'up to date'
  return epochOf(zxid) === epochOf(newest) ? `${plural(newest - zxid, 'write')} behind` : 'behind'
}

/** One server's tree with its values, or only the names if `server` is null. */
function Tree(props: {
  rows: readonly Row[]
  server: ServerView | null
  column: number
  x: number
  y: number
  width: number
  metrics: Metrics
}) {
  const { rows, server, column, x, y, width, metrics } = props
  const ask = use(AskWhy)
  if (server?.status === 'down') return null
  const leftOf = ({ depth }: Row): number => x + Math.min(depth, 4) * metrics.indent
  const branches = rows.slice(1).map((row, i) => {
    const at = rows.findIndex(({ path }) => path === parentOf(row.path))
    const stem = leftOf(rows[at] ?? row) + metrics.indent * 0.42
    return `M${stem} ${y + at * metrics.row + Math.min(metrics.row * 0.38, metrics.size * 1.15)}V${y + (i + 1) * metrics.row - 7}q0 7 7 7H${leftOf(row)}`
  })
  return (
    <Marks label={server === null ? 'Znodes' : `Znodes on ${server.id}`} ids={rows.map(({ path }) => path)}>
      <path className="zk-branch" d={branches.join('')} />
      <Presence>
        {rows.map((row, i) => {
          const copy = server === null ? undefined : (row.copies[column] ?? null)
          const label = `${row.path}${copy === null ? ', missing' : copy?.data ? ` = ${copy.data}` : ''}${row.owner === null ? '' : `, ephemeral of ${row.owner}`}${row.acl === null ? '' : `, ACL ${row.acl}`}`
          return (
            <Appear key={row.path} x={leftOf(row)} y={y + i * metrics.row} falls>
              <Mark
                id={row.path}
                label={label}
                onPress={() => ask?.({ type: 'item', process: server?.id ?? 'n1', name: row.path })}
              >
                <title>{label}</title>
                <Znode row={row} copy={copy} room={width - (leftOf(row) - x)} metrics={metrics} />
              </Mark>
            </Appear>
          )
        })}
      </Presence>
    </Marks>
  )
}

/** `copy` is null where the znode is missing, and undefined if only its name is wanted. */
function Znode({
  row,
  copy,
  room,
  metrics,
}: {
  row: Row
  copy: Copy | null | undefined
  room: number
  metrics: Metrics
}) {
  const { size } = metrics
  const padlock = row.acl === null ? 0 : 18
  const letters = Math.max(2, Math.floor(((copy === undefined ? room : room * 0.6) - 20 - padlock) / (size * 0.6)))
  const full = row.depth === 0 ? '/' : nameOf(row.path)
  const name = shorten(full.length > letters ? shortPath(full) : full, letters)
  const width = name.length * size * 0.6 + 20 + padlock
  const height = Math.min(metrics.row * 0.76, size * 2.3)
  const tag = row.owner === null ? (row.mode === 'persistent' ? '' : row.mode) : 'ephemeral'
  const [watcher, second] = copy?.watchers ?? []
  const watch = watcher === undefined ? '' : second === undefined ? `${watcher}’s watch` : 'watches'
  const note = copy === null ? (row.deleted ? 'deleted' : 'not here yet') : row.deleted ? 'still here' : tag || watch
  const used = width + 10 + (copy?.data ? textWidth(copy.data, size) + size + 8 : 0) + (copy?.watchers.length ?? 0) * 33
  return (
    <>
      <rect
        y={-height / 2}
        width={width}
        height={height}
        rx={Math.min(12, height / 3)}
        fill={copy === null ? 'none' : softOf(row.owner)}
        stroke={row.owner === null && copy !== null ? 'none' : colorOf(row.owner)}
        strokeWidth={2}
        strokeDasharray={copy === null ? '5 5' : undefined}
      />
      <text
        className="mono"
        x={10}
        y={size * 0.34}
        style={{ fontSize: size, fill: copy === null ? 'var(--dim)' : undefined }}
      >
        {name}
      </text>
      {padlock > 0 && (
        <path
          transform={`translate(${width - 16} 0)`}
          d="M-6 -1h12v9h-12zM-3.5 -1v-3a3.5 3.5 0 0 1 7 0v3h-1.6v-3a1.9 1.9 0 0 0 -3.8 0v3z"
          fill="var(--dim)"
        />
      )}
      {copy && <Value copy={copy} x={width + 10} y={0} room={room - width - 10} metrics={metrics} />}
      {copy !== undefined && !copy?.old && used + textWidth(note, 14) < room && (
        <text className="note" x={used} y={5}>
          {note}
        </text>
      )}
    </>
  )
}

interface ValueProps {
  copy: Copy | null
  x: number
  y: number
  room: number
  metrics: Metrics
  centred?: boolean
}

function Value({ copy, x, y, room, metrics, centred = false }: ValueProps) {
  const { size } = metrics
  if (copy === null) return <circle cx={x} cy={y} r={6} fill="none" stroke="var(--dim)" strokeDasharray="3 3" />
  const eyes = copy.watchers.slice(0, centred ? 1 : 3)
  const tag = copy.old && !centred && room > 130 ? 40 : 0
  const text = shorten(
    copy.data,
    Math.max(1, Math.floor((room - 12 - tag - eyes.length * (centred ? 14 : 30)) / (size * 0.6))),
  )
  const width = text === '' ? 0 : textWidth(text, size) + size
  const height = Math.min(metrics.row * 0.7, size * 2)
  return (
    <g transform={`translate(${centred ? x - width / 2 : x} ${y})`}>
      {!copy.old && width > 0 && (
        <rect
          y={-height / 2}
          width={width}
          height={height}
          rx={height / 2.6}
          fill="var(--teal-soft)"
          stroke="var(--teal)"
          strokeWidth={2}
        />
      )}
      {copy.old && (
        <rect
          y={-height / 2}
          width={width + tag}
          height={height}
          rx={height / 2.6}
          fill="var(--gold-soft)"
          stroke="var(--gold)"
          strokeWidth={2}
          strokeDasharray={tag === 0 ? '4 3' : undefined}
        />
      )}
      {text === '' && centred && <circle r={5} fill="var(--dim)" />}
      <text className="mid zk-strong" x={width / 2} y={size * 0.35} style={{ fontSize: size }}>
        {text}
      </text>
      {tag > 0 && (
        <text x={width - 2} y={5} style={{ fontSize: 15 }}>
          old
        </text>
      )}
      {eyes.map((client, i) => (
        <Eye key={client} x={width + tag + (centred ? 8 : 20) + 30 * i} y={0} r={centred ? 9 : 13} client={client} />
      ))}
    </g>
  )
}

/** The rows that fit into a card of this height, and their sizes. */
function fitRows(props: TreesProps, height: number) {
  const { plan } = props
  const space = height - HEADER - 10
  const fit = Math.floor(space / MIN_ROW)
  const rows = props.rows.slice(0, props.rows.length > fit ? fit - 1 : fit)
  const more = props.moreRows + props.rows.length - rows.length
  const row = Math.min(plan.isShared ? 58 : 96, space / Math.max(3, rows.length + Math.sign(more)))
  const metrics = {
    row,
    size: Math.max(14, Math.min(plan.isShared ? 16 : plan.step / 18, 26, row * 0.36)),
    indent: plan.isShared ? 14 : Math.min(40, plan.step / 13),
  }
  return { rows, more, metrics }
}
