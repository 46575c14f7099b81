import type { ReactNode } from 'react'
import type { Box } from '../../../../ui/index.ts'

/** A blackboard on legs of this length. Its children are drawn from its top left corner, in chalk colours. */
export function Board({ box, legs, children }: { box: Box; legs: number; children: ReactNode }) {
  const { x, y, width, height } = box
  const edge = legs > 0 ? 10 : 5
  return (
    <g transform={`translate(${x} ${y})`}>
      {legs > 0 &&
        [44, width - 44].map((at) => (
          <g key={at} transform={`translate(${at} ${height})`}>
            <ellipse fill="var(--scene-shade)" cy={legs} rx={26} ry={5} />
            <rect fill="var(--scene-wood-shade)" x={-8} y={-4} width={16} height={legs + 4} rx={3} />
          </g>
        ))}
      <rect fill="var(--scene-wood)" {...{ width, height }} rx={edge + 2} />
      <rect x={edge} y={edge} width={width - 2 * edge} height={height - 2 * edge} rx={5} fill="#2b3d3c" />
      <rect x={edge} y={edge} width={width - 2 * edge} height={5} rx={2} opacity={0.2} />
      {legs > 0 && <rect fill="var(--scene-wood-shade)" x={-6} y={height - 7} width={width + 12} height={9} rx={4} />}
      <g className="clocks-chalk">{children}</g>
    </g>
  )
}
