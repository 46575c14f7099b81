import { memo } from 'react'
import { pathThrough } from '../../base/space-time/plane.ts'
import { type TimeScale, xOf } from '../../base/space-time/time-scale.ts'
import type { Hop } from '../../features/narration/explain.ts'
import type { Rows } from './geometry/rows.ts'

type CausalPastProps = { hops: readonly Hop[]; rows: Rows; scale: TimeScale }

/** Draws a chain of causes along lanes and messages. Dashes mark a message that did not arrive. */
export const CausalPast = memo(function CausalPast({ hops, rows, scale }: CausalPastProps) {
  const drawn = hops.flatMap(({ kind, from, to }) => {
    const start = rows.byId.get(from.process)?.y
    const end = rows.byId.get(to.process)?.y
    if (start === undefined || end === undefined) return []
    const tip = { x: xOf(scale, to.at), y: end }
    return [{ ...tip, kind, d: pathThrough([{ x: xOf(scale, from.at), y: start }, tip]) }]
  })
  return (
    <g className="lane-past" data-hops={drawn.length}>
      {drawn.map(({ kind, d }, i) => (
        // Two hops may be alike, and their order never changes.
        // oxlint-disable-next-line react/no-array-index-key
        <path key={`${i} ${d}`} d={d} data-kind={kind} />
      ))}
      {drawn.map(({ x, y }, i) => (
        // oxlint-disable-next-line react/no-array-index-key
        <circle key={`${i} ${x}`} cx={x.toFixed(1)} cy={y} r={3} />
      ))}
    </g>
  )
})
