import { m } from 'framer-motion'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { middleOf } from '../../../../ui/stage/scene/plan.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { RowView, VersionView } from '../../view-model/view-types.ts'
import { fit, Label, Padlock, paint } from '../Label.tsx'
import { floorsOf, onCallText } from './Hospital.tsx'
import type { PartProps } from './props.ts'
import { toneOf } from './room-plan.ts'
import { nameIn } from './speech.ts'

/** If not all rows fit, those that transactions have touched come first. */
function gridOf({ database: { rows, doctors }, plan }: PartProps) {
  const { size, house, narrow } = plan
  const { roof, ward } = doctors === null ? { roof: 0, ward: 0 } : floorsOf(plan)
  const margin = roof === 0 ? 0 : size(20, 10)
  const leg = roof === 0 && !narrow ? size(40, 8) : 0
  const room = house.height - roof - ward - margin / 2 - leg
  const width = house.width - 2 * margin
  const [head, foot, pad] = [size(62, narrow ? 32 : 38), roof === 0 ? size(40, 26) : size(10, 4), size(20, 12)]
  const count = Math.max(1, Math.min(rows.length, Math.floor((room - head - foot) / size(40, 30))))
  const pitch = Math.min(size(70, 50), (room - head - foot) / count)
  const chosen = rows.toSorted((a, b) => Number(isTouched(b)) - Number(isTouched(a))).slice(0, count)
  const height = head + foot + count * pitch
  const first = pad + (width - 2 * pad) * 0.22
  const gap = size(28, 22)
  const y = house.y + roof + margin / 2 + (room - height) * (roof === 0 && !narrow ? 0.8 : 0.5)
  return {
    rows: rows.filter((row) => chosen.includes(row)),
    box: { x: house.x + margin, y, width, height },
    cell: { width: (width - pad - first - gap) / 2, height: pitch - size(12, 5) },
    hasFooter: roof === 0,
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

/** A board with the rows and their last two versions. Pressing it opens the menu of the database. */
export function Table(props: PartProps) {
  const { database, plan } = props
  const { status, level } = database
  const grid = gridOf(props)
  const { box, head, hasFooter } = grid
  const { width, height } = box
  const rx = plan.size(16, 12)
  return (
    <>
      {hasFooter && !plan.narrow && (
        <path
          d={`M${box.x + width * 0.2},${box.y + height}V${plan.ground}m${width * 0.6},0V${box.y + height}`}
          stroke={paint('line-strong')}
          strokeWidth={plan.size(7, 5)}
        />
      )}
      <Server id="db" label={`Database, ${status}, ${level}`} status={status} spot={{ ...box, ...middleOf(box) }}>
        <g transform={`translate(${-width / 2} ${-height / 2})`}>
          <Card x={0} y={0} {...{ width, height, rx }} />
          <rect
            {...{ width, height, rx }}
            fill={status === 'down' ? paint('bad-soft') : 'none'}
            stroke={paint(status === 'down' ? 'bad' : 'line-strong')}
            strokeWidth={status === 'down' ? 2.5 : 1}
          />
          <Heading {...props} grid={grid} />
          {hasFooter && <Footer {...props} grid={grid} />}
        </g>
      </Server>
      {grid.rows.map((row, i) => (
        <g
          key={row.id}
          className="tx-row"
          transform={`translate(${box.x} ${box.y + head + i * grid.pitch})`}
          data-row={row.id}
          role="img"
          aria-label={describeRow(row)}
        >
          <Row {...props} row={row} grid={grid} />
        </g>
      ))}
    </>
  )
}

function Heading({ database: { status, tables, doctors }, plan, grid }: PartProps & { grid: Grid }) {
  const { size, small } = plan
  const { pad, head, box } = grid
  const [table] = tables.length === 1 && tables[0]?.name !== 't' && status === 'up' ? tables : []
  const columns = table?.columns.filter((name) => !table.keys.includes(name)).join(', ')
  const about = table && (doctors === null ? `${table.name}: ${columns}` : 'table of doctors')
  const [font, y] = [size(16, small), head * 0.62]
  return (
    <>
      <g className="tx-art" transform={`translate(${pad + size(11, 8)} ${y - size(8, 6)}) scale(${size(10, 7) / 10})`}>
        <path d="M-11,-8v16a11,4.5 0 0 0 22,0v-16M-11,0a11,4.5 0 0 0 22,0" strokeWidth={2} />
        <ellipse cy={-8} rx={11} ry={4.5} strokeWidth={2} />
      </g>
      <Label x={pad + size(32, 23)} y={y} size={size(22, 16)} weight={700} anchor="start">
        {status === 'up' ? 'Database' : `Database is ${status}`}
      </Label>
      <Label x={box.width - pad} y={y} size={font} tone="dim" anchor="end">
        {fit(about ?? '', (box.width - 2 * pad - size(144, 106)) / (font * 0.52))}
      </Label>
    </>
  )
}

function Footer({ database, grid, plan }: PartProps & { grid: Grid }) {
  const { rows, ring, status, doctors } = database
  const font = plan.size(17, plan.small)
  const length = (grid.box.width - 16) / (font * 0.52)
  const hidden = rows.length - grid.rows.length
  const rechecks = ['The same query now gives', 'Same query now:', 'Now:'].map((text) => `${text} ${ring.recheck}`)
  const recheck = ring.recheck === null ? undefined : rechecks.find((text) => text.length <= length)
  const count = hidden > 0 ? `+${hidden} more` : `${rows.length} ${rows.length === 1 ? 'row' : 'rows'}`
  const { text, isBad } =
    doctors === null ? { text: recheck ?? count, isBad: recheck !== undefined } : onCallText(database)
  return (
    <Label
      x={grid.box.width / 2}
      y={grid.box.height - grid.foot / 2 + font * 0.15}
      size={font}
      weight={isBad ? 660 : 450}
      tone={isBad ? 'bad' : 'dim'}
    >
      {status === 'down' ? '' : text}
    </Label>
  )
}

function Row({ row, grid: { pad, first, gap, cell }, database, plan }: PartProps & { row: RowView; grid: Grid }) {
  const { doctors, sessions } = database
  // The doctors' board shows a second version only while it is undecided, and locks only while they block.
  const shown = row.versions.slice(doctors !== null && row.versions.at(-1)?.committed ? -1 : -2)
  const locks = doctors === null || sessions.some(({ waitsFor }) => waitsFor.length > 0) ? row.locks : []
  const middle = cell.height / 2
  const isRefused =
    database.ring.prevented !== null &&
    database.ring.nodes.some((node) => node.state === 'aborted' && nameIn(database, node.session) === row.id)
  const font = Math.max(plan.small, Math.min(plan.size(21, 16), (first - pad - 6) / (row.id.length * 0.56)))
  const width = shown.length > 1 || isRefused ? cell.width : 2 * cell.width + gap
  return (
    <>
      <Label x={pad} y={middle + font * 0.35} size={font} weight={660} anchor="start">
        {fit(row.id, (first - pad) / (font * 0.55))}
      </Label>
      {shown.length > 1 && (
        <path
          className="tx-line-art"
          d={`M${first + cell.width + 5},${middle}h${gap - 10}m-5,-5l5,5 -5,5`}
          stroke={paint(toneOf(shown.at(-1)?.by ?? ''))}
          strokeWidth={2.5}
        />
      )}
      <Presence>
        {shown.map((version, i) => (
          <Appear key={version.by} x={first + i * (cell.width + gap)} y={0} falls={!version.committed}>
            <Value {...{ version, database, plan, width }} height={cell.height} font={plan.size(20, 15)} isNoted />
          </Appear>
        ))}
        {isRefused && (
          <Appear key="refused" x={first + cell.width + gap} y={0}>
            <Refused {...cell} plan={plan} />
          </Appear>
        )}
        {locks.slice(0, 3).map(({ by, writes }, i) => (
          <Appear key={`lock ${by} ${writes}`} x={first + 2 * cell.width + gap - 2 - i * 18} y={7}>
            <g transform={`scale(${plan.size(38, 26) / (writes ? 100 : 125)})`} opacity={writes ? 1 : 0.7}>
              <Padlock tone={toneOf(by)} />
            </g>
          </Appear>
        ))}
      </Presence>
    </>
  )
}

/** A doctor's change that the database has thrown away. */
function Refused({ width, height, plan }: { width: number; height: number; plan: PartProps['plan'] }) {
  const font = plan.size(19, 15)
  return (
    <g transform={`rotate(-5 ${width / 2} ${height / 2})`}>
      <rect
        {...{ width, height }}
        rx={plan.size(11, 7)}
        fill={paint('bad-soft')}
        stroke={paint('bad')}
        strokeWidth={2.5}
      />
      {height >= 38 && (
        <Label x={width / 2} y={height / 2 - 5} size={plan.size(16, plan.small)} tone="bad">
          <tspan textDecoration="line-through">off call</tspan>
        </Label>
      )}
      <Label x={width / 2} y={height / 2 + font * (height >= 38 ? 0.88 : 0.35)} size={font} weight={700} tone="bad">
        refused
      </Label>
    </g>
  )
}

interface ValueProps extends PartProps {
  version: VersionView
  width: number
  height: number
  font: number
  /** Adds who wrote it, if there is room. */
  isNoted?: boolean
  /** Another transaction has since committed a newer version. */
  isStale?: boolean
}

const DUTY: Readonly<Record<string, string>> = { true: 'on call', false: 'off call' }

/** One version of a row. It is dashed, in the colour of its writer, until that transaction commits. */
export function Value({
  version: { value, by, committed, readBy },
  database,
  plan,
  width,
  height,
  ...props
}: ValueProps) {
  const duty = database.doctors === null ? undefined : DUTY[String(value)]
  const text = duty ?? String(value ?? 'deleted')
  const isOn = duty !== undefined && value === 'true' && committed && !props.isStale
  const tone = props.isStale ? 'gold' : duty !== undefined && committed ? 'grey' : toneOf(by)
  const font = Math.max(plan.small, Math.min(props.font, (width - 10) / (text.length * 0.58)))
  // At serializable, the database itself remembers who has read what.
  const readers =
    database.level === 'serializable' ? [...new Set(readBy?.map((id) => nameIn(database, id.slice(0, 2))))] : []
  const read = readers.length === 0 ? '' : readers.length === 1 ? `${readers[0]} read it` : 'both read it'
  const writer = duty === undefined ? (by === 'start' ? '' : `by ${by.slice(0, 2)}`) : read
  const pending = width > plan.small * 7.4 ? 'not committed' : 'private'
  const about = props.isStale ? 'out of date' : props.isNoted ? (committed ? writer : pending) : ''
  const note = height >= 38 ? about : ''
  return (
    <>
      <m.rect
        className="tx-fades"
        initial={false}
        animate={{ width }}
        height={height}
        rx={plan.size(11, 7)}
        fill={paint(isOn ? 'green-soft' : `${tone}-soft`)}
        stroke={committed && !props.isStale ? 'none' : paint(tone)}
        strokeWidth={2}
        strokeDasharray={committed ? undefined : '5 4'}
      />
      <Label
        x={width / 2}
        y={height / 2 + (note === '' ? font * 0.35 : -2)}
        size={font}
        weight={640}
        tone={isOn ? 'green' : 'ink'}
      >
        {fit(text, (width - 6) / (font * 0.56))}
      </Label>
      {note !== '' && (
        <Label
          x={width / 2}
          y={height / 2 + plan.size(17, 14)}
          size={plan.small}
          tone={props.isStale ? 'warn' : 'dim'}
          weight={props.isStale ? 640 : 450}
        >
          {note}
        </Label>
      )}
    </>
  )
}

function describeRow({ id, versions, locks }: RowView): string {
  const said = versions.map(
    ({ value, by, committed }) =>
      `${value ?? 'removed'}${by === 'start' ? '' : ` by ${by}`}${committed ? '' : ', not committed'}`,
  )
  const held = locks.map(({ by, writes }) => `${by} ${writes ? 'has locked it' : 'keeps it from changing'}`)
  return [`Row ${id}: ${said.join('; ')}`, ...held].join('. ')
}
