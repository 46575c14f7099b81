import { type Box, Card, column, fitLine, Label, memoByValue, middleOf, type Point } from '../../../../ui/index.ts'
import type { TextLine } from '../../view-model/view-types.ts'

type MarkedProps = Point & { text: string; word: string; color: string; width: number; size: number }

/** A line of text in which one word stands out. */
export function Marked({ text, word, color, x, y, width, size }: MarkedProps) {
  const pieces = fitLine(text, width, size, 500).split(/([\p{L}\p{M}]+)/u)
  return (
    <text x={x} y={y} dy="0.35em" style={{ fontSize: size }}>
      {[...pieces.entries()].map(([i, piece]) => (
        <tspan key={i} {...(piece.toLowerCase() === word && { fontWeight: 700, fill: color })}>
          {piece}
        </tspan>
      ))}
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
export const Paper = memoByValue(function Paper({ box, lines, of, word, color }: PaperProps) {
  const inside = { ...box, y: box.y + 5, height: box.height - 10 }
  const fits = Math.max(1, Math.floor(inside.height / PITCH))
  const isWhole = of <= Math.min(fits, lines.length)
  const shown = lines.slice(0, isWhole ? fits : fits - 1)
  const cells = column(inside, shown.length + Number(!isWhole), 32)
  const size = (cells[0]?.height ?? 0) > 24 && box.width > 190 && isWhole ? 17 : 14
  const note = { x: box.x + 12, anchor: 'start', size: 14, color: 'var(--dim)' } as const
  const marked = { word, color, size, x: box.x + 30, width: box.width - 38 }
  return (
    <>
      <Card {...box} rx={8} />
      {cells.map((cell, i) => {
        const line = shown[i]
        const { y } = middleOf(cell)
        return (
          <g key={y}>
            <Label {...note} text={line ? `${line.number}` : `… ${of} lines in all`} y={y} />
            {line && <Marked {...marked} text={line.text} y={y} />}
          </g>
        )
      })}
    </>
  )
})
