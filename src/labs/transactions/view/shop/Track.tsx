import { scaleLinear } from 'd3'
import { m } from 'framer-motion'
import { Appear, Label, Plate, Stroke, textWidth } from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import { MEASURED } from '../../protocol/shop/bar.ts'
import { isToldToAbort } from '../../view-model/shop/focus.ts'
import type { CellView, TicketView } from '../../view-model/shop/view-types.ts'
import { paint, Sign, type SignName } from '../marks.tsx'
import { toneOf } from './art.tsx'
import type { PartProps } from './Counter.tsx'
import type { FloorLayout } from './floor-layout.ts'
import { between, SagaRoad } from './Roads.tsx'
import { Blackboard, Slip } from './Votes.tsx'
import { firstLabel, secondLabel, ticketText } from './words.ts'

const NO_ORDER = { first: 'open', second: 'none', failures: 0, isWasted: false, isSaving: false } as const

/** The progress of one order in each service. */
export function Track({ shop, ticket: full, layout }: PartProps) {
  const ticket = shop.commit === 'saga' && full !== undefined ? alongCounter(full, layout) : full
  const isBlocked = ticket?.blockedSince != null
  const isSaga = shop.commit === 'saga'
  const cells = ticket?.cells ?? layout.services.map((service): CellView => ({ service, ...NO_ORDER }))
  const rate = isSaga && ticket?.why == null ? shop.throughput : null
  const order = ticket === undefined ? 'No order yet' : ticketText(ticket, isSaga)
  const label = rate === null ? order : `${order}. ${rate.toFixed(1)} drinks a second`
  return (
    <g role="img" aria-label={label} data-state={ticket?.state}>
      {!isSaga && <Blackboard layout={layout} {...chalkOf(ticket, cells, isBlocked)} />}
      {isSaga || layout.narrow ? (
        <Stamps {...{ ticket, layout, cells, isSaga, rate }} isBlocked={isBlocked} />
      ) : (
        cells.map((cell, i) => <Slip key={cell.service} {...{ cell, i, layout, shop, ticket }} />)
      )}
    </g>
  )
}

/** To be safe, a saga also cancels a step that has not begun. That changes nothing, so the road turns before it. */
const alongCounter = (ticket: TicketView, { services }: FloorLayout): TicketView => ({
  ...ticket,
  cells: ticket.cells
    .toSorted((a, b) => services.indexOf(a.service) - services.indexOf(b.service))
    .map((cell) =>
      cell.first === 'open' && cell.second === 'undone' && !cell.isWasted ? { ...cell, second: 'none' } : cell,
    ),
})

/** The phases of two-phase commit. */
function chalkOf(ticket: TicketView | undefined, cells: readonly CellView[], isBlocked: boolean) {
  // A service that votes no aborts before the desk has decided.
  const isDecided = cells.some(
    (cell) => cell.second === 'committed' || (isToldToAbort(ticket, cell) && cell.first !== 'failed'),
  )
  const isAllBlocked = isBlocked && cells.every(({ second }) => second === 'due')
  const hasVotes = cells.some(({ first }) => first === 'done' || first === 'failed')
  return {
    lines: [
      ['Phase 1', 'all four vote'],
      ['Phase 2', isAllBlocked ? 'all blocked' : 'the decision'],
    ] as const,
    current: isDecided || isAllBlocked ? 1 : hasVotes ? 0 : -1,
  }
}

interface StampsProps extends Omit<PartProps, 'shop'> {
  cells: readonly CellView[]
  isSaga: boolean
  isBlocked: boolean
  /** Drinks per second, which take the place of the second row. */
  rate: number | null
}

/** Two rows of stamps: the steps and compensations of a saga, or on a phone the phases of two-phase commit. */
function Stamps({ ticket, layout, cells, isSaga, isBlocked, rate }: StampsProps) {
  const tone = isSaga ? toneOf(ticket?.customer ?? '') : 'violet'
  const isBack = ticket?.why != null
  const hasSecond = !isSaga || isBack || cells.some(({ first, second }) => first === 'failed' || second !== 'none')
  const isShared = ticket !== undefined && [...layout.spots.keys()].some((id) => /^c[2-9]/.test(id))
  const steps = isShared && !layout.narrow ? `${nameOf(ticket.customer)}’s steps` : 'Steps'
  return (
    <>
      <Heading layout={layout} row={0} name={isSaga ? steps : '1: prepare'} note="each commits alone" />
      {rate !== null && <Throughput rate={rate} layout={layout} />}
      {rate === null && hasSecond && (
        <Heading layout={layout} row={1} name={isSaga ? 'Compensations' : '2: decide'} note="in reverse order" />
      )}
      {isSaga && !isBack && <Stroke d={between(layout, 0, 3, 0)} color={paint('field')} width={3} dash="0 9" />}
      {isSaga && ticket !== undefined && <SagaRoad key={ticket.order} ticket={ticket} layout={layout} />}
      {cells.map((cell, i) => {
        const first = FIRST[cell.first === 'open' && isLoss(cell) ? 'done' : cell.first](tone)
        const isShown = !isSaga || cell.second !== 'none' || (hasSecond && rate === null && cell.first === 'done')
        const second = isBlocked && cell.second === 'due' ? 'Blocked' : secondLabel(cell, isSaga)
        return (
          <g key={cell.service}>
            <Stamp
              {...{ layout, i }}
              row={0}
              {...first}
              label={firstLabel(cell, ticket ?? { state: 'open' }, isSaga)}
            />
            {isShown && <Stamp {...{ layout, i }} row={1} {...secondLook(cell, tone, isSaga)} label={second} />}
          </g>
        )
      })}
    </>
  )
}

interface Look {
  tone: string
  sign?: SignName
  isSolid?: boolean
}

const FIRST: Readonly<Record<CellView['first'], (tone: string) => Look>> = {
  open: () => ({ tone: 'field' }),
  waits: () => ({ tone: 'notice', sign: 'hourglass' }),
  works: (tone) => ({ tone, sign: 'dots' }),
  ready: (tone) => ({ tone, sign: 'dots' }),
  done: (tone) => ({ tone, sign: 'tick', isSolid: true }),
  failed: () => ({ tone: 'notice', sign: 'cross', isSolid: true }),
  silent: () => ({ tone: 'notice', sign: 'hourglass', isSolid: true }),
}

/** Beans or a drink that no compensation brings back. */
const isLoss = ({ service, second, isWasted }: CellView): boolean =>
  isWasted && second === 'undone' && (service === 'stock' || service === 'bar')

function secondLook(cell: CellView, tone: string, isSaga: boolean): Look {
  const { second } = cell
  if (isLoss(cell)) return FIRST.failed(tone)
  if (isSaga && second !== 'none') return { tone: 'violet', sign: 'undo', isSolid: second === 'undone' }
  if (second === 'due') return { tone, sign: 'hourglass' }
  return FIRST[({ none: 'open', committed: 'done', undone: 'failed' } as const)[second]]('green')
}

type StampProps = Look & { layout: FloorLayout; i: number; row: number; label: string }

function Stamp(props: StampProps) {
  const { x, y } = props.layout.cell(props.i, props.row)
  return <g transform={`translate(${x} ${y})`}>{props.layout.narrow ? <Round {...props} /> : <Long {...props} />}</g>
}

function Long({ layout: { size, pitch }, tone, sign, isSolid = false, label }: StampProps) {
  const width = Math.max(140, pitch * 0.75)
  const height = size(46, 28)
  const font = size(18, 14)
  const text = label.replace('|', ' ')
  const fill = paint(isSolid ? `${tone === 'notice' ? 'grey' : tone}-soft` : 'panel')
  const words = sign ? { x: font * 0.7, weight: 660, color: paint(tone) } : { weight: 500, color: paint('dim') }
  const signX = -textWidth(text, font, 700) / 2 - font * 0.2
  return (
    <>
      <Plate {...{ width, height, fill }} rx={height / 2} stroke={paint(tone)} dashed={!isSolid} />
      {sign && <Sign name={sign} tone={tone} x={signX} scale={font / (sign === 'hourglass' ? 30 : 20)} />}
      <Label text={text} size={font} {...words} />
    </>
  )
}

/** A phone has the label beside a round stamp. */
function Round({ row, tone, sign, isSolid = false, label }: StampProps) {
  const side = row === 0 ? ({ x: 24, anchor: 'start' } as const) : ({ x: -24, anchor: 'end' } as const)
  const look = sign ? { weight: 640 } : { color: paint('dim') }
  return (
    <>
      <circle r={17} fill={paint('panel')} stroke={paint(tone)} strokeWidth={2} strokeDasharray="3 2" pathLength={70} />
      <m.circle initial={false} animate={{ scale: isSolid ? 1 : 0 }} r={18.5} fill={paint(tone)} />
      {sign && <Sign name={sign} tone={isSolid ? 'on-strong' : tone} scale={sign === 'hourglass' ? 0.65 : 0.95} />}
      <Label text={label.replace('|', '\n')} lines={2} size={14} {...side} {...look} />
    </>
  )
}

/** A phone has no room for the note. */
function Heading({ layout, row, name, note }: { layout: FloorLayout; row: number; name: string; note: string }) {
  const { narrow, size, pitch, small } = layout
  const { x, y } = layout.cell(0, row)
  const side = row === 0 ? ({ x: x - 12, anchor: 'start' } as const) : ({ x: x + 18, anchor: 'end' } as const)
  if (narrow)
    return <Label text={name} {...side} y={Math.min(y - 37, 123)} size={14} weight={620} color={paint('dim')} />
  return (
    <g transform={`translate(${x - pitch / 2 - 2} ${y})`}>
      <Label text={name} y={-size(9, 8)} size={size(21, 17)} weight={700} anchor="end" />
      <Label text={note} y={size(13, 8)} size={size(16, small)} anchor="end" />
    </g>
  )
}

function Throughput({ rate, layout }: { rate: number; layout: FloorLayout }) {
  const { narrow, size, small } = layout
  const a = layout.cell(0, 1)
  const b = layout.cell(narrow ? 3 : 2.6, 1)
  const at = scaleLinear([0, Math.max(8, rate)], narrow ? [b.y, a.y + 50] : [a.x, b.x])
  const end = narrow ? { x: a.x - 14, y: at(rate) } : { x: at(rate), y: a.y }
  const bar = { stroke: paint('teal'), strokeWidth: size(36, 24), strokeLinecap: 'round' } as const
  const text = narrow ? rate.toFixed(1) : `${rate.toFixed(1)} drinks a second`
  const start = narrow ? { x: end.x, y: b.y } : a
  return (
    <>
      <Heading layout={layout} row={1} name="Throughput" note={`over the last ${MEASURED} drinks`} />
      <m.line x1={start.x} y1={start.y} initial={false} animate={{ x2: end.x, y2: end.y }} {...bar} />
      <Appear x={end.x + (narrow ? 0 : size(34, 24))} y={end.y - (narrow ? 47 : 0)}>
        <Label text={text} size={size(26, 20)} weight={700} anchor={narrow ? 'middle' : 'start'} />
        {narrow && <Label text="drinks/s" y={20} size={small} color={paint('dim')} />}
      </Appear>
    </>
  )
}
