import type { ProcessId, Status } from '../../../../kernel/types.ts'
import { hueColor } from '../../../../ui/hue.ts'
import { Appear, Presence } from '../../../../ui/motion/Appear.tsx'
import { type Box, clamp } from '../../../../ui/stage/geometry.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import { fitText } from './fit-text.ts'
import { Tick } from './icons.tsx'
import { memoByValue } from './memo-by-value.ts'

export interface PaperLine {
  key: string
  word: string
  hue: number | null
  /** `gap` is a record that never arrives, and `stamp` the state of a transaction. */
  state: 'ok' | 'waiting' | 'lost' | 'failed' | 'read' | 'gap' | 'stamp'
  /** Beside the word, and the same for a small paper. */
  note?: readonly [long: string, short: string]
}

interface PaperProps {
  id: ProcessId
  name: string
  label: string
  status: Status
  box: Box
  heading: string
  /** A title and its lines, at the foot of a long paper. */
  footnote: readonly string[]
  /** The oldest first. */
  lines: readonly PaperLine[]
}

/** A client as a printer with a strip of paper: a producer's receipts, or the records that a consumer has read. */
export const Paper = memoByValue(function Paper(props: PaperProps) {
  const { id, label, status, box } = props
  const Body = useScene().room.narrow ? Strip : Roll
  return (
    <Server id={id} label={label} status={status}>
      <g className="kafka-paper" transform={`translate(${-box.width / 2} ${-box.height / 2})`}>
        <Body {...props} />
        <StatusBadge status={status} x={box.width - 8} y={8} />
      </g>
    </Server>
  )
})

/** The newest lines that fit. The latest loss stays pinned. */
export function newest(lines: readonly PaperLine[], count: number): readonly PaperLine[] {
  if (count <= 0) return []
  const shown = lines.slice(-count)
  const loss = lines.findLast(({ state }) => state === 'lost' || state === 'gap')
  return loss === undefined || shown.includes(loss) ? shown : [loss, ...shown.slice(1)]
}

function Roll({ name, heading, footnote, lines, box: { width, height } }: PaperProps) {
  const isTall = height >= 400
  const mouth = isTall ? 68 : 38
  const top = mouth + (isTall ? 58 : 30)
  const foot = footnote.length > 0 && width >= 200 && height >= 340 ? 92 : 0
  const pitch = clamp((height - top - foot - 6) / (foot > 0 ? 5 : 6), 30, 70)
  const inset = width >= 200 ? 15 : 8
  const hasPaper = height > top + 6
  return (
    <>
      <rect className="kafka-printer" width={width} height={Math.min(height, mouth + 20)} rx={isTall ? 20 : 14} />
      <text className="name mid" x={width / 2} y={isTall ? 43 : 25} style={{ fontSize: isTall ? 22 : 18 }}>
        {name}
      </text>
      {hasPaper && (
        <>
          <rect className="kafka-mouth" x={inset / 2} y={mouth - 5} width={width - inset} height={9} rx={4.5} />
          <path className="card" d={torn(inset, mouth, width - 2 * inset, height - mouth - 7)} />
          <text className="note mid" x={width / 2} y={top - (isTall ? 20 : 8)} style={{ fontSize: isTall ? 16 : 14 }}>
            {heading}
          </text>
        </>
      )}
      {foot > 0 && (
        <path className="wire" data-dashed d={`M${inset + 12} ${height - foot - 4}H${width - inset - 12}`} />
      )}
      {foot > 0 &&
        footnote.map((text, i) => (
          <text
            key={text}
            className={i === 0 ? 'title mid' : 'note mid'}
            x={width / 2}
            y={height - 69 + 21 * i}
            style={{ fontSize: 16 }}
          >
            {text}
          </text>
        ))}
      <Presence>
        {newest(lines, Math.floor((height - top - foot - 5) / pitch)).map((line, i) => (
          <Appear key={line.key} x={width / 2} y={top + (i + 0.5) * pitch - 4}>
            <Row line={line} width={width - 2 * inset - 12} height={Math.min(56, pitch - 3)} />
          </Appear>
        ))}
      </Presence>
    </>
  )
}

/** A sheet with a torn lower edge. */
function torn(x: number, y: number, width: number, height: number): string {
  const teeth = Math.round(width / 16)
  const half = (width / teeth / 2).toFixed(2)
  return `M${x} ${y}h${width}v${height}${`l-${half} 7l-${half} -7`.repeat(teeth)}z`
}

function Row({ line, width, height }: { line: PaperLine; width: number; height: number }) {
  const { state, note } = line
  const isRoomy = width >= 180
  const said = note?.[isRoomy ? 0 : 1]
  const noteX = width / 2 - (isRoomy ? 88 : 52)
  const largest = state === 'gap' || state === 'stamp' ? 16 : clamp(height * 0.45, 16, 24)
  const word = state === 'stamp' && isRoomy ? `transaction ${line.word}` : line.word
  const { lines, size } = fitText(word, said === undefined ? width - 8 : noteX + width / 2 - 10, largest)
  return (
    <g className="kafka-line" data-state={state} style={{ color: hueColor(line.hue) }}>
      <Frame width={width} height={state === 'stamp' ? Math.min(34, height) : height} />
      <text
        className={said === undefined ? 'kafka-word mid' : 'kafka-word'}
        x={said === undefined ? 0 : 8 - width / 2}
        y={size * 0.35}
        style={{ fontSize: size }}
      >
        {lines[0]}
      </text>
      {(state === 'ok' || state === 'lost') && <Tick x={noteX + 6} />}
      <text className="note" x={noteX + (state === 'ok' || state === 'lost' ? 18 : 0)} y={5}>
        {said}
      </text>
    </g>
  )
}

const Frame = ({ width, height }: { width: number; height: number }) => (
  <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={10} />
)

function Strip({ id, name, heading, lines, box: { width, height } }: PaperProps) {
  const count = Math.max(1, Math.floor((width - 8) / (lines.some(({ word }) => word.includes(' ')) ? 74 : 60)))
  const pitch = (width - 8) / count
  return (
    <>
      <path className="card" d={torn(0, 0, width, height - 5)} />
      <text className="name" x={10} y={23} style={{ fontSize: 18 }}>
        {width < 120 ? id : name}
      </text>
      {width > 300 && (
        <text className="note end" x={width - 14} y={22}>
          {heading}
        </text>
      )}
      <Presence>
        {newest(lines, count).map((line, i) => (
          <Appear key={line.key} x={4 + (i + 0.5) * pitch} y={height / 2 + 12}>
            <Column line={line} width={pitch - 2} height={height - 40} />
          </Appear>
        ))}
      </Presence>
    </>
  )
}

const SHORT: Readonly<Record<string, string>> = { 'never arrives': 'lost', committed: 'commit', committing: 'commit' }

function Column({ line, width, height }: { line: PaperLine; width: number; height: number }) {
  const { state, note, word } = line
  const { lines, size } = fitText(
    state === 'gap' || state === 'stamp' ? (SHORT[word] ?? word) : word,
    width,
    state === 'stamp' ? 14 : 16,
  )
  const hasTick = state === 'ok' || state === 'lost'
  return (
    <g className="kafka-line" data-state={state} style={{ color: hueColor(line.hue) }}>
      <Frame width={width} height={state === 'stamp' ? 28 : height} />
      <text className="kafka-word mid" y={note === undefined ? 5 : -4} style={{ fontSize: size }}>
        {lines[0]}
      </text>
      {hasTick && <Tick x={-14} y={10} size={0.85} />}
      <text className={hasTick ? 'note' : 'note mid'} x={hasTick ? -4 : 0} y={15}>
        {note?.[1]}
      </text>
    </g>
  )
}
