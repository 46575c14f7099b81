import { curveStepAfter, line, range, scaleLinear } from 'd3'
import { memo } from 'react'
import type { Micros } from '../../../../base/units.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { GossipView, SpreadView } from '../../view-model/view-types.ts'
import type { Subject } from '../subject.ts'
import { type Pace, paceOf } from '../theory.ts'
import { Seat } from './Seat.tsx'

interface SpreadCardProps {
  view: GossipView
  subject: Subject | null
  now: Micros
  box: Box
  narrow: boolean
  /** The number of cut links, if the stage cannot draw them. */
  cuts?: number
}

const count = (n: number): string => n.toLocaleString('en')

/** How many servers have heard the latest rumour or news, now and over time. */
export function SpreadCard({ view, subject, now, box, narrow, cuts = 0 }: SpreadCardProps) {
  const { width, height } = box
  const running = view.servers.filter(({ status }) => status !== 'down').length
  const spread = subject?.spread ?? { text: '', at: [], of: running }
  const pad = narrow ? 16 : 24
  const [heard, of] = subject === null ? [running, view.servers.length] : [spread.at.length, spread.of]
  const size = Math.min(
    narrow ? 30 : 44,
    ((narrow ? width / 2 : width) - 2 * pad) / ((count(of).length * 2 + 4) * 0.54),
  )
  const top = pad + size * 0.85
  const chart = narrow
    ? { x: width / 2 + 38, y: 22, width: width / 2 - 54, height: height - 54 }
    : {
        x: pad + 14 + count(of).length * 8,
        y: top + 80,
        width: width - 2 * pad - 14 - count(of).length * 8,
        height: height - top - 170,
      }
  const words =
    subject === null
      ? ['servers are running', 'No rumour yet']
      : [narrow ? 'have heard' : 'servers have heard', `“${subject.words.slice(0, 20)}”`]
  const foot = cuts > 0 ? `${count(cuts)} one-way links are cut` : beliefsText(view)
  return (
    <g
      className="gossip-card"
      transform={`translate(${box.x} ${box.y})`}
      style={{ color: `var(${subject?.colour ?? '--ink'})` }}
    >
      <Frame width={width} height={height} />
      <text className="name" x={pad} y={top} style={{ fontSize: Math.round(size) }}>
        <tspan className="gossip-count">{count(heard)}</tspan> of {count(of)}
      </text>
      {words.map((text, i) => (
        <text
          key={text}
          className={i === 0 ? 'gossip-says' : subject === null ? 'note' : 'gossip-says gossip-count'}
          x={pad}
          y={top + (i + 1) * (narrow ? 20 : 25) + 4}
        >
          {text}
        </text>
      ))}
      <Curve spread={spread} pace={paceOf(view.settings)} now={now} box={chart} />
      {cuts === 0 && view.focus === null && subject?.news === null && view.matrix !== null ? (
        <Key colour={subject.colour} x={pad} y={height - pad - 4} both={!narrow} />
      ) : (
        <text
          className="note"
          x={pad}
          y={height - pad + (narrow ? 4 : 0)}
          style={narrow ? { fontSize: 13 } : undefined}
        >
          {foot}
        </text>
      )}
    </g>
  )
}

function beliefsText({ focus, servers, wrong }: GossipView): string {
  if (focus !== null)
    return `${focus} sees ${count(servers.filter(({ believed }) => believed === 'alive').length)} alive`
  if (wrong === null || wrong.beliefs === 0) return ''
  return wrong.beliefs === 1 ? '1 belief is wrong' : `${count(wrong.beliefs)} beliefs are wrong`
}

const Frame = memo(function Frame({ width, height }: { width: number; height: number }) {
  return <Card x={0} y={0} width={width} height={height} />
})

const Key = memo(function Key({
  colour,
  x,
  y,
  both,
}: Pick<Subject, 'colour'> & { x: number; y: number; both: boolean }) {
  return (both ? (['rumour', null] as const) : (['rumour'] as const)).map((heard, i) => (
    <g key={heard} transform={`translate(${x + 12 + i * 120} ${y})`}>
      <Seat r={12} name={null} status="up" believed="alive" heard={heard} colour={colour} />
      <text className="note" x={20} y={5}>
        {heard === null ? 'not yet' : 'has heard'}
      </text>
    </g>
  ))
})

/** The curve has at most this many steps. */
const STEPS = 100

/** The servers that have heard over time, and from now on the logistic curve that theory expects. */
function Curve({ spread: { at, of }, pace, now, box }: { spread: SpreadView; pace: Pace; now: Micros; box: Box }) {
  const start = at[0] ?? now
  const rate = pace.fanout / pace.round
  const last = (at.at(-1) ?? start) - start
  const span =
    Math.ceil(Math.max((2.4 * Math.log(Math.max(3, of))) / rate + pace.round, last * 1.05) / 400_000) * 400_000
  const x = scaleLinear([0, span], [box.x, box.x + box.width])
  const y = scaleLinear([0, Math.max(1, of)], [box.y + box.height, box.y])
  const until = Math.min(span, now - start)
  const draw = line<readonly [number, number]>(
    ([time]) => x(time),
    ([, n]) => y(n),
  ).digits(1)
  const expected = (time: number) => of / (1 + (of / at.length - 1) * Math.exp(-rate * (time - until)))
  const isOpen = at.length > 0 && at.length < of && until < span * 0.8
  const ahead = isOpen
    ? draw(
        range(25)
          .map((i) => until + ((span - until) * i) / 24)
          .map((time) => [time, expected(time)]),
      )
    : null
  const steps = range(0, at.length, Math.ceil(at.length / STEPS) || 1).map(
    (i) => [(at[i] as number) - start, i + 1] as const,
  )
  const past = draw.curve(curveStepAfter)([...steps, [last, at.length], [until, at.length]]) ?? ''
  return (
    <g role="img" aria-label={`${at.length} of ${of} servers over time`}>
      {[0, Math.max(1, of)].map((n) => (
        <g key={n}>
          <path className="gossip-axis" d={`M${box.x} ${y(n)}h${box.width}`} />
          <text className="note end" x={box.x - 9} y={y(n) + 5}>
            {count(n)}
          </text>
        </g>
      ))}
      {[span / 2, span].map((time) => (
        <text key={time} className={time < span ? 'note mid' : 'note end'} x={x(time)} y={y(0) + 21}>
          {time / 1e6} s
        </text>
      ))}
      {at.length > 0 && (
        <>
          <path className="gossip-area" d={`${past}V${y(0)}H${box.x}Z`} />
          <path className="gossip-past" d={past} />
          {ahead !== null && <path className="gossip-ahead" d={ahead} />}
          {ahead !== null && until < span / 2 && (
            <text className="note end" x={x(span)} y={y(of) + (box.width < 200 ? 42 : 28)}>
              expected
            </text>
          )}
          <circle className="gossip-now" cx={x(until)} cy={y(at.length)} r={6} />
        </>
      )}
    </g>
  )
}
