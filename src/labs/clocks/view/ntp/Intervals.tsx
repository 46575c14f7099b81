import { scaleLinear } from 'd3'
import { m } from 'framer-motion'
import { MS } from '../../../../base/units.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { Estimate } from '../../protocol/ntp/time-keeping.ts'
import { SERVER } from './trips.ts'

/** Intervals that are all alike say nothing. */
export function disagree(estimate: Estimate | null): boolean {
  const aheads = estimate?.sources.map(({ ahead }) => ahead) ?? []
  return Math.max(...aheads) - Math.min(...aheads) > MS
}

/** The true time lies where most intervals overlap. A server outside that range is ignored. */
export function Intervals({ estimate, name, box }: { estimate: Estimate; name: string; box: Box }) {
  const { sources, low, high, liars } = estimate
  const ends = sources.flatMap(({ ahead, distance }) => [ahead - distance, ahead + distance])
  const [least, most] = [Math.min(...ends), Math.max(...ends)]
  // A margin shows where the intervals end, even if all are alike.
  const margin = Math.max(0, 4 * Math.min(...sources.map(({ distance }) => distance)) - (most - least)) / 2
  const x = scaleLinear([least - margin, most + margin], [64, box.width - 28])
  const [head, foot] = box.height > 130 ? [32, 30] : [4, 0]
  const row = Math.min(44, (box.height - head - foot) / sources.length)
  return (
    <g transform={`translate(${box.x} ${box.y})`}>
      {head > 4 && (
        <text className="clocks-label clocks-strong" y={16}>
          What each server says
        </text>
      )}
      {foot > 0 && (
        <text className="clocks-label" y={head + row * sources.length + 22}>
          {low === null ? 'No majority agrees' : `${name} trusts the shaded overlap`}
        </text>
      )}
      {low !== null && high !== null && (
        <rect
          x={x(low)}
          y={head}
          width={Math.max(3, x(high) - x(low))}
          height={row * sources.length}
          rx={6}
          fill="var(--green-soft)"
        />
      )}
      {sources.map(({ server, ahead, distance }, i) => {
        const isLiar = liars.includes(server)
        const width = Math.max(6, x(ahead + distance) - x(ahead - distance))
        return (
          <g key={server} transform={`translate(0 ${head + (i + 0.5) * row})`}>
            {row >= 16 && (
              <text className="clocks-label" y={5}>
                {server}
              </text>
            )}
            <m.rect
              initial={false}
              animate={{ attrX: x(ahead - distance), width }}
              y={-4}
              height={8}
              rx={4}
              fill={isLiar ? 'var(--bad)' : SERVER}
            />
            {isLiar && <StatusBadge status="down" x={box.width - 9} y={0} r={9} />}
          </g>
        )
      })}
    </g>
  )
}
