import {
  Appear,
  type Box,
  clamp,
  fitText,
  inset,
  Label,
  middleOf,
  Presence,
  type Size,
  textWidth,
} from '../../../../ui/index.ts'
import { type BoardLine, newest } from './board-lines.ts'
import { Tick } from './Parcel.tsx'
import { divide } from './rack-layout.ts'

export interface BoardProps {
  box: Box
  /** Receipts are pinned to cork, and what was read is chalked on slate. */
  surface: 'cork' | 'slate'
  heading: string
  /** The oldest first. */
  lines: readonly BoardLine[]
}

/** The thickness of a board's frame, the height of its heading, and the room below that. */
export function frameOf(box: Box) {
  const [frame, head] = box.height > 200 ? [9, 30] : [4, 22]
  const inner = inset(box, frame)
  return { frame, head, body: { ...inner, y: inner.y + head, height: inner.height - head } }
}

/** A wooden frame with a heading. `surface` is the class of its inside. */
export function Frame({ box, heading, surface }: { box: Box; heading: string; surface: string }) {
  const { frame, head, body } = frameOf(box)
  return (
    <>
      <rect className="kafka-shade" {...box} y={box.y + 5} rx={10} />
      <rect className="kafka-wood-shade" {...box} rx={10} />
      <rect className={surface} {...inset(box, frame)} rx={5} />
      <Label text={heading} x={middleOf(box).x} y={body.y - head * 0.4} size={head > 22 ? 17 : 14} weight={620} />
    </>
  )
}

/** A framed board with a client's newest records: one below the other, or side by side if it is low. */
export function Board({ box, surface, heading, lines }: BoardProps) {
  const isLow = box.height < 110
  const { frame, body: whole } = frameOf(box)
  const body = inset({ ...whole, height: whole.height - frame / 3 }, frame + 1, frame * 0.6 + 1)
  const count = isLow ? Math.floor(body.width / 62) : Math.floor(body.height / clamp(body.height / 5.1, 23, 44))
  const places = body.height < 18 ? [] : divide(body, Math.max(1, count), isLow ? 'x' : 'y', isLow ? 3 : frame - 2)
  return (
    <g className="kafka-board" data-surface={surface}>
      <Frame {...{ box, heading }} surface="kafka-surface" />
      <Presence>
        {newest(lines, places.length).map((line, i) => (
          <Appear key={line.key} {...middleOf(places[i] as Box)}>
            <Line line={line} width={(places[i] as Box).width} height={(places[i] as Box).height} />
          </Appear>
        ))}
      </Presence>
    </g>
  )
}

const SHORT: Readonly<Record<string, string>> = { committed: 'commit', committing: 'commit' }

function Line({ line: { state, note, word }, width, height }: Size & { line: BoardLine }) {
  const isStacked = width < 100 && height > 34
  const isReceipt = width >= 100 && state !== 'read' && state !== 'gap' && state !== 'stamp'
  const r = Math.min(11, height * 0.34)
  const needs = (text = '') => textWidth(word, 14) + textWidth(text, 14) + 2 * r + 23
  const said = width < 100 && !isStacked ? undefined : note?.[width >= Math.max(160, needs(note[0])) ? 0 : 1]
  const hasTick =
    isReceipt &&
    (said === undefined || width >= needs(said)) &&
    (state === 'ok' || state === 'lost' || state === 'void')
  const indent = hasTick || width >= 160 ? 2 * r + 11 : 7
  const room = width - 8 - (isReceipt ? indent + (said ? 4 + textWidth(said, 14) : 1) : 0)
  const largest =
    state === 'gap' || state === 'stamp'
      ? 17
      : clamp(height * (state === 'read' ? 0.8 : 0.6), 15, state === 'read' && width > 190 ? 24 : 28)
  const fit = (text: string) =>
    fitText(text, { width: room, size: isStacked ? 16 : said && width < 120 ? 15 : largest })
  const isGapTooLong = state === 'gap' && textWidth(word, 16) > room
  const whole = fit(isGapTooLong ? 'lost' : width < 100 ? (SHORT[word] ?? word) : word)
  // A line of the poem keeps its number where its name is cut off.
  const { lines, size } = whole.lines[0] !== word && /^line \d+$/.test(word) ? fit(`#${word.slice(5)}`) : whole
  const wordAt = { x: isReceipt ? indent - width / 2 : 0, y: isStacked && said ? -2 - size * 0.35 : 0, size }
  const noteAt = isStacked ? { y: 10 } : ({ x: width / 2 - 6, anchor: 'end' } as const)
  return (
    <g className="kafka-line" data-state={state}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={4} />
      {hasTick && <Tick x={r + 5 - width / 2} y={0} r={r} />}
      <Label className="kafka-word" text={lines} {...wordAt} anchor={isReceipt ? 'start' : 'middle'} weight={600} />
      <Label text={said ?? ''} {...noteAt} size={14} weight={600} />
    </g>
  )
}
