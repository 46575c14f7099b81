import type { ReactNode } from 'react'
import type { Point } from '../../../../ui/stage/geometry.ts'
import { wordsWidth } from '../../../../ui/stage/figures/Bubble.tsx'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'

interface LetterProps extends Point {
  text: string
  color: string
  size: number
  height?: number
  /** A timestamp after the text, drawn around the origin, and its width. */
  stamp?: { width: number; mark: ReactNode }
}

/** A message: an envelope and what it says. */
export function Letter({ x, y, text, color, size, stamp, height = size * 2.6 }: LetterProps) {
  const words = wordsWidth(text, size, true) + (text === '' ? 0 : size * 0.8)
  const width = size * 2.6 + words + (stamp === undefined ? 0 : stamp.width + size * 0.5)
  const box = { x: 0, y: -height / 2, width, height }
  return (
    <g transform={`translate(${(x - width / 2).toFixed(1)} ${y.toFixed(1)})`} pointerEvents="none">
      <Card {...box} rx={10} />
      <rect {...box} rx={10} fill="none" stroke={color} strokeWidth={2.5} />
      <g transform={`translate(${size * 1.35} 0) scale(${size / 20})`}>
        <rect x={-14} y={-10} width={28} height={20} rx={3.5} fill={color} />
        <path className="clocks-line" d="M-10-6L0 2l10-8" stroke="var(--panel)" strokeWidth={2.2} />
      </g>
      <text x={size * 2.5} y={size * 0.36} style={{ fontSize: size, fontWeight: 650 }}>
        {text}
      </text>
      {stamp !== undefined && <g transform={`translate(${size * 2.5 + words + stamp.width / 2} 0)`}>{stamp.mark}</g>}
    </g>
  )
}
