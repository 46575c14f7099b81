import { curveMonotoneX, line } from 'd3'
import { type Box, memoByValue } from '../../../../ui/index.ts'
import { type Axis, xOfColumn } from './axis.ts'

interface CurveProps {
  /** The servers that know in each column, of `all`. The scale ends at `most`. */
  known: readonly number[]
  all: readonly number[]
  most: number
  earlier: readonly { known: readonly number[]; color: string; dash: string }[]
  /** The other curve is a rival write in the same columns, so both go on after a break. */
  isRace: boolean
  axis: Axis
  box: Box
}

/** A bar for the servers that know after each round. Earlier news runs behind them as a broken line. */
export const Curve = memoByValue(function Curve({ known, all, most, earlier, isRace, axis, box }: CurveProps) {
  const base = box.y + box.height
  const yOf = (count: number) => base - Math.max(count > 0 ? 1.5 : 0, (box.height * count) / most)
  const path = line<number>((_, i) => xOfColumn(axis, i), yOf).curve(curveMonotoneX)
  const steps = all.map((count, i) => `H${xOfColumn(axis, i) - axis.pitch / 2}V${yOf(count)}`).slice(1)
  const compared = Math.max(axis.early, isRace ? known.length : 0)
  const half = Math.min(18, axis.pitch * 0.36)
  return (
    <g className="gossip-curve" role="img" aria-label={`Servers that know, step by step: ${known.join(', ')}`}>
      <path className="gossip-everyone" d={`M${box.x} ${yOf(all[0] ?? 0)}${steps.join('')}H${box.x + box.width}`} />
      {[...known.entries()].map(([i, count]) => (
        <rect key={i} x={xOfColumn(axis, i) - half} y={yOf(count)} width={2 * half} height={base - yOf(count)} rx={3} />
      ))}
      {earlier.map(({ known: counts, color, dash }) => (
        <path
          key={dash}
          d={path(counts.slice(0, compared)) ?? ''}
          color={color}
          strokeDasharray={dash}
          opacity={0.85}
        />
      ))}
      <path d={path(isRace ? known : known.slice(0, axis.early)) ?? ''} />
      {axis.pitch > 10 &&
        [...known.entries()].map(([i, count]) => <circle key={i} cx={xOfColumn(axis, i)} cy={yOf(count)} r={3.5} />)}
    </g>
  )
})
