import type { ReactNode } from 'react'
import { Arrow, hueColor, inset, Label, middleOf, pathThrough, Stroke, Tag, tagWidth } from '../../../../ui/index.ts'
import type { ShownEvent } from '../../view-model/given.ts'
import type { Order } from '../../view-model/order.ts'
import { Board } from '../figures/Board.tsx'
import { StampText } from './marks.tsx'
import { type GivenSheet, laneHue } from './sheet.ts'

export const ORDERS = [
  { order: 'before', words: 'Before', color: 'var(--term-7)' },
  { order: 'neither', words: 'Concurrent with', color: 'var(--dim)' },
  { order: 'after', words: 'After', color: 'var(--term-5)' },
] as const

interface NoteProps {
  sheet: GivenSheet
  all: readonly ShownEvent[]
}

const Note = ({ sheet: { notes, noteSize, noteLines }, text }: { sheet: GivenSheet; text: string | string[] }) => (
  <Label text={text} {...middleOf(notes)} width={notes.width - 12} size={noteSize} lines={noteLines} weight={600} />
)

/** The blackboard below the diagram. Its children keep the sheet's coordinates. */
export function NoteBoard({ sheet: { notes }, children }: { sheet: GivenSheet; children: ReactNode }) {
  const box = inset(notes, -5)
  return (
    <Board box={box} legs={0}>
      <g transform={`translate(${-box.x} ${-box.y})`}>{children}</g>
    </Board>
  )
}

/** The direction of time, while the board has nothing to say. */
export function TimeArrow({ sheet }: { sheet: GivenSheet }) {
  const { x, y } = middleOf(sheet.notes)
  const from = sheet.at(0.5, 0).x
  const to = sheet.at(sheet.slots + 0.5, 0).x
  const look = { y, size: sheet.noteSize, color: 'var(--dim)' }
  if (from === to) return <Label text="Real time runs downwards" x={x} {...look} />
  return (
    <>
      <Label text="real time" x={from - 12} anchor="end" {...look} />
      <Arrow from={{ x: from, y }} to={{ x: to, y }} />
    </>
  )
}

export function Sum({ sheet: { notes, noteSize }, lines }: { sheet: GivenSheet; lines: readonly string[] }) {
  const { x, y } = middleOf(notes)
  return lines.map((text, i) => (
    <StampText key={text} {...{ text, x }} y={y + (i - 0.5) * 1.3 * noteSize} size={noteSize} />
  ))
}

type RegionsProps = NoteProps & { first: ShownEvent; orderOf(event: ShownEvent): Order | undefined }

/** A band along every path that leads to the picked event, or away from it. */
export function Paths({ sheet, all, first, orderOf }: RegionsProps) {
  return ORDERS.filter(({ order }) => order !== 'neither').map(({ order, color }) => {
    const inside = all.filter((event) => event === first || orderOf(event) === order)
    const steps = inside.flatMap((to) =>
      inside
        .filter((from) => from.name === to.from || (from.lane === to.lane && from.number + 1 === to.number))
        .map((from) => pathThrough([from, to].map(({ slot, lane }) => sheet.at(slot, lane)))),
    )
    return <Stroke key={order} d={steps.join('')} color={color} width={sheet.size} opacity={0.35} />
  })
}

/** The past and the future of one event, and the events that are in neither. */
export function Regions(props: RegionsProps) {
  const { sheet, all, first, orderOf } = props
  const { x, y } = middleOf(sheet.notes)
  const width = Math.min(320, sheet.notes.width / 3)
  const look = { y, width, size: sheet.noteSize, lines: sheet.noteLines, weight: 650 }
  return ORDERS.map(({ order, words, color }, i) => {
    const names = all.filter((event) => orderOf(event) === order).map(({ name }) => name)
    const text = [names.join(', ') || 'none', `${names.length} events`].map((list) => `${words} ${first.name}\n${list}`)
    return <Label key={order} {...look} {...{ text, color }} x={x + (i - 1) * width} />
  })
}

const compared = (a = 0, b = 0): string => `${a} ${a < b ? '<' : a > b ? '>' : '='} ${b}`

/** What the stamps say of two events, and what the arrows say. `order` is the place of the second. */
export function Comparison(props: {
  sheet: GivenSheet
  first: ShownEvent
  second: ShownEvent
  order: Order | undefined
  clock: 'lamport' | 'vector' | null
  ids: readonly string[]
}) {
  const { sheet, first, second, order, clock, ids } = props
  const [a, b] = order === 'before' ? [second, first] : [first, second]
  const truth = order === 'neither' ? `${a.name} and ${b.name} are concurrent` : `${a.name} happened before ${b.name}`
  const stamps =
    clock === 'vector'
      ? `Entry by entry: ${ids.map((id) => compared(a.done?.vector[id], b.done?.vector[id])).join(', ')}`
      : `Lamport times: ${compared(a.done?.lamport, b.done?.lamport)}`
  const source = clock === 'lamport' ? 'Arrows: ' : ''
  return <Note sheet={sheet} text={clock === null ? truth : `${stamps}\n${source}${truth}`} />
}

export function TotalOrder({ sheet, all }: NoteProps) {
  const ordered = all
    .flatMap(({ name, lane, done }) => (done ? { name, lane, time: done.lamport } : []))
    .toSorted((a, b) => a.time - b.time)
  const texts = ordered.map(({ name, time }) => `${name}\u00A0(${time})`)
  const { notes, noteSize: size } = sheet
  const title = size * 12
  const pitch = Math.max(...texts.map((text) => tagWidth(text, size))) + 10
  const spare = notes.width - title - pitch * ordered.length
  const lists = [texts, ordered.map(({ name }) => name)]
  if (spare < 0) return <Note sheet={sheet} text={lists.map((list) => `Lamport’s total order\n${list.join(', ')}`)} />
  const left = notes.x + spare / 2
  const xOf = (place: number) => left + title + (place + 0.5) * pitch
  const { y } = middleOf(notes)
  return (
    <>
      <Label text="Lamport’s total order" x={left + title / 2} {...{ y, size }} weight={600} />
      {ordered.map(({ name, lane }, i) => (
        <Tag key={name} text={texts[i] ?? ''} x={xOf(i)} {...{ y, size }} color={hueColor(laneHue(lane))} />
      ))}
    </>
  )
}
