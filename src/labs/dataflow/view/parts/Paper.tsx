import { type Box, Card, column, fitLine, memoByValue } from '../../../../ui/index.ts'
import type { TextLine } from '../../view-model/view-types.ts'

const MISSED = { fill: 'var(--bad)' }

/** A line of text in which one word stands out. */
export function Marked(props: {
  text: string
  word: string
  color: string
  x: number
  y: number
  width: number
  size: number
  /** Marks the word as missed where it has capitals. */
  missesCapitals?: boolean
}) {
  const { text, word, color, x, y, width, size, missesCapitals } = props
  const pieces = fitLine(text, width, size, 500).split(/([\p{L}\p{M}]+)/u)
  return (
    <text x={x} y={y} dy="0.35em" style={{ fontSize: size }}>
      {[...pieces.entries()].map(([i, piece]) =>
        piece.toLowerCase() === word ? (
          <tspan key={i} fontWeight={700} {...(missesCapitals && piece !== word ? MISSED : { fill: color })}>
            {piece}
          </tspan>
        ) : (
          piece
        ),
      )}
    </text>
  )
}

interface PaperProps {
  box: Box
  lines: readonly TextLine[]
  /** The number of lines in the whole text. */
  of: number
  word?: string
  color?: string
  /** The number of the line that a stream is at. */
  current?: number
  /** The lines that a stream has begun. Later ones are faint. */
  sent?: number
}

const PITCH = 19

/** The text to count, as far as it fits. */
export const Paper = memoByValue(function Paper(props: PaperProps) {
  const { box, lines, of, word = '', color = '', current, sent = Infinity } = props
  const inside = { ...box, y: box.y + 5, height: box.height - 10 }
  const fits = Math.max(1, Math.floor(inside.height / PITCH))
  const isWhole = of <= Math.min(fits, lines.length)
  const rows = isWhole || current !== undefined ? fits : fits - 1
  const from = Math.max(0, lines.findIndex(({ number }) => number === current) + 1 - rows)
  const shown = lines.slice(from, from + rows)
  const hasRest = !isWhole && current === undefined
  const cells = column(inside, shown.length + Number(hasRest), 32)
  const size = (cells[0]?.height ?? 0) > 24 && box.width > 190 && isWhole ? 17 : 14
  const indent = (shown.at(-1)?.number ?? 0) > 9 ? 42 : 30
  return (
    <>
      <Card {...box} rx={8} />
      {cells.map(({ y, height }, i) => {
        const line = shown[i]
        if (line === undefined)
          return (
            <text key="rest" className="note" x={box.x + 12} y={y + height / 2} dy="0.35em">
              … {of} lines in all
            </text>
          )
        return (
          <g key={line.number} opacity={line.number > sent ? 0.55 : 1}>
            {line.number === current && (
              <rect className="df-current" x={box.x + 4} y={y} width={box.width - 8} height={height} rx={6} />
            )}
            <text className="note" x={box.x + 12} y={y + height / 2} dy="0.35em">
              {line.number}
            </text>
            <Marked
              text={line.text}
              {...{ word, color, size }}
              x={box.x + indent}
              y={y + height / 2}
              width={box.width - indent - 8}
            />
          </g>
        )
      })}
    </>
  )
})
