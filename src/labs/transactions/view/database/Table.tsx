import { m } from 'framer-motion'
import { plural } from '../../../../kit/index.ts'
import { Appear, Label, Presence, type Size, Stroke, textWidth, usePicture, useShows } from '../../../../ui/index.ts'
import type { RowView, VersionView } from '../../view-model/view-types.ts'
import { Padlock, paint } from '../marks.tsx'
import { columnsOf, inShort } from './columns.ts'
import { heldLocks } from './lanes/schedule.ts'
import type { PartProps } from './props.ts'
import { colorOf, toneOf } from './room-layout.ts'
import { lossOf, totalOf } from './totals.ts'

/** If not all rows fit, those that transactions have touched come first. */
function gridOf({ database, layout: { size, small } }: PartProps, { width, height }: Size) {
  const { rows, tables } = database
  const foot = size(34, 20)
  const pad = size(18, 8)
  const gap = size(28, 20)
  const columns = tables.length === 1 ? columnsOf(database, tables[0]?.name ?? '') : null
  const head = (columns?.others.length ?? 0) > 0 ? size(26, 18) : 0
  const room = Math.max(22, height - foot - head - pad / 2)
  const count = Math.max(1, Math.min(rows.length, Math.floor(room / size(40, 28))))
  const pitch = Math.min(size(104, 50), room / count)
  const chosen = rows.toSorted((a, b) => Number(isTouched(b)) - Number(isTouched(a))).slice(0, count)
  const widest = (texts: readonly string[]) => Math.max(...texts.map((text) => textWidth(text, small, 660))) + 10
  const ids = widest([columns?.key.join(', ') ?? '', ...chosen.map(({ id }) => id)])
  let first = pad + (head === 0 ? (width - 2 * pad) * 0.22 : Math.min(ids, width * 0.3))
  const key = first - pad
  const values = chosen.flatMap((row) => row.versions.map((one) => String(inShort(database, row, one).value)))
  const least = 2 * Math.max(46, widest(values) + 4) + gap
  const others = (columns?.others ?? []).flatMap(({ name, index }) => {
    const wide = widest([name, ...chosen.map(({ versions }) => versions[0]?.cells[index] ?? '')])
    if (first + wide + least > width - pad) return []
    first += wide
    return [{ name, index, x: first - wide }]
  })
  return {
    rows: rows.filter((row) => chosen.includes(row)),
    cell: { width: (width - pad - first - gap) / 2, height: pitch - size(12, 5) },
    top: head + pad / 2 + (room - count * pitch + size(12, 5)) / 2,
    headings: head === 0 ? null : columns,
    foot,
    pad,
    pitch,
    first,
    gap,
    key,
    others,
  }
}
type Grid = ReturnType<typeof gridOf>

const isTouched = ({ versions, locks }: RowView): boolean =>
  locks.length > 0 || versions.some(({ by, readBy = [] }) => by !== 'start' || readBy.length > 0)

/** The rows with their last two versions. */
export function Table({ room, ...props }: PartProps & { room: Size }) {
  const { rows, ring } = props.database
  const grid = gridOf(props, room)
  const font = props.layout.size(17, props.layout.small)
  const hidden = rows.length - grid.rows.length
  const rechecks = ['The same query now gives', 'Same query now:', 'Now:'].map((text) => `${text} ${ring.recheck}`)
  const isPlain = usePicture() === 'timeline'
  const hasSum = useShows('sum', false)
  const loss = isPlain ? lossOf(props.database) : null
  const fitting = ring.recheck === null ? null : rechecks.find((text) => textWidth(text, font) <= room.width - 16)
  const remark = hasSum ? totalOf(props.database) : (loss ?? fitting)
  const count = hidden > 0 ? `+${hidden} more` : isPlain ? '' : plural(rows.length, 'row')
  const foot = remark
    ? { text: remark, weight: 660, color: paint(loss ? 'warn' : 'ink') }
    : { text: count, color: paint('dim') }
  return (
    <>
      <Headings grid={grid} size={props.layout.small} />
      {grid.rows.map((row, i) => (
        <Row key={row.id} {...props} {...{ row, grid }} y={grid.top + i * grid.pitch} />
      ))}
      <Label {...foot} x={room.width / 2} y={room.height - grid.foot / 2 - font * 0.1} size={font} />
    </>
  )
}

function Headings({ grid: { headings, others, top, pad, key, first, cell, gap }, size }: { grid: Grid; size: number }) {
  if (headings === null) return null
  const look = { y: top - size * 0.75, size, color: paint('dim'), anchor: 'start' } as const
  const main = headings.main.map(({ name }) => name).join(', ')
  return (
    <>
      <Label {...look} text={headings.key.join(', ')} x={pad} width={key - 4} />
      {others.map(({ name, x }) => (
        <Label key={name} {...look} text={name} x={x} />
      ))}
      <Label {...look} text={main} x={first + cell.width + gap / 2} width={2 * cell.width + gap} anchor="middle" />
    </>
  )
}

function Row({ row, grid, y, layout, database }: PartProps & { row: RowView; grid: Grid; y: number }) {
  const { pad, first, gap, cell, key, others } = grid
  const { size } = layout
  // With locks, an old value matters only while a rollback could restore it.
  const isOverwritten = usePicture() === 'timeline' && database.method === 'locks' && row.versions.at(-1)?.committed
  const shown = row.versions.slice(isOverwritten ? -1 : -2).map((version) => inShort(database, row, version))
  const cells = shown.findLast(({ value }) => value !== null)?.cells ?? []
  const middle = cell.height / 2
  const wanted = Math.max(size(21, 16), cell.height * 0.34)
  const width = shown.length > 1 ? cell.width : 2 * cell.width + gap
  const value = { layout, width, height: cell.height, font: Math.max(size(22, 15), cell.height * 0.36) }
  const arrow = `M${first + cell.width + 5},${middle}h${gap - 10}m-5,-5l5,5 -5,5`
  const lockOn = (i: number) => (database.method === 'locks' && i === shown.length - 1 ? lockText(row) : undefined)
  const locks = heldLocks(row).slice(0, 3)
  return (
    <g transform={`translate(0 ${y})`} data-row={row.id} role="img" aria-label={describeRow(row)}>
      <Label text={row.id} x={pad} y={middle} anchor="start" width={key - 2} size={wanted} weight={660} />
      {others.map(({ index, x }) => (
        <Label key={index} text={cells[index] ?? ''} x={x} y={middle} size={layout.small} anchor="start" />
      ))}
      {shown.length > 1 && <Stroke d={arrow} color={colorOf(shown.at(-1)?.by ?? '')} width={2.5} />}
      <Presence>
        {shown.map((version, i) => (
          <Appear key={version.by} x={first + i * (cell.width + gap)} y={0} falls={!version.committed}>
            <Value {...value} version={version} lock={lockOn(i)} isNoted />
          </Appear>
        ))}
        {locks.map(({ by, writes }, i) => (
          <Appear key={`lock ${by} ${writes}`} x={first + 2 * cell.width + gap - 2 - i * size(26, 18)} y={size(14, 7)}>
            <Padlock tone={toneOf(by)} scale={size(56, 30) / (writes ? 100 : 115)} />
          </Appear>
        ))}
      </Presence>
    </g>
  )
}

function lockText(row: RowView): string | undefined {
  const locks = heldLocks(row)
  if (locks.some(({ writes }) => writes)) return 'write lock'
  return locks.length === 0 ? undefined : `read lock: ${locks.map(({ by }) => by.slice(0, 2)).join(', ')}`
}

interface ValueProps extends Size, Pick<PartProps, 'layout'> {
  version: VersionView
  font: number
  /** Adds who wrote it, if there is room. */
  isNoted?: boolean
  /** Takes the place of that note. */
  lock?: string | undefined
  /** Another transaction has since committed a newer version. */
  isStale?: boolean
}

/** One version of a row. It is dashed, in the colour of its writer, until that transaction commits. */
export function Value({ version, layout, width, height, font, isNoted, isStale, lock }: ValueProps) {
  const { value, by, committed } = version
  const text = String(value ?? 'deleted')
  const tone = isStale ? 'gold' : toneOf(by)
  const writer = by === 'start' ? '' : `by ${by.slice(0, 2)}`
  const pending = width > layout.small * 7.4 ? 'not committed' : 'private'
  const about = isStale ? 'out of date' : isNoted ? (lock ?? (committed ? writer : pending)) : ''
  const noteY = height / 2 + Math.max(layout.size(17, 14), height / 4) - 5
  const noteLook = isStale ? { color: paint('warn'), weight: 640 } : { color: paint('dim') }
  const note = height >= 38 && textWidth(about, layout.small, 640) < width - 2 ? about : ''
  const valueY = height / 2 - (note === '' ? 0 : 2 + font * 0.35)
  return (
    <>
      <m.rect
        className="tx-fades"
        initial={false}
        animate={{ width }}
        height={height}
        rx={layout.size(11, 7)}
        fill={paint(`${tone}-soft`)}
        stroke={committed && !isStale ? 'none' : paint(tone)}
        strokeWidth={2}
        strokeDasharray={committed ? undefined : '5 4'}
      />
      <Label text={text} x={width / 2} y={valueY} width={width - 8} size={font} weight={640} />
      <Label text={note} x={width / 2} y={noteY} size={layout.small} {...noteLook} />
    </>
  )
}

export function describeRow({ id, versions, locks }: RowView): string {
  const said = versions.map(
    ({ value, by, committed }) =>
      `${value ?? 'removed'}${by === 'start' ? '' : ` by ${by}`}${committed ? '' : ', not committed'}`,
  )
  const held = locks.map(({ by, writes }) => `${by} ${writes ? 'has locked it' : 'keeps it from changing'}`)
  return [`Row ${id}: ${said.join('; ')}`, ...held].join('. ')
}
