import { type Box, Card, column, fitLine, memoByValue } from '../../../../ui/index.ts'
import type { TextLine } from '../../view-model/view-types.ts'

/** A line of text in which one word stands out. */
export function Marked(props: {
  text: string
  word: string
  color: string
  x: number
  y: number
  width: number
  size: number
}) {
  const { text, word, color, x, y, width, size } = props
  const pieces = fitLine(text, width, size, 500).split(/([\p{L}\p{M}]+)/u)
  return (
    <text x={x} y={y} dy="0.35em" style={{ fontSize: size }}>
      {[...pieces.entries()].map(([i, piece]) =>
        piece.toLowerCase() === word ? (
          <tspan key={i} fontWeight={700} fill={color}>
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
  word: string
  color: string
}

const PITCH = 19

/** The text to count, as far as it fits. */
export const Paper = memoByValue(function Paper(props: PaperProps) {
  const { box, lines, of, word, color } = props
  const inside = { ...box, y: box.y + 5, height: box.height - 10 }
  const fits = Math.max(1, Math.floor(inside.height / PITCH))
  const isWhole = of <= Math.min(fits, lines.length)
  const shown = lines.slice(0, isWhole ? fits : fits - 1)
  const cells = column(inside, shown.length + Number(!isWhole), 32)
  const size = (cells[0]?.height ?? 0) > 24 && box.width > 190 && isWhole ? 17 : 14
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
          <g key={line.number}>
            <text className="note" x={box.x + 12} y={y + height / 2} dy="0.35em">
              {line.number}
            </text>
            <Marked
              text={line.text}
              {...{ word, color, size }}
              x={box.x + 30}
              y={y + height / 2}
              width={box.width - 38}
            />
          </g>
        )
      })}
    </>
  )
})
