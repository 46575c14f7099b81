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
    return { text: `${clock === 'vector' ? 'No count is lower' : `${name} knew of ${a}`}:\n${wins}.`, isClash: false }
  if (clock === 'vector')
    return {
      text: `Each is higher somewhere:\n${areDays ? 'a clash, so keep both' : 'they are concurrent'}.`,
      isClash: true,
    }
  return {
    text: `${capitalize(b)} is higher, but\n${order === 'neither' ? `${name} never heard of ${a}` : `it led to ${a}`}.`,
    isClash: true,
  }
}

/**
 * Compares the timestamps of two events, between the lanes. Beside two concurrent events, and if there is room, it also
 * compares an ordered pair.
 */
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
  const isFree = ({ x, width }: Box) => letters.every((at) => at < x - 20 || at > x + width + 20)
  const isOrdered = subject.relations.get(idOf(second)) !== 'neither'
  const box = isFree(left) && (isOrdered || !isFree(sheet.card)) ? left : sheet.card
  const later = pair.find(({ friend }) => friend !== sheet.friends[0]) ?? pair[1]
  const past = relationsTo(idOf(later), events)
  const cause = events.findLast((event) => event.kind === 'decided' && past.get(idOf(event)) === 'before')
  const hasExample =
    !isOrdered && box !== left && isFree(left) && cause !== undefined && orderBy(clock, cause, later) === 'before'
  return (
    <>
      {hasExample && <Comparison {...shared} pair={[cause, later]} box={left} />}
      <Comparison {...shared} pair={pair} box={box} />
    </>
  )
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
        const isNear = !narrow && Math.abs(from.x - x) < box.width / 2 - 12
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
        fill={isClash ? 'var(--gold-soft)' : 'var(--grey-soft)'}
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

/** The two vectors, one above the other. The higher number of each column is filled. */
function Table({ pair, friends, narrow }: SidesProps) {
  const rows = pair.toSorted((a, b) => friends.indexOf(a.friend) - friends.indexOf(b.friend))
  const row = narrow ? 25 : 37
  const column = (lane: number) => 34 + lane * 68
  return (
    <>
      {friends.map((id, lane) => (
        <text
          key={id}
          className="clocks-label mid"
          x={column(lane)}
          y={-row}
          dy="0.4em"
          style={{ fill: hueColor(hueOf(id)) }}
        >
          {capitalize(id)}
        </text>
      ))}
      {rows.map((event, i) => (
        <g key={idOf(event)} transform={`translate(0 ${i * row - 2})`}>
          <text className="clocks-label clocks-strong" x={-122} dy="0.34em">
            {nounOf(event).slice(0, 10)}
          </text>
          {friends.map((id, lane) => {
            const [count = 0, other = 0] = [event.vector[id], rows[1 - i]?.vector[id]]
            const color = hueColor(hueOf(id))
            return (
              <g key={id} transform={`translate(${column(lane)} 0)`}>
                {count > other && <circle r={row / 2 - 1.5} fill={color} />}
                <text
                  className="clocks-figure mid"
                  dy="0.36em"
                  style={{ fontSize: narrow ? 15 : 22, fill: count > other ? 'var(--on-strong)' : color }}
                >
                  {count}
                </text>
              </g>
            )
          })}
        </g>
      ))}
    </>
  )
}
