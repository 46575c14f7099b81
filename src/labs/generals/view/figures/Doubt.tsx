import type { ReactNode } from 'react'
import { Label, type Point } from '../../../../ui/index.ts'

interface DoubtProps extends Point {
  /** The head of the one who thinks. */
  from: Point
  /** At size 1 it is 400 wide and 190 high. */
  size: number
  title: string
  /** Two small scenes by name. They stand on their origins, and are 90 high at most. */
  cases: Readonly<Record<string, ReactNode>>
}

const PUFFS = [-140, -70, 0, 70, 140].flatMap((x) => [-1, 1].map((side) => [x, side * (x % 140 === 0 && x ? 42 : 50)]))

/** A thought cloud with two cases that its thinker cannot tell apart. */
export function Doubt({ x, y, from, size, title, cases }: DoubtProps) {
  const fontSize = size > 1 ? 19 : size > 0.75 ? 17 : 14
  const way = Math.sign(x - from.x)

  return (
    <g pointerEvents="none" style={{ fill: 'var(--panel)' }}>
      {[0, 1].map((i) => (
        <circle key={i} cx={from.x + way * 9 * i} cy={from.y - 22 * i * size} r={(5 + 4 * i) * size} />
      ))}
      <g transform={`translate(${x} ${y}) scale(${size})`}>
        <rect x={-204} y={-62} width={408} height={124} rx={62} />
        {PUFFS.map(([cx, cy]) => (
          <ellipse key={`${cx} ${cy}`} cx={cx} cy={cy} rx={56} ry={46} />
        ))}
      </g>
      <Label text={title} x={x} y={y - 54 * size - 0.35 * (fontSize + 1)} size={fontSize + 1} weight={700} />
      <Label text="or" className="note" x={x} y={y + 12 * size - 0.35 * fontSize} size={fontSize} />
      {Object.entries(cases).map(([name, scene], i) => (
        <g key={name} transform={`translate(${x + (i - 0.5) * 196 * size} ${y + 44 * size})`}>
          <g transform={`scale(${size})`} fill="#000" aria-hidden="true">
            {scene}
          </g>
          <Label text={name} y={fontSize} size={fontSize} />
        </g>
      ))}
    </g>
  )
}
