import type { Micros } from '../../../../base/units.ts'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { shortly } from '../shortly.ts'
import type { Sizes } from './seating.ts'

interface WaitProps {
  mean: Micros
  /** The longer of both stores' means, so that their bars share a scale. */
  longest: Micros
  sizes: Sizes
}

/** The notice on a store's counter: how long its clients have waited for an answer. */
export const Wait = memoByValue(function Wait({ mean, longest, sizes: { left, font, floor, counter } }: WaitProps) {
  const x = font * 1.2 + 12
  const width = left - x - 12
  const height = counter - 17
  const pad = font * 0.6
  return (
    <g className="sides-verdict" transform={`translate(${x} ${floor + 17 - counter})`}>
      <rect {...{ width, height }} rx={6} />
      <text x={pad} y={height / 2 - font * 0.3} style={{ fontSize: font, fontWeight: 700 }}>
        {`Average wait: ${shortly(mean)}`}
      </text>
      <path
        d={`M${pad} ${height / 2 + font * 0.3}h${((width - 2 * pad) * mean) / (longest || 1)}v${font * 0.8}H${pad}z`}
        fill="var(--accent)"
      />
    </g>
  )
})
