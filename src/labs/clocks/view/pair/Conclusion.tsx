import { memo } from 'react'
import { capitalize } from '../../../../kit/index.ts'
import { hueColor, Label, Plate, textWidth, wrapText } from '../../../../ui/index.ts'
import type { EventView } from '../../view-model/view-types.ts'
import { nounOf } from '../caption.ts'
import { conclusionOf, type Pair } from './board-text.ts'
import type { Sheet } from './pair-sheet.ts'
import { Board } from '../figures/Board.tsx'
import { idOf, orderBy, readingOf } from '../../view-model/order.ts'
import type { Subject } from '../../view-model/subject.ts'
import { hueOf } from '../../view-model/words.ts'
import { type Notation, numbersOf } from './Count.tsx'
import type { Delayed } from './use-stamping.ts'
import type { Look } from './look.ts'
import { Words } from '../figures/Labels.tsx'

interface ConclusionProps {
  sheet: Sheet
  subject: Subject
  notation: Notation
  delayed: Delayed
}

/** A board that compares the timestamps of two events. */
export const Conclusion = memo(function Conclusion({ sheet, subject, notation, delayed }: ConclusionProps) {
  const { first, second, clock } = subject
  const { card: box, look, friends } = sheet
  const size = Math.max(look.board.font, notation.size)
  const pair: Pair | undefined =
    first && second && (orderBy(clock, first, second) === 'after' ? [second, first] : [first, second])
  const { text, tone } = pair
    ? conclusionOf(pair, subject)
    : { text: subject.isShaded ? 'Pick a second step.' : 'Which plan wins?', tone: 'var(--dim)' }
  const words = look.verdict(box.width)
  const lines = words.wraps ? wrapText(text.replace('\n', ' '), words.width, size, 400) : text.split('\n')
  const at = pair ? { x: words.x, y: words.y } : { x: box.width / 2, y: box.height / 2 }
  const readings = pair?.map((event) => `${nounOf(event)} ${readingOf(clock, event, friends)}`).join(', ')
  return (
    <g role="img" aria-label={readings ? `${readings}. ${lines.join(' ')}` : text}>
      <Board box={box} legs={look.board.legs}>
        <g key={clock} {...delayed}>
          {pair && <Table {...{ pair, notation, look, tone }} width={box.width - look.board.aside} />}
          {pair && look.board.aside === 0 && (
            <path d={`M28 144H${box.width - 28}`} stroke="var(--dim)" strokeWidth={2} opacity={0.4} />
          )}
          <Label {...at} text={lines.join('\n')} lines={lines.length} size={size} weight={600} color={tone} />
        </g>
      </Board>
    </g>
  )
})

const HEADS = { wall: 'clock time', lamport: 'Lamport', hybrid: 'stamp' }

/** A row for each event, in the order of the lanes. The higher number of each column is circled. */
function Table(props: { pair: Pair; notation: Notation; look: Look; width: number; tone: string }) {
  const { pair, notation, look, width, tone } = props
  const { clock, friends } = notation
  const rows = pair.toSorted((a, b) => friends.indexOf(a.friend) - friends.indexOf(b.friend) || a.number - b.number)
  const { pad, head, pitch, zoom } = look.table
  const isCount = clock === 'lamport' || clock === 'vector'
  const font = Math.max(notation.size, (isCount ? 27 : 23) * zoom)
  const columns = clock === 'vector' ? [width * 0.57, width * 0.81] : [width * 0.71]
  const isHigher = (event: EventView, id: string) =>
    clock === 'vector' ? pair.some(({ vector }) => (vector[id] ?? 0) < (event.vector[id] ?? 0)) : event === pair[1]
  return (
    <>
      {(clock === 'vector' ? friends.map((id) => `${capitalize(id)}’s`) : [HEADS[clock]]).map((name, i) => (
        <Words key={name} text={name} x={columns[i] ?? 0} y={head} isDim />
      ))}
      {rows.map((event, row) => (
        <g key={idOf(event)} transform={`translate(0 ${head + pitch * (row + 0.9)})`}>
          <Words text={nounOf(event).slice(0, 9)} x={pad} size={look.table.name} weight={700} anchor="start" />
          {numbersOf(event, notation).map(({ id, text }, i) => {
            const height = pitch * 0.86
            const wide = Math.max(height, textWidth(text.replaceAll('1', '0'), font, 700) + 22)
            const ring = { width: wide, height, rx: height / 2 }
            return (
              <g key={id} transform={`translate(${columns[i]} 0)`}>
                {isHigher(event, id) && <Plate {...ring} fill="none" stroke={tone} strokeWidth={2.5} />}
                <Words text={text} weight={700} className="tabular" size={font} color={hueColor(hueOf(id))} />
              </g>
            )
          })}
        </g>
      ))}
    </>
  )
}
