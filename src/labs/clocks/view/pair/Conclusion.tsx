import { memo } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { linesOf } from '../../../../ui/stage/figures/Bubble.tsx'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { EventView } from '../../view-model/view-types.ts'
import { nounOf } from '../caption.ts'
import { type Placed, pointOf } from '../diagram/Lanes.tsx'
import { idOf, orderBy, readingOf, relationsTo } from '../order.ts'
import type { ClockName } from '../selection.ts'
import type { Subject } from '../subject.ts'
import { hueOf } from '../words.ts'
import { Count } from './Count.tsx'

type Pair = readonly [low: EventView, high: EventView]

/** What the clock says about two events, and whether it is true. */
function conclusionOf([low, high]: Pair, clock: ClockName, events: readonly EventView[]) {
  const order = relationsTo(idOf(low), events).get(idOf(high))
  const [a = '', b = ''] = [low, high].map((event) => nounOf(event).slice(0, 10))
  const areDays = low.kind === 'decided' && high.kind === 'decided' && low.key === high.key && a !== b
  const name = capitalize(high.friend)
  const wins = `${b} ${areDays ? 'replaces' : 'follows'} ${a}`
  if (order === 'after')
    return {
      text: `${clock === 'vector' ? `${capitalize(b)} is never lower` : low.friend === high.friend ? 'It came later' : 'A letter links them'}:\n${wins}.`,
      isClash: false,
    }
  if (clock === 'vector')
    return {
      text: `Each is higher in one row:\n${areDays ? 'a clash, so keep both' : 'they are concurrent'}.`,
      isClash: true,
    }
  return {
    text: `${capitalize(b)} is higher, but\n${order === 'neither' ? `${name} never heard of ${a}` : `it led to ${a}`}.`,
    isClash: true,
  }
}

/** Compares the timestamps of two events, between the lanes and clear of the latest letters. */
export const Conclusion = memo(function Conclusion(props: { placed: Placed; subject: Subject; size: number }) {
  const { placed, subject, size } = props
  const { first, second, clock } = subject
  if (first === undefined || second === undefined) return null
  const { sheet, events, along } = placed
  const pair: Pair = orderBy(clock, first, second) === 'after' ? [second, first] : [first, second]
  const shared = { placed, clock, size }
  if (sheet.narrow) return <Comparison {...shared} pair={pair} box={sheet.card} />
  const left = { ...sheet.card, x: sheet.frame.x + 30 }
  const letters = events
    .filter((event) => event.kind !== 'decided' && along(event) > 0)
    .map((event) => pointOf(placed, event).x)
  const isFree = letters.every((at) => at < sheet.card.x - 20)
  return <Comparison {...shared} pair={pair} box={isFree ? sheet.card : left} />
})

function Comparison(props: { placed: Placed; pair: Pair; box: Box; clock: ClockName; size: number }) {
  const { placed, pair, box, clock, size } = props
  const { friends, narrow, radius } = placed.sheet
  const { text, isClash } = conclusionOf(pair, clock, placed.events)
  const lines = text.split('\n').flatMap((line) => linesOf(line, size, box.width - 8))
  const readings = pair.map((event) => `${nounOf(event)} ${readingOf(clock, event, friends)}`).join(', ')
  const foot = narrow ? 46 : 68
  const [x, bottom] = [box.x + box.width / 2, box.y + box.height]
  return (
    <g role="img" aria-label={`${readings}. ${lines.join(' ')}`}>
      {pair.map((event) => {
        const from = pointOf(placed, event)
        const way = from.y < box.y ? 1 : -1
        const isNear = !narrow && pair.every((one) => Math.abs(pointOf(placed, one).x - x) < box.width / 2 - 12)
        return (
          isNear && (
            <path
              key={idOf(event)}
              d={`M${from.x} ${from.y + way * (radius + 7)}V${box.y + box.height / 2}`}
              stroke={hueColor(hueOf(event.friend))}
              strokeWidth={2.5}
            />
          )
        )
      })}
      <Card {...box} rx={18} />
      <path
        d={`M${box.x} ${bottom - foot}h${box.width}v${foot - 18}q0 18-18 18h${36 - box.width}q-18 0-18-18z`}
        fill={isClash ? 'var(--bad-soft)' : 'var(--gold-soft)'}
      />
      <g transform={`translate(${x} ${box.y + (box.height - foot) / 2})`}>
        {clock === 'vector' ? (
          <Table {...{ pair, friends, narrow }} />
        ) : (
          <Inequality {...{ pair, friends, narrow, clock }} />
        )}
      </g>
      {lines.map((line, i) => (
        <text
          key={line}
          className="clocks-label clocks-strong mid"
          x={x}
          y={bottom - foot / 2 + (i - (lines.length - 1) / 2) * size * 1.25}
          dy="0.34em"
        >
          {line}
        </text>
      ))}
    </g>
  )
}

interface SidesProps {
  pair: Pair
  friends: readonly string[]
  narrow: boolean
}

function Inequality({ pair, friends, narrow, clock }: SidesProps & { clock: ClockName }) {
  const [low, high] = pair.map((event) => readingOf(clock, event, friends))
  return (
    <>
      <text className="clocks-figure mid" y={narrow ? 19 : 26} style={{ fontSize: narrow ? 22 : 30 }}>
        {low === high ? '=' : '<'}
      </text>
      {pair.map((event, i) => (
        <g key={idOf(event)} transform={`translate(${(2 * i - 1) * 80} ${narrow ? 12 : 16})`}>
          <text className="clocks-label clocks-strong mid" y={narrow ? -24 : -37}>
            {nounOf(event).slice(0, 10)}
          </text>
          <Count {...{ event, clock, friends }} r={narrow ? 15 : 24} />
        </g>
      ))}
    </>
  )
}

/** One row for each friend's count. */
function Table({ pair, friends, narrow }: SidesProps) {
  const row = narrow ? 25 : 35
  const columns = [4, 106]
  return (
    <>
      {pair.map((event, i) => (
        <text key={idOf(event)} className="clocks-label clocks-strong mid" x={columns[i]} y={-row} dy="0.4em">
          {nounOf(event).slice(0, 10)}
        </text>
      ))}
      {friends.map((id, lane) => {
        const [a = 0, b = 0] = pair.map(({ vector }) => vector[id] ?? 0)
        const style = { fontSize: narrow ? 16 : 25, fill: hueColor(hueOf(id)) }
        return (
          <g key={id} transform={`translate(0 ${lane * row})`}>
            <text className="clocks-label" x={-128} dy="0.34em" style={{ fill: style.fill }}>
              {capitalize(id)}
            </text>
            {[a, a > b ? '>' : a < b ? '<' : '=', b].map((text, i) => (
              <text
                key={['low', 'sign', 'high'][i]}
                className="clocks-figure mid"
                x={4 + 51 * i}
                dy="0.36em"
                style={style}
              >
                {text}
              </text>
            ))}
          </g>
        )
      })}
    </>
  )
}
