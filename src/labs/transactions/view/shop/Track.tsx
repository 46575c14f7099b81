import { scaleLinear } from 'd3'
import { m } from 'framer-motion'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { wordsWidth } from '../../../../ui/stage/figures/Bubble.tsx'
import { nameOf } from '../../narration/shop/labels.ts'
import { MEASURED } from '../../protocol/shop/bar.ts'
import type { CellView } from '../../view-model/shop/view-types.ts'
import { Label, paint, Sign, type SignName } from '../Label.tsx'
import { toneOf } from './art.tsx'
import type { PartProps } from './Counter.tsx'
import type { FloorPlan } from './floor-plan.ts'
import { between, SagaRoad } from './Roads.tsx'
import { firstLabel, secondLabel, ticketText } from './words.ts'

const NO_ORDER = { first: 'open', second: 'none', failures: 0, isWasted: false } as const

/** Two rows of stamps for one order: the steps and compensations of a saga, or the phases of two-phase commit. */
export function Track({ shop, ticket, plan, blocked }: PartProps & { blocked: string | null }) {
  const isSaga = shop.commit === 'saga'
  const cells = ticket?.cells ?? plan.services.map((service): CellView => ({ service, ...NO_ORDER }))
  const tone = toneOf(ticket?.customer ?? '')
  const isBack = isSaga && ticket?.why != null
  const isBand = blocked !== null && cells.every(({ second }) => second === 'due')
  const showsRate = isSaga && !isBack && shop.throughput !== null
  const label = ticket === undefined ? 'No order yet' : ticketText(ticket, isSaga)
  return (
    <g
      role="img"
      aria-label={showsRate ? `${label}. ${shop.throughput.toFixed(1)} drinks a second` : label}
      className="shop-track"
      data-state={ticket?.state}
    >
      <Headings {...{ ticket, plan, isSaga, isBack, showsRate }} />
      {showsRate && <Throughput rate={shop.throughput} plan={plan} />}
      {(isSaga ? (isBack || showsRate ? [0] : [0, 1]) : []).map((row) => (
        <path
          key={row}
          className="tx-line-art"
          d={between(plan, 0, 3 - row, row)}
          stroke={paint('line-strong')}
          strokeWidth={3}
          strokeDasharray="0 9"
        />
      ))}
      {isSaga && ticket !== undefined && <SagaRoad key={ticket.order} ticket={ticket} plan={plan} />}
      {cells.map((cell, i) => (
        <g key={cell.service}>
          <Stamp
            {...{ plan, i }}
            isCell={!isSaga}
            row={0}
            {...FIRST[cell.first](tone)}
            label={firstLabel(cell, ticket ?? { state: 'open' }, isSaga)}
          />
          {(isSaga ? cell.second !== 'none' : !isBand) && (
            <Stamp
              {...{ plan, i }}
              isCell={!isSaga}
              row={1}
              {...secondLook(cell, tone, isSaga)}
              label={blocked !== null && cell.second === 'due' ? 'Blocked' : secondLabel(cell, isSaga)}
            />
          )}
        </g>
      ))}
      <Presence>{isBand && <Blocked plan={plan} seconds={blocked} />}</Presence>
    </g>
  )
}

interface Look {
  tone: string
  sign?: SignName
  isSolid?: boolean
}

const FIRST: Readonly<Record<CellView['first'], (tone: string) => Look>> = {
  open: () => ({ tone: 'field' }),
  waits: () => ({ tone: 'warn', sign: 'hourglass' }),
  works: (tone) => ({ tone, sign: 'dots' }),
  ready: (tone) => ({ tone, sign: 'dots' }),
  done: (tone) => ({ tone, sign: 'tick', isSolid: true }),
  failed: () => ({ tone: 'bad', sign: 'cross', isSolid: true }),
  silent: () => ({ tone: 'bad', sign: 'hourglass', isSolid: true }),
}

function secondLook({ second }: CellView, tone: string, isSaga: boolean): Look {
  if (isSaga) return { tone: 'violet', sign: 'undo', isSolid: second === 'undone' }
  if (second === 'due') return { tone, sign: 'hourglass' }
  return FIRST[({ none: 'open', committed: 'done', undone: 'failed' } as const)[second]](tone)
}

function Stamp({
  plan,
  i,
  row,
  tone,
  sign,
  isSolid = false,
  label,
  isCell,
}: Look & { plan: FloorPlan; i: number; row: number; label: string; isCell: boolean }) {
  if (isCell && !plan.narrow) return <Cell {...{ plan, i, row, tone, isSolid, label }} {...(sign && { sign })} />
  const { size, narrow } = plan
  const { x, y } = plan.cell(i, row)
  const r = size(22, narrow ? 17 : 14)
  const lines = narrow ? label.split('|') : [label.replace('|', ' ')]
  const ink = tone === 'bad' ? 'bad' : sign === undefined ? 'dim' : 'ink'
  return (
    <g transform={`translate(${x} ${y})`}>
      <circle r={r} fill={paint('panel')} stroke={paint(tone)} strokeWidth={2} strokeDasharray="3 2" pathLength={70} />
      <m.circle initial={false} animate={{ scale: isSolid ? 1 : 0 }} r={r + 1.5} fill={paint(tone)} />
      {sign !== undefined && (
        <Sign name={sign} tone={isSolid ? 'on-strong' : tone} scale={r / (sign === 'hourglass' ? 26 : 18)} />
      )}
      {lines.map((line, n) => (
        <Label
          key={line}
          x={narrow ? (row === 0 ? 1 : -1) * (r + 7) : 0}
          y={narrow ? 14 - 8.5 * lines.length + n * 17 : r + size(25, 17)}
          size={size(19, 14)}
          tone={ink}
          weight={sign === undefined ? 450 : 640}
          anchor={narrow ? (row === 0 ? 'start' : 'end') : 'middle'}
        >
          {line}
        </Label>
      ))}
    </g>
  )
}

/** A vote or an outcome, as one cell of a table under the counter. */
function Cell({
  plan,
  i,
  row,
  tone,
  sign,
  isSolid,
  label,
}: Look & { plan: FloorPlan; i: number; row: number; label: string }) {
  const { size, pitch } = plan
  const { x, y } = plan.cell(i, row)
  const [width, height, font] = [pitch - size(16, 8), size(62, 40), size(19, 14)]
  const text = label.replace('|', ' ')
  const left = -(wordsWidth(text, font) + font * 1.7) / 2
  return (
    <g transform={`translate(${x} ${y + size(10, 8)})`}>
      <rect
        className="tx-fades"
        x={-width / 2}
        y={-height / 2}
        {...{ width, height }}
        rx={size(14, 10)}
        fill={paint(isSolid ? `${tone}-soft` : 'stage')}
        stroke={isSolid ? 'none' : paint('line-strong')}
        strokeWidth={1.5}
        strokeDasharray="5 5"
      />
      {sign !== undefined && (
        <Sign name={sign} tone={tone} x={left + font * 0.5} scale={font / (sign === 'hourglass' ? 26 : 17)} />
      )}
      <Label
        x={left + font * 1.7}
        y={font * 0.35}
        size={font}
        weight={isSolid ? 620 : 450}
        tone={isSolid ? (tone === 'bad' ? 'bad' : 'ink') : 'dim'}
        anchor="start"
      >
        {text}
      </Label>
    </g>
  )
}

function Headings({
  ticket,
  plan,
  isSaga,
  isBack,
  showsRate,
}: Omit<PartProps, 'shop'> & Record<'isSaga' | 'isBack' | 'showsRate', boolean>) {
  return (
    <>
      {isSaga ? (
        <Heading
          plan={plan}
          row={0}
          names={[
            ticket !== undefined && [...plan.spots.keys()].some((id) => /^c[2-9]/.test(id))
              ? `${nameOf(ticket.customer)}’s steps`
              : 'Steps',
            'Steps',
            'each commits on its own',
          ]}
        />
      ) : (
        <Heading
          plan={plan}
          row={0}
          names={[
            'Phase 1: prepare',
            '1: prepare',
            ticket ? `${nameOf(ticket.customer)}’s order: all vote` : 'all vote',
          ]}
        />
      )}
      {isSaga && !showsRate && (
        <Heading
          plan={plan}
          row={1}
          names={['Compensations', 'Compensations', isBack ? 'in reverse order' : 'only if a step fails']}
        />
      )}
      {!isSaga && <Heading plan={plan} row={1} names={['Phase 2: decide', '2: decide', 'all commit or all abort']} />}
    </>
  )
}

/** `names` are the heading, the heading on a phone, and a note. */
function Heading({
  plan,
  row,
  names: [name, short, note],
}: {
  plan: FloorPlan
  row: number
  names: readonly string[]
}) {
  const { narrow, size, pitch, small } = plan
  const { x, y } = plan.cell(0, row)
  if (narrow)
    return (
      <Label
        x={x + (row === 0 ? -12 : 18)}
        y={Math.min(y - 32, 128)}
        size={14}
        tone="dim"
        weight={620}
        anchor={row === 0 ? 'start' : 'end'}
      >
        {short}
      </Label>
    )
  return (
    <g transform={`translate(${x - pitch / 2 - size(10, 2)} ${y})`}>
      <Label y={3} size={size(22, 18)} weight={700} anchor="end">
        {name}
      </Label>
      <Label y={size(27, 22)} size={size(16, small)} tone="dim" anchor="end">
        {note}
      </Label>
    </g>
  )
}

/** One band across all participants, which wait for the same decision. */
function Blocked({ plan, seconds }: { plan: FloorPlan; seconds: string }) {
  const { narrow, size, small } = plan
  const [a, b] = [plan.cell(0, 1), plan.cell(3, 1)]
  const [width, height] = narrow ? [108, b.y - a.y + 40] : [b.x - a.x + plan.pitch - size(16, 8), size(62, 40)]
  const font = size(24, 19)
  return (
    <Appear x={narrow ? a.x - 34 : (a.x + b.x) / 2} y={narrow ? (a.y + b.y) / 2 : a.y + size(10, 8)}>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={narrow ? 22 : size(14, 10)}
        fill={paint('gold-soft')}
        stroke={paint('warn')}
        strokeWidth={1.5}
      />
      <Sign name="hourglass" tone="warn" x={narrow ? 0 : -font * 14.6} y={narrow ? -52 : 0} scale={font / 21} />
      <Label
        x={narrow ? 0 : -font * 13.5}
        y={narrow ? -8 : font * 0.35}
        size={font}
        tone="warn"
        weight={700}
        anchor={narrow ? 'middle' : 'start'}
      >
        {narrow ? 'Blocked' : 'All blocked'}
      </Label>
      {(narrow
        ? [`for ${seconds} s`, 'none may', 'decide alone']
        : ['If the desk logged “commit”, they must commit. If not, abort.']
      ).map((line, n) => (
        <Label
          key={line}
          x={narrow ? 0 : -font * 6.8}
          y={narrow ? 13 + n * 18 + Math.min(n, 1) * 10 : 6}
          size={size(17, small)}
          tone="dim"
          anchor={narrow ? 'middle' : 'start'}
        >
          {line}
        </Label>
      ))}
    </Appear>
  )
}

function Throughput({ rate, plan }: { rate: number; plan: FloorPlan }) {
  const { narrow, size, small } = plan
  const [a, b] = [plan.cell(0, 1), plan.cell(narrow ? 3 : 2.6, 1)]
  const at = scaleLinear([0, Math.max(8, rate)], narrow ? [b.y, a.y + 50] : [a.x, b.x])
  const end = narrow ? { x: a.x - 14, y: at(rate) } : { x: at(rate), y: a.y }
  const start = narrow ? { x: end.x, y: b.y } : a
  return (
    <>
      <Heading plan={plan} row={1} names={['Throughput', 'Throughput', `over the last ${MEASURED} drinks`]} />
      <m.line
        className="tx-line-art"
        x1={start.x}
        y1={start.y}
        initial={false}
        animate={{ x2: end.x, y2: end.y }}
        stroke={paint('teal')}
        strokeWidth={size(36, 24)}
      />
      <Appear x={end.x + (narrow ? 0 : size(34, 24))} y={end.y + (narrow ? -40 : size(9, 7))}>
        <Label y={0} size={size(26, 20)} weight={700} anchor={narrow ? 'middle' : 'start'}>
          {narrow ? rate.toFixed(1) : `${rate.toFixed(1)} drinks a second`}
        </Label>
        {narrow && (
          <Label y={18} size={small} tone="dim">
            drinks/s
          </Label>
        )}
      </Appear>
    </>
  )
}
