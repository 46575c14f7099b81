import {
  Appear,
  type Box,
  clamp,
  fitText,
  inset,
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

/** A framed board with a client's newest records: one below the other, or side by side if it is low. */
export function Board({ box, surface, heading, lines }: BoardProps) {
  const isLow = box.height < 110
  const [frame, head] = box.height > 200 ? [9, 30] : [4, 22]
  const inner = inset(box, frame)
  const body = inset(
    { ...inner, y: inner.y + head, height: inner.height - head - frame / 3 },
    frame + 1,
    frame * 0.6 + 1,
  )
  const count = isLow ? Math.floor(body.width / 62) : Math.floor(body.height / clamp(body.height / 5.1, 23, 44))
  const places = body.height < 18 ? [] : divide(body, Math.max(1, count), isLow ? 'x' : 'y', isLow ? 3 : frame - 2)
  return (
    <g className="kafka-board" data-surface={surface}>
      <rect className="kafka-shade" {...box} y={box.y + 5} rx={10} />
      <rect className="kafka-wood-shade" {...box} rx={10} />
      <rect className="kafka-surface" {...inner} rx={5} />
      <text className="mid" x={middleOf(box).x} y={inner.y + head * 0.82} style={{ fontSize: head > 22 ? 17 : 14 }}>
        {heading}
      </text>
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
  return (
    <g className="kafka-line" data-state={state}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={4} />
      {hasTick && <Tick x={r + 5 - width / 2} y={0} r={r} />}
      <text
        className={isReceipt ? 'kafka-word' : 'kafka-word mid'}
        x={isReceipt ? indent - width / 2 : 0}
        y={isStacked && said ? -2 : size * 0.35}
        style={{ fontSize: size }}
      >
        {lines[0]}
      </text>
      <text
        className={isStacked ? 'mid' : 'end'}
        x={isStacked ? 0 : width / 2 - 6}
        y={isStacked ? 15 : 5}
        style={{ fontSize: 14 }}
      >
        {said}
      </text>
    </g>
  )
}
