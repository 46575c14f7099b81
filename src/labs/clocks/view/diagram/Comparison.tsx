import { memo } from 'react'
import { capitalize } from '../../../../kit/index.ts'
import { Card, clamp, Label, textWidth } from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { nounOf } from '../caption.ts'
import { eventText, orderBy, readingOf } from '../../view-model/order.ts'
import { CLOCK_NAMES, type ClockName } from '../../view-model/selection.ts'
import type { Subject } from '../../view-model/subject.ts'
import { planColor } from '../../view-model/words.ts'
import type { DiagramSheet } from './sheet.ts'
import { type Verdict, verdictOf } from './verdict.ts'

const RULES: Record<ClockName, readonly string[]> = {
  wall: ['The time of day,', 'in milliseconds, by', 'each friend’s watch.'],
  lamport: ['One counter. It goes', 'up with each event and', 'past any it receives.'],
  vector: ['One counter for each', 'friend. A message', 'passes them all on.'],
  hybrid: ['The time of day, but', 'never behind a time', 'that it has received.'],
}

/** The timestamps of the compared events side by side. Vector entries lie on their friends' lanes. */
export const Comparison = memo(function Comparison({ sheet, subject }: { sheet: DiagramSheet; subject: Subject }) {
  const { first, second, clock } = subject
  const pair = [first, second].filter((event) => event !== undefined)
  const verdict: Verdict =
    first !== undefined && second !== undefined
      ? verdictOf(first, second, subject)
      : { title: `${CLOCK_NAMES[clock]} clock`, why: first === undefined ? '' : 'pick a second event' }
  const readings = pair.map((event) => `${eventText(event)}: ${readingOf(clock, event, sheet.friends)}. `).join('')
  return (
    <g
      role="img"
      aria-label={`${CLOCK_NAMES[clock]} clock. ${readings}${verdict.title}: ${verdict.why}`}
      className="clocks-comparison"
    >
      <Card {...sheet.card} rx={sheet.look.corner} />
      {pair.length === 0 ? (
        <Rule sheet={sheet} clock={clock} />
      ) : (
        <>
          {pair.map((event, k) => (
            <Column key={k === 0 ? 'first' : 'second'} {...{ sheet, clock, event, k }} other={pair[1 - k]} />
          ))}
          {first !== undefined && second !== undefined && sheet.look.hasRemarks && (
            <Signs {...{ sheet, clock, first, second }} />
          )}
          <Conclusion sheet={sheet} verdict={verdict} isVector={clock === 'vector'} />
        </>
      )}
    </g>
  )
})

function Rule({ sheet: { card }, clock }: { sheet: DiagramSheet; clock: ClockName }) {
  return (
    <g transform={`translate(${card.x + card.width / 2} ${card.y + card.height / 2 - 24})`}>
      <Label text={`${CLOCK_NAMES[clock]} clock`} y={-8} size={22} weight={700} />
      {RULES[clock].map((line, i) => (
        <Label key={line} text={line} y={23 + 19 * i - 5} size={14} color="var(--dim)" />
      ))}
    </g>
  )
}

type Shown = { sheet: DiagramSheet; clock: ClockName }

function Column(props: Shown & { event: EventView; other: EventView | undefined; k: number }) {
  const { sheet, clock, event, other, k } = props
  const { look, card, friends, pitch } = sheet
  const color = planColor(event.values[0])
  const isTall = card.height > 480
  const middle = sheet.cell(k, sheet.middleLane)
  const head = look.head(card, middle, clock === 'vector')
  const half = look.halfCell(pitch)
  const isHigher = other === undefined || orderBy(clock, event, other) === 'after'
  const cells =
    clock === 'vector'
      ? friends.map((id, lane) => {
          const count = event.vector[id] ?? 0
          return { lane, text: String(count), isAhead: other === undefined || count > (other.vector[id] ?? 0) }
        })
      : [{ lane: sheet.middleLane, text: readingOf(clock, event, friends), isAhead: isHigher }]
  return (
    <>
      <Label {...head} text={`${capitalize(event.friend)}’s`} y={head.y - 5} size={14} color="var(--dim)" />
      <Label {...head} text={nounOf(event).slice(0, 10)} y={head.y + (isTall ? 17 : 11)} weight={700} color={color} />
      {cells.map(({ lane, text, isAhead }) => {
        const { x, y } = sheet.cell(k, lane)
        const wanted = clock === 'vector' ? half * 1.25 : look.number
        const size = clamp(wanted, 14, (card.width * 0.31) / textWidth(text, 1))
        const wide = Math.max(half, textWidth(text, size) / 2 + 5)
        const high = Math.max(half, size * 0.75)
        return (
          <g key={lane} transform={`translate(${x} ${y})`}>
            {isAhead && (
              <rect x={-wide} y={-high} width={2 * wide} height={2 * high} rx={half / 2} fill={color} opacity={0.16} />
            )}
            <Label text={text} color={isAhead ? color : 'var(--dim)'} size={size} weight={isAhead ? 720 : 450} />
          </g>
        )
      })}
    </>
  )
}

function Signs({ sheet, clock, first, second }: Shown & Record<'first' | 'second', EventView>) {
  const isTie = readingOf(clock, first, sheet.friends) === readingOf(clock, second, sheet.friends)
  const differences =
    clock === 'vector'
      ? sheet.friends.map((id, lane) => ({ lane, by: (first.vector[id] ?? 0) - (second.vector[id] ?? 0) }))
      : [{ lane: sheet.middleLane, by: isTie ? 0 : orderBy(clock, first, second) === 'after' ? 1 : -1 }]
  const title = `${CLOCK_NAMES[clock]} timestamps${clock === 'lamport' ? '' : ', ms'}`
  const top = sheet.cell(0.5, sheet.middleLane)
  return (
    <>
      {differences.map(({ lane, by }) => {
        const { x, y } = sheet.cell(0.5, lane)
        return <Label key={lane} text={by > 0 ? '>' : by < 0 ? '<' : '='} x={x} y={y - 1} size={22} />
      })}
      {clock !== 'vector' && <Label text={title} x={top.x} y={top.y - 113} size={14} color="var(--dim)" />}
    </>
  )
}

function Conclusion({ sheet, verdict, isVector }: { sheet: DiagramSheet; verdict: Verdict; isVector: boolean }) {
  const { card, look } = sheet
  const at = look.verdict(card, sheet.cell(0, sheet.middleLane), isVector)
  if (at === null) return null
  const color = verdict.isBad ? 'var(--warn)' : 'var(--ink)'
  const isTall = card.height > 480
  return (
    <g transform={`translate(${at.join(' ')})`}>
      <Label text={verdict.title} y={-6} size={isTall && card.width > 200 ? 21 : 18} weight={700} color={color} />
      <Label text={verdict.why} y={isTall ? 17 : 14} size={14} color="var(--dim)" />
    </g>
  )
}
