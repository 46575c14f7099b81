import { memo } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { linesOf } from '../../../../ui/stage/figures/Bubble.tsx'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { EventView } from '../../view-model/view-types.ts'
import { nounOf } from '../caption.ts'
import { type Placed, pointOf } from '../diagram/Lanes.tsx'
import type { Sheet } from '../diagram/sheet.ts'
import { idOf, orderBy, readingOf } from '../order.ts'
import type { ClockName } from '../selection.ts'
import type { Subject } from '../subject.ts'
import { hueOf } from '../words.ts'
import { Count } from './Count.tsx'

/** What the clock says about two events, the lower one first, and whether it is true. */
function conclusionOf(low: EventView, high: EventView, { clock, first, relations }: Subject): string {
  const order = relations.get(idOf(low === first ? high : low))
  const [a = '', b = ''] = [low, high].map((event) =>
    event.kind === 'decided' ? nounOf(event).slice(0, 10) : `the ${nounOf(event)}`,
  )
  const areDays = low.kind === 'decided' && high.kind === 'decided' && low.key === high.key && a !== b
  const name = capitalize(high.friend)
  if (order === (low === first ? 'after' : 'before'))
    return `${name} knew of ${a}, so ${b} ${areDays ? 'replaces' : 'follows'} it.`
  if (clock === 'vector') return 'Each is ahead in one row: a clash.'
  if (order === 'neither') return `But ${name} never heard of ${a}!`
  return `But ${a} followed from ${b}!`
}

/** The timestamps of the two compared events, and what follows from them. It keeps clear of the latest letter. */
export const Conclusion = memo(function Conclusion(props: { placed: Placed; subject: Subject; size: number }) {
  const { placed, subject, size } = props
  const { first, second, clock } = subject
  if (first === undefined || second === undefined) return null
  const { sheet, events } = placed
  const { card, narrow, friends, frame } = sheet
  const [low, high] = orderBy(clock, first, second) === 'after' ? [second, first] : [first, second]
  const text = conclusionOf(low, high, subject)
  const readings = [low, high].map((event) => `${nounOf(event)} ${readingOf(clock, event, friends)}`).join(', ')
  const lines = linesOf(text, size, card.width - 30)
  const letter = events.findLast(({ kind }) => kind === 'told')
  const x = !narrow && letter !== undefined && pointOf(placed, letter).x > card.x - 180 ? frame.x + 140 : card.x
  return (
    <g role="img" aria-label={`${readings}. ${text}`} transform={`translate(${x} ${card.y})`}>
      <Card x={0} y={0} width={card.width} height={card.height} rx={20} />
      <g transform={`translate(${card.width / 2} ${narrow ? 46 : 74})`}>
        {clock === 'vector' ? <Table {...{ low, high, sheet }} /> : <Inequality {...{ low, high, sheet, clock }} />}
      </g>
      {lines.map((line, i) => (
        <text
          key={line}
          className="clocks-label clocks-strong mid"
          x={card.width / 2}
          y={card.height - (narrow ? 20 : 24) + (i - (lines.length - 1) * 0.6) * size * 1.15}
        >
          {line}
        </text>
      ))}
    </g>
  )
})

interface SidesProps {
  low: EventView
  high: EventView
  sheet: Sheet
}

function Inequality({ low, high, sheet: { friends, narrow }, clock }: SidesProps & { clock: ClockName }) {
  const isTie = readingOf(clock, low, friends) === readingOf(clock, high, friends)
  const apart = narrow ? 76 : 104
  return (
    <>
      <text className="clocks-figure mid" y={narrow ? 16 : 28} style={{ fontSize: narrow ? 22 : 34 }}>
        {isTie ? '=' : '<'}
      </text>
      {[low, high].map((event, i) => (
        <g key={idOf(event)} transform={`translate(${(2 * i - 1) * apart} ${narrow ? 10 : 16})`}>
          <text className="clocks-label clocks-strong mid" y={narrow ? -24 : -44}>
            {nounOf(event).slice(0, 10)}
          </text>
          <Count {...{ event, clock, friends }} r={narrow ? 15 : 28} />
        </g>
      ))}
    </>
  )
}

/** One row for each friend's count. The higher number of a row is filled. */
function Table({ low, high, sheet: { friends, narrow } }: SidesProps) {
  const [left, right, row] = narrow ? [10, 116, 26] : [10, 144, 40]
  return (
    <>
      {[low, high].map((event, i) => (
        <text
          key={idOf(event)}
          className="clocks-label clocks-strong mid"
          x={i === 0 ? left : right}
          y={narrow ? -21 : -36}
        >
          {nounOf(event).slice(0, 10)}
        </text>
      ))}
      {friends.map((id, lane) => {
        const [a = 0, b = 0] = [low.vector[id], high.vector[id]]
        const color = hueColor(hueOf(id))
        return (
          <g key={id} transform={`translate(0 ${lane * row - (narrow ? 1 : 2)})`}>
            <text className="clocks-label clocks-strong" x={narrow ? -160 : -194} dy="0.34em" style={{ fill: color }}>
              {capitalize(id)}’s steps
            </text>
            <text
              className="clocks-figure mid"
              x={(left + right) / 2}
              dy="0.32em"
              style={{ fontSize: narrow ? 18 : 28 }}
            >
              {a > b ? '>' : a < b ? '<' : '='}
            </text>
            {[a, b].map((count, i) => {
              const isAhead = count > (i === 0 ? b : a)
              return (
                <g key={i === 0 ? 'low' : 'high'} transform={`translate(${i === 0 ? left : right} 0)`}>
                  {isAhead && (
                    <rect x={2 - row / 2} y={2 - row / 2} width={row - 4} height={row - 4} rx={row / 2} fill={color} />
                  )}
                  <text
                    className="clocks-figure mid"
                    dy="0.36em"
                    style={{ fontSize: narrow ? 15 : 23, fill: isAhead ? 'var(--on-strong)' : color }}
                  >
                    {count}
                  </text>
                </g>
              )
            })}
          </g>
        )
      })}
    </>
  )
}
