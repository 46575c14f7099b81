import { m } from 'framer-motion'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { Mark } from '../../../../ui/stage/Mark.tsx'
import type { DatabaseView, RowView, VersionView } from '../../view-model/view-types.ts'
import { fit, Label, Padlock, paint } from '../Label.tsx'
import { opensMenu, type PartProps } from './props.ts'
import { showsReasons, type Space, toneOf } from './space.ts'

/** Inside the ring. If not all rows fit, those that transactions have touched come first. */
function gridOf({ rows, ring: { nodes } }: DatabaseView, space: Space) {
  const { size, ring } = space
  const width = Math.min(size(420, 300), 2 * (ring.rx - ring.radius - size(36, 16)))
  const room =
    2 *
    (ring.ry - (nodes.length > 2 ? Math.max(ring.radius + 6, ring.ry * 0.36) : showsReasons(space) ? size(84, 64) : 24))
  const [head, foot, pad] = [size(88, 48), size(50, 26), size(24, 12)]
  const tall = size(64, 46)
  const hasNotes = head + foot + Math.min(rows.length, 3) * tall <= room
  const pitch = hasNotes ? tall : size(44, 32)
  const count = Math.max(1, Math.floor((room - head - foot) / pitch))
  const chosen = rows.toSorted((a, b) => Number(isTouched(b)) - Number(isTouched(a))).slice(0, count)
  const first = pad + (width - 2 * pad) * 0.27
  const gap = size(40, 22)
  return {
    rows: rows.filter((row) => chosen.includes(row)),
    height: head + foot + Math.max(1, chosen.length) * pitch,
    cell: { width: (width - pad - first - gap) / 2, height: pitch - size(10, 5), hasNotes },
    width,
    head,
    foot,
    pad,
    pitch,
    first,
    gap,
  }
}
type Grid = ReturnType<typeof gridOf>

const isTouched = ({ versions, locks }: RowView): boolean =>
  locks.length > 0 || versions.some(({ by, readBy = [] }) => by !== 'start' || readBy.length > 0)

/** The rows with their last two versions. Pressing the table opens the menu of the database. */
export function Table(props: PartProps) {
  const { database, space, selected } = props
  const { status, level, tables } = database
  const { size, small, ring } = space
  const grid = gridOf(database, space)
  const { width, height, head, pad, first } = grid
  const [table] = tables.length === 1 ? tables : []
  const font = size(16, small)
  const columns = (isKey: boolean): string =>
    table?.columns.filter((name) => table.keys.includes(name) === isKey).join(', ') ?? ''
  return (
    <g transform={`translate(${ring.x - width / 2} ${ring.y - height / 2})`}>
      <Mark
        id="db"
        label={`Database, ${status}, ${level}`}
        selected={selected === 'db'}
        data={{ 'data-server': 'db', 'data-status': status }}
        onPress={opensMenu('db', props)}
      >
        <rect
          width={width}
          height={height}
          rx={size(20, 14)}
          fill={paint(status === 'down' ? 'bad-soft' : 'panel')}
          stroke={paint(status === 'down' ? 'bad' : 'line-strong')}
        />
        <Label x={pad} y={size(42, 22)} size={size(24, 17)} weight={700} anchor="start">
          {status === 'up'
            ? fit(database.tables.length === 1 && table?.name !== 't' ? (table?.name ?? '') : 'Database', 22)
            : `Database is ${status}`}
        </Label>
        <Label x={pad} y={head - size(13, 7)} size={font} tone="dim" anchor="start" isMono>
          {fit(columns(true), (first - pad) / (font * 0.6) - 0.5)}
        </Label>
        <Label x={first} y={head - size(13, 7)} size={font} tone="dim" anchor="start" isMono>
          {fit(columns(false), (width - pad - first) / (font * 0.6))}
        </Label>
        <Footer {...{ database, grid, space }} />
      </Mark>
      {grid.rows.map((row, i) => (
        <g
          key={row.id}
          className="tx-row"
          transform={`translate(0 ${head + i * grid.pitch})`}
          data-row={row.id}
          role="img"
          aria-label={describeRow(row)}
        >
          <Row row={row} grid={grid} space={space} />
        </g>
      ))}
    </g>
  )
}

function Footer({
  database: { rows, ring, status, level },
  grid,
  space,
}: {
  database: DatabaseView
  grid: Grid
  space: Space
}) {
  const font = space.size(18, space.small)
  const length = (grid.width - 16) / (font * 0.52)
  const hidden = rows.length - grid.rows.length
  const rechecks = [
    `The same query now gives ${ring.recheck}`,
    `Same query now: ${ring.recheck}`,
    `Now: ${ring.recheck}`,
  ]
  const recheck = ring.recheck === null ? undefined : rechecks.find((text) => text.length <= length)
  const note = hidden > 0 ? `+${hidden} more` : rows.length === 0 && status === 'up' ? 'no rows' : `level: ${level}`
  return (
    <Label
      x={grid.width / 2}
      y={grid.height - grid.foot / 2 + font * 0.2}
      size={font}
      weight={recheck === undefined ? 450 : 660}
      tone={recheck === undefined ? 'dim' : 'bad'}
    >
      {recheck ?? note}
    </Label>
  )
}

function Row({ row, grid: { pad, first, gap, cell }, space }: { row: RowView; grid: Grid; space: Space }) {
  const shown = row.versions.slice(-2)
  const middle = cell.height / 2
  const font = Math.max(space.small, Math.min(space.size(22, 17), (first - pad - 6) / (row.id.length * 0.6)))
  const newest = toneOf(shown.at(-1)?.by ?? '')
  const lockX = first + 2 * cell.width + gap - 2
  return (
    <>
      <Label x={pad} y={middle + font * 0.35} size={font} weight={660} anchor="start">
        {fit(row.id, (first - pad) / (font * 0.55))}
      </Label>
      {shown.length > 1 && (
        <path
          className="tx-line-art"
          d={`M${first + cell.width + 5},${middle}h${gap - 10}m-5,-5l5,5 -5,5`}
          stroke={paint(newest)}
          strokeWidth={2.5}
        />
      )}
      <Presence>
        {shown.map((version, i) => (
          <Appear key={version.by} x={first + i * (cell.width + gap)} y={0} falls={!version.committed}>
            <Version
              version={version}
              isNewest={i === shown.length - 1}
              cell={shown.length > 1 ? cell : { ...cell, width: 2 * cell.width + gap }}
              space={space}
            />
          </Appear>
        ))}
        {row.locks.slice(0, 3).map(({ by, writes }, i) => (
          <Appear key={`lock ${by} ${writes}`} x={lockX - i * 18} y={7}>
            <g transform={`scale(${space.size(38, 26) / (writes ? 100 : 125)})`} opacity={writes ? 1 : 0.7}>
              <Padlock tone={toneOf(by)} />
            </g>
          </Appear>
        ))}
      </Presence>
    </>
  )
}

function Version({
  version,
  isNewest,
  cell,
  space,
}: {
  version: VersionView
  isNewest: boolean
  cell: Grid['cell']
  space: Space
}) {
  const { value, by, committed } = version
  const { width, height, hasNotes } = cell
  const tone = toneOf(by)
  const isSolid = committed && isNewest && by !== 'start'
  const text = String(value ?? 'deleted')
  const font = Math.max(space.small, Math.min(space.size(20, 15), (width - 10) / (text.length * 0.6)))
  const note = hasNotes && width > space.small * 5 ? noteOf(version, isNewest) : ''
  return (
    <>
      <m.rect
        className="tx-fades"
        initial={false}
        animate={{ width }}
        height={height}
        rx={space.size(12, 8)}
        fill={paint(isSolid ? tone : `${tone}-soft`)}
        stroke={committed ? 'none' : paint(tone)}
        strokeWidth={2}
        strokeDasharray="5 4"
      />
      <Label
        x={width / 2}
        y={height / 2 + (note === '' ? font * 0.35 : -2)}
        size={font}
        weight={600}
        tone={isSolid ? 'on-strong' : 'ink'}
        isMono
      >
        {fit(text, (width - 6) / (font * 0.6))}
      </Label>
      <Label x={width / 2} y={height / 2 + space.size(17, 14)} size={space.small} tone={isSolid ? 'on-strong' : 'dim'}>
        {note}
      </Label>
    </>
  )
}

/** Who wrote the version, or else who has read it, or whose snapshot shows it. */
function noteOf({ by, seenBy, readBy = [] }: VersionView, isNewest: boolean): string {
  const names = (ids: readonly string[], one: string, many: string): string => {
    const sessions = [...new Set(ids.map((id) => id.slice(0, 2)))]
    return sessions.length === 1
      ? `${sessions[0]} ${one}`
      : `${sessions.length === 2 ? 'both' : sessions.length} ${many}`
  }
  const others = seenBy.filter((id) => id !== by)
  if (!isNewest && others.length > 0) return names(others, 'sees', 'see')
  if (by !== 'start' && (isNewest ? others.length === 0 : readBy.length < 2)) return `by ${by.slice(0, 2)}`
  if (readBy.length > 0) return names(readBy, 'read', 'read')
  return others.length > 0 ? names(others, 'sees', 'see') : ''
}

function describeRow({ id, versions, locks }: RowView): string {
  const said = versions.map(
    ({ value, by, committed }) =>
      `${value ?? 'removed'}${by === 'start' ? '' : ` by ${by}`}${committed ? '' : ', not committed'}`,
  )
  const held = locks.map(({ by, writes }) => `${by} ${writes ? 'has locked it' : 'keeps it from changing'}`)
  return [`Row ${id}: ${said.join('; ')}`, ...held].join('. ')
}
