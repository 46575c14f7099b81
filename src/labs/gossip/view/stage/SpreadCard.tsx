import { curveStepAfter, line, range, scaleLinear } from 'd3'
import { memo } from 'react'
import type { Micros } from '../../../../base/units.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { straight } from '../../../../ui/stage/scene/plan.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { GossipView, SpreadView } from '../../view-model/view-types.ts'
import type { Subject } from '../subject.ts'
import { type Pace, paceOf } from '../theory.ts'
import { branchPath } from './Branches.tsx'
import { Generations } from './Generations.tsx'
import { Seat } from './Seat.tsx'
import { type Crash, useCrash } from './use-crash.ts'

interface SpreadCardProps {
  view: GossipView
  subject: Subject | null
  now: Micros
  box: Box
  narrow: boolean
  /** The number of cut links, if the stage cannot draw them. */
  cuts?: number
  /** The servers of each generation. They take the place of the curve. */
  counts?: number[] | undefined
}

const count = (n: number): string => n.toLocaleString('en')

/** How many servers have heard the latest rumour or news, now and over time. */
export function SpreadCard({ view, subject, now, box, narrow, cuts = 0, counts }: SpreadCardProps) {
  const { width, height } = box
  const running = view.servers.filter(({ status }) => status !== 'down').length
  const spread = subject?.spread ?? { text: '', at: [], of: running }
  const crash = useCrash(view, spread, now)
  const pad = narrow ? 16 : 24
  const [heard, of] = subject === null ? [running, view.servers.length] : [spread.at.length, spread.of]
  const size = Math.min(
    narrow ? 30 : 44,
    ((narrow ? width / 2 : width) - 2 * pad) / ((count(of).length * 2 + 4) * 0.54),
  )
  const top = pad + size * 0.85
  const left = pad + 14 + count(of).length * 8
  const chart = narrow
    ? { x: width / 2 + 38, y: 22, width: width / 2 - 54, height: height - 54 }
    : { x: left, y: top + 84, width: width - pad - left, height: height - top - 170 }
  const words =
    subject === null
      ? ['servers are running', 'No rumour yet']
      : [
          narrow ? 'have heard' : `${of < view.servers.length && width > 300 ? 'running ' : ''}servers have heard`,
          `“${subject.words.slice(0, 20)}”`,
        ]
  const foot = cuts > 0 ? `${count(cuts)} one-way links are cut` : beliefsText(view)
  return (
    <g
      className="gossip-card"
      transform={`translate(${box.x} ${box.y})`}
      style={{ color: `var(${subject?.colour ?? '--ink'})` }}
    >
      <Frame width={width} height={height} />
      <Headline {...{ heard, of, pad, top, size, words, narrow }} isQuiet={subject === null} />
      {counts && subject ? (
        <Generations
          counts={counts}
          colour={subject.colour}
          box={{ x: pad, y: top + 78, width: width - 2 * pad, height: height - top - 140 }}
        />
      ) : (
        <Curve spread={spread} pace={paceOf(view.settings)} now={now} box={chart} crash={crash} />
      )}
      {cuts === 0 && view.focus === null && subject?.news === null && view.matrix !== null ? (
        <Key colour={subject.colour} x={pad} y={height - pad - 4} width={width} both={!narrow} />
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

function Headline(
  props: Record<'heard' | 'of' | 'pad' | 'top' | 'size', number> & {
    words: string[]
    narrow: boolean
    isQuiet: boolean
  },
) {
  const { heard, of, pad, top, size, words, narrow, isQuiet } = props
  return (
    <>
      <text className="name" x={pad} y={top} style={{ fontSize: Math.round(size) }}>
        <tspan className="gossip-count">{count(heard)}</tspan> of {count(of)}
      </text>
      {words.map((text, i) => (
        <text
          key={text}
          className={i === 0 ? 'gossip-says' : isQuiet ? 'note' : 'gossip-says gossip-count'}
          x={pad}
          y={top + (i + 1) * (narrow ? 20 : 25) + 4}
        >
          {text}
        </text>
      ))}
    </>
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
  width,
  both,
}: Pick<Subject, 'colour'> & { x: number; y: number; width: number; both: boolean }) {
  const [step, size] = both && width > 340 ? [104, 16] : [84, 14]
  return (
    <g transform={`translate(${x + 12} ${y})`}>
      {(both ? (['rumour', null] as const) : (['rumour'] as const)).map((heard, i) => (
        <g key={heard} transform={`translate(${i * step} 0)`}>
          <Seat r={13} name={null} status="up" believed="alive" heard={heard} colour={colour} />
          <text x={20} y={5} style={{ fontSize: size }}>
            {heard === null ? 'not yet' : 'knows'}
          </text>
        </g>
      ))}
      {both && (
        <g className="gossip-branches" transform={`translate(${2 * step} 0)`}>
          <path d={branchPath(straight({ x: -4, y: 0 }, { x: 32, y: 0 }), 0.6)} />
          <text x={40} y={5} style={{ fontSize: size }}>
            told
          </text>
        </g>
      )}
    </g>
  )
})

/** The curve has at most this many steps. */
const STEPS = 100

interface CurveProps {
  spread: SpreadView
  pace: Pace
  now: Micros
  box: Box
  crash: Crash | null
}

/** The servers that have heard over time. The time axis is as long as theory expects the spread to take. */
function Curve({ spread: { at, of }, pace, now, box, crash }: CurveProps) {
  const start = Math.min(at[0] ?? now, crash?.start ?? now)
  const rate = pace.fanout / pace.round
  const last = (at.at(-1) ?? start) - start
  const span =
    Math.ceil(Math.max((1.7 * Math.log(Math.max(3, of))) / rate + pace.round, last * 1.05) / 200_000) * 200_000
  const x = scaleLinear([0, span], [box.x, box.x + box.width])
  const y = scaleLinear([0, Math.max(1, of)], [box.y + box.height, box.y])
  const until = Math.min(span, now - start)
  const draw = line<readonly [number, number]>(
    ([time]) => x(time),
    ([, n]) => y(n),
  ).digits(1)
  const steps = range(0, at.length, Math.ceil(at.length / STEPS) || 1).map(
    (i) => [(at[i] as number) - start, i + 1] as const,
  )
  const past = draw.curve(curveStepAfter)([[0, 0], ...steps, [last, at.length], [until, at.length]]) ?? ''
  return (
    <g role="img" aria-label={`${at.length} of ${of} servers over time`}>
      {[...new Set([0, ...(box.height > 120 && of > 9 ? [Math.round(of / 2)] : []), Math.max(1, of)])].map((n) => (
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
          <circle className="gossip-now" cx={x(until)} cy={y(at.length)} r={6} />
        </>
      )}
      {crash !== null && crash.at - start < span && (
        <g className="gossip-crash" transform={`translate(${x(crash.at - start)} ${y(0)})`}>
          <path d={`M0 0V${-box.height * 0.78}`} />
          <text
            className={crash.at - start > span / 3 ? 'end' : ''}
            x={crash.at - start > span / 3 ? -7 : 7}
            y={12 - box.height * 0.78}
          >
            {box.width > 200 ? `${crash.id} crashes` : crash.id}
          </text>
        </g>
      )}
    </g>
  )
}
