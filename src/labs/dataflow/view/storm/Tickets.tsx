import { sum } from 'd3'
import type { Micros } from '../../../../kit/index.ts'
import { Arc, type Box, inset, Label, memoByValue, textWidth } from '../../../../ui/index.ts'
import type { Ticket } from '../../view-model/view-types.ts'
import { taskColor } from '../parts/layout.ts'

type Word = Ticket['words'][number]

interface TicketsProps {
  box: Box
  tickets: readonly Ticket[]
  /** The longest time that a line stays open before its replay. */
  timeout: Micros
  /** A ticket is one row, and there is no heading. */
  isFlat: boolean
}

const HEADING = 24
const ORDER = ['open', 'done', 'next']

/** The spout's lines. A word gets a tick each time that it is counted. */
export const Tickets = memoByValue(function Tickets({ box, tickets, timeout, isFlat }: TicketsProps) {
  const top = isFlat ? 0 : HEADING
  const fits = Math.max(1, Math.floor((box.height - top) / (isFlat ? 32 : 62)))
  const pitch = Math.min(78, (box.height - top) / fits)
  const shown = chosen(tickets, fits)
  const open = tickets.filter(({ state }) => state === 'open').length
  const heading = { box: inset(box, 2), y: box.y + 9, size: 14 }
  const title = open > fits ? [`${fits} of ${open} open lines`, `${open} open lines`] : ['The spout’s lines', 'Lines']
  return (
    <>
      {!isFlat && <Label {...heading} text={title} width={box.width - 92} anchor="start" weight={640} />}
      {!isFlat && <Label {...heading} text="✓ counted" anchor="end" />}
      {shown.map((ticket, i) => (
        <g key={ticket.number} transform={`translate(${box.x} ${box.y + top + i * pitch})`}>
          <Slip {...{ ticket, timeout, isFlat }} width={box.width} height={pitch - (isFlat ? 2 : 6)} />
        </g>
      ))}
    </>
  )
})

/** The oldest open lines come first, then the latest done ones. The next line has a place if it may be held back. */
function chosen(tickets: readonly Ticket[], most: number): Ticket[] {
  const isLatest = tickets.at(-2)?.state === 'open'
  const rank = ({ state }: Ticket) => (state === 'next' && (isLatest || most > 3) ? 0.5 : ORDER.indexOf(state))
  const best = tickets.toSorted((a, b) => rank(a) - rank(b) || (a.state === 'done' ? b.number - a.number : 0))
  return tickets.filter((ticket) => best.indexOf(ticket) < most)
}

function Slip(props: Pick<TicketsProps, 'timeout' | 'isFlat'> & { ticket: Ticket; width: number; height: number }) {
  const { ticket, timeout, isFlat, width, height } = props
  const { number, state, dueAt } = ticket
  const y = isFlat ? height / 2 : height * 0.25
  const notch = isFlat ? height / 2 - 4 : height * 0.38
  const outline = `M6 0H${width - 6}q6 0 6 6V${notch}a4 4 0 0 0 0 8V${height - 6}q0 6 -6 6H6q-6 0 -6 -6V${notch + 8}a4 4 0 0 0 0 -8V6q0 -6 6 -6z`
  const right = { x: width - (dueAt === null ? 10 : 30), y, width: isFlat ? 50 : width - 94, size: 13 }
  const color = state === 'done' ? 'var(--ok)' : 'var(--dim)'
  return (
    <>
      <path className="df-ticket" data-state={state} d={outline} />
      <Label text={`line ${number}`} x={10} y={y} size={isFlat ? 13 : 15} anchor="start" weight={700} />
      <Label text={statusOf(ticket)} {...right} anchor="end" weight={600} color={color} />
      {dueAt !== null && (
        <g className="countdown" transform={`translate(${width - 17} ${y + 1}) scale(0.7)`}>
          <path d="M0 -12a12 12 0 1 0 .1 0v-4m-3 0h6" />
          <Arc dueAt={dueAt} full={timeout} radius={4.5} color="var(--notice)" />
        </g>
      )}
      <g transform={`translate(${isFlat ? 58 : 6} ${isFlat ? y : height * 0.7})`}>
        <Words ticket={ticket} width={width - (isFlat ? 122 : 10)} size={isFlat ? 13 : 14} />
      </g>
    </>
  )
}

function statusOf({ state, isReplay, isMoving, words }: Ticket): string[] {
  if (state === 'done') return ['done']
  if (state === 'next') return words.some(({ count }) => count > 0) ? ['to send again', 'again'] : ['to send']
  if (isReplay && isMoving) return ['replay on its way', 'replaying', 'open']
  return words.some(({ isMissing }) => isMissing) ? ['no ack: awaits replay', 'awaits replay', 'open'] : ['open']
}

const INKS = { missing: 'var(--fault)', extra: '#171b24', counted: 'var(--on-strong)', coming: 'currentColor' }

const kindOf = ({ count, truth, isMissing }: Word) =>
  isMissing ? 'missing' : count > truth ? 'extra' : count === truth ? 'counted' : 'coming'

function textOf({ word, count, isMissing }: Word): string {
  const mark = isMissing ? '✕' : count > 1 ? `×${count}` : '✓'.repeat(count)
  return `${word.slice(0, 12)} ${mark}`.trim()
}

/** As many words as fit. Missing ones are the last to give way. */
function Words({ ticket, width, size }: { ticket: Ticket; width: number; size: number }) {
  const widthOf = (word: Word) =>
    textWidth(textOf({ ...word, isMissing: false, count: Math.max(2, word.count) }), size, 600) + 7
  const spare = (words: readonly Word[]) => width - (words.length < ticket.length ? 36 : 0) - sum(words, widthOf)
  let { words } = ticket
  while (words.length > 1 && spare(words) < 0) {
    const last = words.findLastIndex(({ isMissing }) => !isMissing)
    words = words.toSpliced(last, 1)
  }
  const more = ticket.length - words.length
  const padding = Math.min(26, spare(words) / words.length)
  const leftOf = (i: number) => sum(words.slice(0, i), widthOf) + i * padding
  return (
    <>
      {words.map((word, i) => {
        const is = kindOf(word)
        const x = leftOf(i)
        const wide = widthOf(word) + padding - 3
        return (
          <g key={word.word} style={{ color: taskColor(word.task) }}>
            <rect className="df-token" data-is={is} x={x} y={-11.5} width={wide} height={23} rx={9} />
            <Label text={textOf(word)} x={x + wide / 2} size={size} color={INKS[is]} weight={600} />
          </g>
        )
      })}
      {more > 0 && (
        <Label text={`+${more}`} x={leftOf(words.length) + 2} anchor="start" size={size} color="var(--dim)" />
      )}
    </>
  )
}
