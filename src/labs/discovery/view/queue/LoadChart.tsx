import { type Micros, seconds } from '../../../../kit/index.ts'
import { type Box, Card, inset, Label, Plate } from '../../../../ui/index.ts'
import { TALLIED_SECONDS } from '../../protocol/callers/retries.ts'
import type { Tally } from '../../protocol/state.ts'
import type { LoadView } from '../../view-model/view-types.ts'

const CAPACITY = { stroke: 'var(--ink)', strokeWidth: 1.5, strokeDasharray: '5 4' }
const FRESH = { fill: 'var(--blue)' }
const RETRIES = { fill: 'var(--violet-soft)', stroke: 'var(--violet)' }

/** For each second, a bar of the requests sent, and below it the number that was answered in time. */
export function LoadChart(props: { load: LoadView; box: Box; workTime: Micros; font: number; narrow: boolean }) {
  const { load, box, workTime, font, narrow } = props
  const { tallies, failed } = load
  const { x, y, width, height } = inset(box, font * 0.8, font * 0.6)
  const left = x + (narrow ? 0 : font * 9)
  const pitch = (x + width - left) / TALLIED_SECONDS
  const base = y + height - font * (narrow ? 3.4 : 1.9)
  const capacity = seconds(1) / (workTime || Infinity)
  const most = Math.max(1, capacity * 2, ...tallies.map(({ fresh, retries }) => fresh + retries))
  const unit = (base - y - font * (narrow ? 4.4 : 2.6)) / most
  const text = { size: font, anchor: 'start', weight: 660 } as const
  const key = narrow ? { x, y: y + font * 2.2 } : { x: x + font * 14, y: y + font * 0.6 }
  const head = { ...text, y: y + font * 0.6 }
  const limit = base - capacity * unit
  // The names of the rows stand left of the bars, or on a phone above and below them.
  const limitAt = narrow ? { x: x + width, y: key.y } : { x: left - 8, y: limit }
  const answeredAt = narrow
    ? { x, y: base + font * 2.8 }
    : ({ x: left - 8, y: base + font * 1.1, anchor: 'end' } as const)
  const limitText = `${narrow ? '- - ' : ''}capacity ${Number(capacity.toFixed(1))}`
  const color = failed > 0 ? 'var(--warn)' : 'var(--dim)'
  return (
    <>
      <Card {...box} rx={14} />
      <Label text="Requests in each second" {...head} x={x} />
      <Label text={`${failed} failed for good`} {...head} x={x + width} anchor="end" color={color} />
      {tallies.some(({ retries }) => retries > 0) && <Key {...key} font={font} />}
      <path d={`M${left} ${base}H${x + width}`} style={{ stroke: 'var(--line-strong)' }} />
      {tallies.map((tally, i) => (
        <g key={tally.second} transform={`translate(${left + (i + 0.5) * pitch} ${base})`}>
          <Second {...{ tally, pitch, unit, capacity, font }} />
        </g>
      ))}
      {capacity > 0 && <path d={`M${left} ${limit}H${x + width}`} style={CAPACITY} />}
      {capacity > 0 && <Label text={limitText} {...text} {...limitAt} anchor="end" />}
      <Label text="answered in time" {...text} {...answeredAt} color="var(--ok)" />
    </>
  )
}

function Second(props: { tally: Tally } & Record<'pitch' | 'unit' | 'capacity' | 'font', number>) {
  const { tally, pitch, unit, capacity, font } = props
  const { fresh, retries, answered } = tally
  const bar = { x: -pitch * 0.38, width: pitch * 0.76, rx: 2 }
  const sent = fresh + retries
  const top = Math.max(sent, (capacity - sent) * unit < font * 1.3 ? capacity : 0) * unit
  const [fill, color] = answered === 0 ? ['var(--gold-soft)', 'var(--warn)'] : ['var(--green-soft)', 'var(--ok)']
  return (
    <>
      <rect {...bar} y={-sent * unit} height={retries * unit} style={RETRIES} />
      <rect {...bar} y={-fresh * unit} height={fresh * unit} style={FRESH} />
      <Label text={`${sent}`} y={-top - font * 0.7} size={font} />
      <Plate y={font * 1.1} width={bar.width} height={font * 1.6} rx={5} fill={fill} />
      <Label text={`${answered}`} y={font * 1.1} size={font} weight={700} color={color} />
    </>
  )
}

function Key({ font, ...key }: Record<'x' | 'y' | 'font', number>) {
  return Object.entries({ new: FRESH, retries: RETRIES }).map(([name, style], i) => (
    <g key={name} transform={`translate(${key.x + i * font * 4.5} ${key.y})`}>
      <rect y={-6} width={12} height={12} rx={3} style={style} />
      <Label text={name} x={17} size={font} anchor="start" />
    </g>
  ))
}
