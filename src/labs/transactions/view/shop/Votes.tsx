import { Label, Plate } from '../../../../ui/index.ts'
import type { CellView, ShopView, TicketView } from '../../view-model/shop/view-types.ts'
import { CHALK, Padlock, paint, Sign, type SignName } from '../marks.tsx'
import { Bean, Coins, Cup, toneOf, WOOD } from './art.tsx'
import type { FloorLayout } from './floor-layout.ts'
import { isTorn } from '../../view-model/shop/focus.ts'
import { CHANGES, firstLabel } from './words.ts'

interface State {
  text: string
  /** Without a tone, the slot is empty. */
  tone?: string
  sign?: SignName
  /** The change is only in memory. */
  isDashed?: true
}

function stateOf(cell: CellView, ticket: TicketView | undefined, isDown: boolean): State {
  const { first, second } = cell
  if (isDown) return { text: 'Crashed' }
  if (second === 'committed') return { text: 'Committed', tone: 'green', sign: 'tick' }
  if (first === 'failed') return { text: 'Voted no', tone: 'notice', sign: 'cross' }
  if (second === 'undone' && isTorn(ticket)) return { text: 'Aborted alone', tone: 'bad', sign: 'cross' }
  if (second === 'undone') return { text: 'Aborted', tone: 'grey', sign: 'undo' }
  if (second === 'due')
    return ticket?.blockedSince == null ? { text: 'Prepared', tone: 'violet' } : { text: 'Blocked', tone: 'warn' }
  if (cell.isSaving) return { text: 'Saving', tone: 'tx-chalk', isDashed: true }
  if (first === 'ready') return { text: 'Pending', tone: 'tx-chalk', isDashed: true }
  const text = firstLabel(cell, { state: 'open' }, false).replace('|', ' ')
  return first === 'open' || first === 'waits' ? { text } : { text, tone: 'tx-chalk', isDashed: true }
}

const PAPERS: Readonly<Record<string, string>> = { green: 'green-soft', bad: 'bad-soft', warn: 'gold-soft' }
const GOODS = { till: Coins, stock: Bean, bar: Cup, shelf: Cup }

interface SlipProps {
  cell: CellView
  i: number
  shop: ShopView
  ticket: TicketView | undefined
  layout: FloorLayout
}

/** An order's change in one database: dashed while it is pending, and solid once it is on disk. The padlock has its holder's colour. */
export function Slip({ cell, i, shop, ticket, layout }: SlipProps) {
  const { size, pitch } = layout
  const { x, y } = layout.cell(i, 0)
  const { status, lockedFor } = shop.services.find(({ id }) => id === cell.service) ?? {}
  const { text, tone, sign, isDashed } = stateOf(cell, ticket, status === 'down')
  const width = pitch - size(26, 12)
  const height = size(66, 38)
  const font = size(20, 14)
  const Goods = width > 205 ? GOODS[cell.service] : null
  const left = -width / 2 + (Goods ? height * 0.82 : 10)
  const right = width / 2 - height * 0.38
  const isDropped = sign === 'undo' || sign === 'cross'
  const isEmpty = tone === undefined
  const fill = paint(isEmpty || isDashed ? 'tx-paint-shade' : (PAPERS[tone] ?? 'panel'))
  const goods = { x: height * 0.43 - width / 2, y: height * 0.26, scale: height / 96 }
  const words = { x: left, anchor: 'start', color: isDashed && CHALK } as const
  return (
    <g transform={`translate(${x} ${y})`}>
      <Plate {...{ width, height, fill }} rx={size(10, 6)} stroke={isDashed && CHALK} dashed />
      {isEmpty ? (
        <Label text={text} x={lockedFor ? -height * 0.3 : 0} size={size(17, 14)} weight={600} color={CHALK} />
      ) : (
        <>
          <g opacity={isDropped ? 0.3 : 1}>{Goods && <Goods {...goods} tone={toneOf(ticket?.customer ?? '')} />}</g>
          <Label {...words} text={text} y={-font / 2} size={font} weight={700} color={paint(tone)} />
          <g textDecoration={isDropped ? 'line-through' : undefined}>
            <Label {...words} text={CHANGES[cell.service]} y={font * 0.95 - 5} size={size(16, 14)} />
          </g>
        </>
      )}
      {sign && tone && !lockedFor && <Sign name={sign} tone={tone} x={right} scale={font / 17} />}
      {lockedFor && <Padlock tone={toneOf(lockedFor)} x={right - 3} y={height * 0.1} scale={height / 92} />}
    </g>
  )
}

type BlackboardProps = { layout: FloorLayout; lines: readonly (readonly [string, string])[]; current: number }

/** A blackboard in the corner. The line `current` is bright. */
export function Blackboard({ layout, lines, current }: BlackboardProps) {
  const { corner, size, small } = layout
  if (corner === null) return null
  const width = size(156, 136)
  const pitch = size(64, 48)
  const top = size(30, 20)
  const box = { x: -width / 2, width, height: lines.length * pitch + 20, rx: 8 }
  return (
    <g transform={`translate(${corner} ${top})`}>
      <rect {...box} y={9} fill={paint('scene-shade')} stroke={paint('scene-shade')} strokeWidth={6} />
      <rect {...box} fill="#33413f" stroke={WOOD} strokeWidth={7} />
      {lines.map(([title, text], i) => (
        <g key={title} transform={`translate(0 ${10 + (i + 0.44) * pitch})`} opacity={i === current ? 1 : 0.62}>
          <Label text={title} y={-7} size={size(22, 17)} weight={700} color={i === current ? paint('tx-lit') : CHALK} />
          <Label text={text} y={pitch * 0.35 - 5} size={size(17, small)} color={CHALK} />
        </g>
      ))}
    </g>
  )
}
