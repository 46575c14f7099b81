import type { ReactNode } from 'react'
import { Label, type Point, textWidth } from '../../../../ui/index.ts'

interface LetterProps extends Partial<Point> {
  text: string
  /** A second line. */
  note?: string | undefined
  color: string
  size: number
  width?: number
  isPale?: boolean
  /** Drawn on the tip of the flap. */
  seal?: ReactNode
}

export const letterHeight = (size: number, hasNote: boolean): number => size * (hasNote ? 4.7 : 3.6)

/** An envelope around the point, with its flap in the sender's colour. */
export function Letter({ x = 0, y = 0, text, note, color, size, seal, isPale, ...given }: LetterProps) {
  const width =
    given.width ?? Math.max(size * 4.6, ...[text, note ?? ''].map((line) => textWidth(line, size, 700) + size * 1.6))
  const height = letterHeight(size, note !== undefined) + (seal && text !== '' ? size * 0.9 : 0)
  const half = width / 2
  const flap = size * (text === '' ? 1.9 : 1.55)
  const r = size * 0.28
  const line = height - size * (note === undefined ? 0.65 : 2)
  const tip = `L${r} ${flap - 2}q${-r} 3 ${-2 * r} 0L${-half} ${r}`
  const lid = `M${-half} ${r}q0 ${-r} ${r} ${-r}H${half - r}q${r} 0 ${r} ${r}${tip}z`
  const words = { y: line - size / 3, size, weight: 700, color: isPale ? 'var(--dim)' : undefined }
  return (
    <g transform={`translate(${x.toFixed(1)} ${(y - height / 2).toFixed(1)})`} pointerEvents="none">
      <rect fill="var(--scene-shade)" x={3 - half} y={5} {...{ width, height }} rx={r} />
      <rect fill="var(--paper)" x={-half} {...{ width, height }} rx={r} />
      <path fill="var(--scene-shade)" d={`M${half} ${r + 5}L0 ${flap + 5}L${-half} ${r + 5}V${r}H${half}z`} />
      <path d={lid} fill={color} opacity={isPale ? 0.4 : 1} />
      <Label {...words} text={text} />
      <Label {...words} text={note ?? ''} y={words.y + size * 1.3} className="tabular" color={words.color ?? color} />
      {seal && <g transform={`translate(0 ${flap - size * 0.1})`}>{seal}</g>}
    </g>
  )
}
