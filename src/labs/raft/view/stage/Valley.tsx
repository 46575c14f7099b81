import { land } from '../../../../ui/index.ts'
import type { Sizes } from './layout.ts'

/** The river under the bridge, with a pier at each end. It is plain, because the logs hang in front of it. */
export function Valley({ sizes, height }: { sizes: Sizes; height: number }) {
  const { width, floor, shelf, piers } = sizes
  const side = piers[0]?.width ?? 0
  const top = floor + shelf
  const depth = height - floor - shelf
  const pier = `M0 ${floor}H${side + 14}V${top}Q${side} ${top + depth * 0.03} ${side} ${top + depth * 0.25}V${height}H0z`
  const level = (share: number, rise: number, length: number) =>
    land(width, (x) => top + depth * share + rise * Math.sin(x / length + 9 * share), height)
  return (
    <>
      <rect className="raft-mist" y={floor} width={width} height={height - floor} />
      {depth > 200 && (
        <g className="raft-river">
          <path d={level(0.56, depth * 0.09, 130)} fillOpacity={0.3} />
          <path d={level(0.8, 3, 14)} fillOpacity={0.55} />
          <path d={level(0.91, 3, 17)} />
        </g>
      )}
      {side > 0 &&
        [undefined, `matrix(-1 0 0 1 ${width} 0)`].map((mirror) => (
          <g key={mirror ?? ''} transform={mirror}>
            <path d={pier} className="raft-shade" transform="translate(6 0)" />
            <path d={pier} fill="var(--scene-floor)" />
          </g>
        ))}
    </>
  )
}
