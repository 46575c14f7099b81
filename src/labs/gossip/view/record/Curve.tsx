import { curveMonotoneX, line } from 'd3'
import { type Box, memoByValue, Stroke } from '../../../../ui/index.ts'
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
  const everyone = `M${box.x} ${yOf(all[0] ?? 0)}${steps.join('')}H${box.x + box.width}`
  const width = Math.min(36, axis.pitch * 0.72)
  const barOf = (i: number, n: number) => ({
    x: xOfColumn(axis, i) - width / 2,
    y: yOf(n),
    width,
    height: base - yOf(n),
  })
  return (
    <g fill="currentColor" role="img" aria-label={`Servers that know, step by step: ${known.join(', ')}`}>
      <Stroke d={everyone} color="var(--gossip-unlit)" width={1} dash="2 5" />
      {[...known.entries()].map(([i, count]) => (
        <rect key={i} {...barOf(i, count)} rx={3} opacity={0.28} />
      ))}
      {earlier.map(({ known: counts, color, dash }) => (
        <Stroke
          key={dash}
          d={path(counts.slice(0, compared)) ?? ''}
          color={color}
          width={2.2}
          dash={dash}
          opacity={0.85}
        />
      ))}
      <Stroke d={path(isRace ? known : known.slice(0, axis.early)) ?? ''} color="currentColor" width={2.2} />
      {axis.pitch > 10 &&
        [...known.entries()].map(([i, count]) => <circle key={i} cx={xOfColumn(axis, i)} cy={yOf(count)} r={3.5} />)}
    </g>
  )
})
