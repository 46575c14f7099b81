import { use } from 'react'
import { who } from '../../../../kit/index.ts'
import {
  Appear,
  AskWhy,
  type Box,
  Card,
  fitLine,
  Label,
  Mark,
  Marks,
  memoByValue,
  Plate,
  Presence,
  Stroke,
  textWidth,
  useIsFreePlay,
} from '../../../../ui/index.ts'
import { shortPath } from '../../narration/words.ts'
import { nameOf, parentOf } from '../../protocol/data/paths.ts'
import type { Copy, Row } from '../../view-model/view-types.ts'
import { colorOf, softOf } from '../colors.ts'
import { Bell } from '../marks.tsx'

const HEADER = 32
const MIN_ROW = 27
const PADLOCK = 'M-6 -1h12v9h-12zM-3.5 -1v-3a3.5 3.5 0 0 1 7 0v3h-1.6v-3a1.9 1.9 0 0 0 -3.8 0v3z'
const OLD_VALUE = { fill: 'var(--gold-soft)', stroke: 'var(--notice)', dashed: true }
const VALUE = { fill: 'var(--teal)', stroke: 'var(--teal)', color: 'var(--on-strong)' }

const titleOf = ({ id, isDown, write = null }: TreeProps['copies'][number]): string =>
  write === null || isDown ? `${id}’s copy${isDown ? ': down' : ''}` : `${id} has write ${write}`

interface TreeProps {
  rows: readonly Row[]
  moreRows: number
  card: Box
  /** The servers whose values it shows. Several get a column each, centred on `x`. */
  copies: readonly { id: string; index: number; x: number; isDown: boolean; write?: number | null }[]
  /** The width of such a column, or null for one server's own card. */
  step: number | null
}

/** A card with a tree of znodes. */
export const Tree = memoByValue(function Tree({ card, copies, step, ...all }: TreeProps) {
  const ask = use(AskWhy)
  const [first = { id: 'n1', index: 0, x: 0, isDown: false }] = copies
  const own = step === null ? first : null
  const top = card.y + (own === null ? 6 : HEADER)
  const largest = step !== null ? Math.min(20, step / 7) : card.width / 11.5
  const { rows, more, pitch, size } = fit(all, card.y + card.height - top - 6, largest)
  const right = step === null ? card.x + card.width - 10 : first.x - step / 2
  const leftOf = ({ depth }: Row): number =>
    card.x + 12 + Math.min(Math.max(0, depth - (rows[0]?.depth ?? 0)), 3) * size
  const yOf = (i: number): number => top + (i + 0.5) * pitch
  const branches = rows.map((row, i) => {
    const at = row.depth === 0 ? -1 : rows.findIndex(({ path }) => path === parentOf(row.path))
    return at < 0 ? '' : `M${leftOf(rows[at] ?? row) + size / 2} ${yOf(at)}V${yOf(i) - 6}q0 6 6 6H${leftOf(row)}`
  })
  const isOld = own !== null && rows.some((row) => row.copies[own.index]?.old)
  return (
    <>
      <Sheet card={card} title={own && titleOf(own)} isOld={isOld} isBold={Boolean(own?.write)} />
      {!own?.isDown && (
        <Marks label={own === null ? 'Znodes' : `Znodes on ${own.id}`} ids={rows.map(({ path }) => path)}>
          <Stroke d={branches.join('')} color="var(--line-strong)" />
          <Presence>
            {rows.map((row, i) => {
              const copy = own === null ? undefined : (row.copies[own.index] ?? null)
              const label = labelOf(row, copy)
              const onPress = () => ask?.({ type: 'item', process: first.id, name: row.path })
              return (
                <Appear key={row.path} x={leftOf(row)} y={yOf(i)} falls>
                  <Mark id={row.path} {...{ label, onPress }}>
                    <title>{label}</title>
                    <Znode {...{ row, copy, size }} room={right - leftOf(row)} />
                  </Mark>
                </Appear>
              )
            })}
          </Presence>
        </Marks>
      )}
      {step !== null &&
        copies.flatMap(({ id, index, x, isDown }) =>
          rows.map(({ path, copies: values }, i) => (
            <g key={`${id} ${path}`} transform={`translate(${x} ${yOf(i)})`}>
              {!isDown && <Value copy={values[index] ?? null} room={step - 4} size={size} centred />}
            </g>
          )),
        )}
      <OnDisk {...{ card, copies, step }} />
      {more > 0 && <Label text={`+ ${more} more`} x={card.x + 14} y={yOf(rows.length)} anchor="start" size={14} />}
    </>
  )
})

/** A crashed server's tree is blank, but not lost. */
function OnDisk({ card, copies, step }: Pick<TreeProps, 'card' | 'copies' | 'step'>) {
  const look = { y: card.y + card.height / 2, width: (step ?? card.width) - 8, color: 'var(--dim)' }
  return (useIsFreePlay() ? copies.filter(({ isDown }) => isDown) : []).map(({ id, x }) => (
    <Label key={id} text={['kept on disk', 'on disk', '']} x={step === null ? card.x + card.width / 2 : x} {...look} />
  ))
}

function Sheet({ card, title, isOld, isBold }: { card: Box; isBold: boolean; title: string | null; isOld: boolean }) {
  const line = { y: card.y + 18, size: isBold ? 20 : 16 }
  const hasRoom = textWidth(`${title ?? ''} behind`, line.size) + 34 < card.width
  const look = isBold ? { weight: 700 } : { color: 'var(--dim)' }
  return (
    <>
      <Card {...card} rx={14} />
      {isOld && <rect {...card} rx={14} fill="none" stroke="var(--notice)" strokeWidth={2.5} />}
      <Label {...line} text={title ?? ''} x={card.x + 14} anchor="start" width={card.width - 24} {...look} />
      {isOld && hasRoom && (
        <Label {...line} text="behind" x={card.x + card.width - 12} anchor="end" weight={640} color="var(--notice)" />
      )}
    </>
  )
}

/** The rows that fit, and their size. The root is left out while it has nothing to show. */
function fit({ rows: all, moreRows }: Pick<TreeProps, 'rows' | 'moreRows'>, space: number, largest: number) {
  const isBare = ({ depth, acl, copies }: Row) =>
    depth === 0 && acl === null && !copies.some((copy) => copy?.data || copy?.watchers.length)
  const wanted = all.length > 1 ? all.filter((row) => !isBare(row)) : all
  const places = Math.max(2, Math.floor(space / MIN_ROW))
  const rows = wanted.slice(0, wanted.length > places ? places - 1 : places)
  const more = moreRows + wanted.length - rows.length
  const pitch = Math.min(70, space / (rows.length + Math.sign(more)))
  return { rows, more, pitch, size: Math.floor(Math.max(14, Math.min(largest, 26, pitch * 0.44))) }
}

function labelOf({ path, owner, acl }: Row, copy: Copy | null | undefined): string {
  const data = copy === null ? ', missing' : copy?.data ? ` = ${copy.data}` : ''
  return `${path}${data}${owner === null ? '' : `, ephemeral of ${who(owner)}`}${acl === null ? '' : `, ACL ${acl}`}`
}

/** `copy` is null where the znode is missing, and undefined if only its name is wanted. */
function Znode({ row, copy, room, size }: { row: Row; copy: Copy | null | undefined; room: number; size: number }) {
  const padlock = row.acl === null ? 0 : 18
  const full = row.depth <= 1 ? row.path : nameOf(row.path)
  const name = fitLine([full, shortPath(full)], (copy?.data ? room * 0.7 : room) - 16 - padlock, size, 'mono')
  const width = textWidth(name, size, 'mono') + 16 + padlock
  const kind = row.owner === null ? (row.mode === 'persistent' ? '' : row.mode) : 'ephemeral'
  const note = copy === null ? (row.deleted ? 'deleted' : 'not here yet') : row.deleted ? 'still here' : kind
  const used = width + 8 + (copy?.data ? textWidth(copy.data, size) + size + 6 : 0) + (copy?.watchers.length ?? 0) * 28
  const look =
    copy === null
      ? { stroke: colorOf(row.owner), dashed: true }
      : { fill: softOf(row.owner), stroke: row.owner === null ? undefined : colorOf(row.owner) }
  const color = copy === null ? 'var(--dim)' : undefined
  return (
    <>
      <Plate x={width / 2} width={width} height={size * 1.7} {...look} />
      <Label className="mono" text={name} x={8} anchor="start" weight={500} {...{ size, color }} />
      {padlock > 0 && <path transform={`translate(${width - 15} -1)`} d={PADLOCK} fill="var(--dim)" />}
      <g transform={`translate(${width + 6} 0)`}>{copy && <Value {...{ copy, size }} room={room - width - 6} />}</g>
      {copy !== undefined && used + textWidth(note, 14) < room && (
        <Label text={note} x={used} anchor="start" size={14} color="var(--dim)" />
      )}
    </>
  )
}

/** A znode's data on one server, and the watches on it. An old value is dashed. */
function Value({ copy, room, size, centred }: { copy: Copy | null; room: number; size: number; centred?: boolean }) {
  if (copy === null) return <circle r={6} fill="none" stroke="var(--dim)" strokeDasharray="3 3" />
  const bells = copy.watchers.slice(0, room > 130 ? 3 : 1)
  const pad = room > 50 ? size : 4
  const text = fitLine(copy.data, Math.max(12, room - bells.length * 24 - pad), size)
  const width = text === '' ? 0 : textWidth(text, size) + pad
  const plate = { x: width / 2, width, height: size * 1.7, rx: size * 0.85, ...(copy.old ? OLD_VALUE : VALUE) }
  const firstBell = width + Math.max(14, size * 0.8)
  return (
    <g transform={centred ? `translate(${-(width + bells.length * 24) / 2} 0)` : undefined}>
      {width > 0 && <Plate {...plate} text={text} size={size} />}
      {text === '' && centred && <circle r={4} fill="var(--dim)" />}
      {bells.map((client, i) => (
        <Bell key={client} x={firstBell + 24 * i} y={0} r={Math.max(11, size * 0.7)} client={client} />
      ))}
    </g>
  )
}
