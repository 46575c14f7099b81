import { memo } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { linesOf } from '../../../../ui/stage/figures/Bubble.tsx'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { EventView } from '../../view-model/view-types.ts'
import { nounOf } from '../caption.ts'
import type { Sheet } from '../diagram/sheet.ts'
import { idOf, orderBy, readingOf } from '../order.ts'
import type { ClockName } from '../selection.ts'
import type { Subject } from '../subject.ts'
import { hueOf } from '../words.ts'
import { Count } from './Count.tsx'

/** What the clock says about two events, the lower one first, and whether it is true. */
export function conclusionOf(low: EventView, high: EventView, { clock, first, relations }: Subject) {
  const order = relations.get(idOf(low === first ? high : low))
  const isCause = order === (low === first ? 'after' : 'before')
  const [a, b] = [low, high].map((event) =>
    event.kind === 'decided' ? nounOf(event).slice(0, 10) : `the ${nounOf(event)}`,
  )
  const name = capitalize(high.friend)
  const areDays = low.kind === 'decided' && high.kind === 'decided' && low.key === high.key && a !== b
  if (isCause)
    return {
      title: `${capitalize(b ?? '')} ${areDays ? 'replaces' : 'follows'} ${a}`,
      why: `${name} knew of ${a}, so the number is higher.`,
    }
  if (clock === 'vector')
    return {
      title: areDays ? 'Neither replaces the other' : 'Concurrent',
      why: 'Each knows of a step that the other missed.',
    }
  if (order === 'neither')
    return {
      title: `Does ${b} ${areDays ? 'replace' : 'follow'} ${a}?`,
      why: `It looks so, but ${name} never heard of ${a}.`,
    }
  return { title: 'The wrong order', why: `${capitalize(a ?? '')} followed from ${b}.` }
}

/** The timestamps of the two compared events, and what follows from them. */
export const Conclusion = memo(function Conclusion(props: { sheet: Sheet; subject: Subject; size: number }) {
  const { sheet, subject, size } = props
  const { first, second, clock } = subject
  if (first === undefined || second === undefined) return null
  const { card, narrow, friends } = sheet
  const [low, high] = orderBy(clock, first, second) === 'after' ? [second, first] : [first, second]
  const { title, why } = conclusionOf(low, high, subject)
  const readings = [low, high].map((event) => `${nounOf(event)} ${readingOf(clock, event, friends)}`).join(', ')
  const [x, y] = narrow ? [card.width / 2, 36] : [250, card.height / 2]
  const lines = linesOf(why, size, narrow ? card.width : card.width - 550)
  return (
    <g role="img" aria-label={`${readings}. ${title}. ${why}`} transform={`translate(${card.x} ${card.y})`}>
      <Card x={0} y={0} width={card.width} height={card.height} rx={20} />
      <g transform={`translate(${x} ${y})`}>
        {clock === 'vector' ? <Table {...{ low, high, sheet }} /> : <Inequality {...{ low, high, sheet, clock }} />}
      </g>
      {!narrow && <path d={`M500 18V${card.height - 18}`} stroke="var(--line)" strokeWidth={2} />}
      <g
        transform={narrow ? `translate(${x} 87)` : `translate(530 ${y - 4 - (lines.length - 1) * 11})`}
        textAnchor={narrow ? 'middle' : 'start'}
      >
        <text className="name" style={{ fontSize: narrow ? 16 : 26 }}>
          {title}
        </text>
        {lines.map((line, i) => (
          <text key={line} className="clocks-label" y={(narrow ? 18 : 28) + i * size * 1.1}>
            {line}
          </text>
        ))}
      </g>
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
  const apart = narrow ? 76 : 110
  return (
    <>
      <text className="clocks-figure mid" y={narrow ? 16 : 26} style={{ fontSize: narrow ? 22 : 34 }}>
        {isTie ? '=' : '<'}
      </text>
      {[low, high].map((event, i) => (
        <g key={idOf(event)} transform={`translate(${(2 * i - 1) * apart} ${narrow ? 10 : 16})`}>
          <text className="clocks-label clocks-strong mid" y={narrow ? -22 : -35}>
            {nounOf(event).slice(0, 10)}
          </text>
          <Count {...{ event, clock, friends }} r={narrow ? 15 : 23} />
        </g>
      ))}
    </>
  )
}

/** One row for each friend's count. The higher number of a row is filled. */
function Table({ low, high, sheet: { friends, narrow } }: SidesProps) {
  const [left, right, row] = narrow ? [10, 116, 19] : [10, 170, 34]
  return (
    <>
      {[low, high].map((event, i) => (
        <text
          key={idOf(event)}
          className="clocks-label clocks-strong mid"
          x={i === 0 ? left : right}
          y={narrow ? -16 : -29}
        >
          {nounOf(event).slice(0, 10)}
        </text>
      ))}
      {friends.map((id, lane) => {
        const [a = 0, b = 0] = [low.vector[id], high.vector[id]]
        const color = hueColor(hueOf(id))
        return (
          <g key={id} transform={`translate(0 ${lane * row - (narrow ? 1 : 2)})`}>
            <text className="clocks-label clocks-strong" x={narrow ? -160 : -222} dy="0.34em" style={{ fill: color }}>
              {capitalize(id)}’s steps
            </text>
            <text className="clocks-label clocks-strong mid" x={(left + right) / 2} dy="0.34em">
              {a > b ? '>' : a < b ? '<' : '='}
            </text>
            {[a, b].map((count, i) => {
              const isAhead = count > (i === 0 ? b : a)
              return (
                <g key={i === 0 ? 'low' : 'high'} transform={`translate(${i === 0 ? left : right} 0)`}>
                  {isAhead && (
                    <rect x={-row * 0.8} y={2 - row / 2} width={1.6 * row} height={row - 4} rx={row / 2} fill={color} />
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
