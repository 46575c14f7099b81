import { range } from 'd3'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import type { Size } from '../../../../ui/use-size.ts'
import type { Verdict } from '../../protocol/monitoring.ts'
import type { PersonView } from '../../view-model/view-types.ts'
import { Mask } from '../Scenery.tsx'

type MarkProps = Pick<PersonView, 'id' | 'status' | 'traitor'> & Size & { label: string }
export type Tiles = readonly { id: string; verdict: Verdict }[]

const SIGNS: Readonly<Record<Verdict, string>> = { up: '✓', down: '✕', unclear: '?' }

/** A monitor's screen, with a tile for what it believes of each server. */
export const Monitor = memoByValue(function Monitor(props: MarkProps & { tiles: Tiles }) {
  const { id, status, traitor, width, height, label, tiles } = props
  const [heading, pad] = height > 130 && width > 240 ? [54, 16] : [28, 7]
  const columns = Math.min(tiles.length, tiles.length <= 4 && width < 240 ? 2 : Math.floor((width - 2 * pad) / 42))
  const tile = {
    width: (width - 2 * pad) / columns,
    height: (height - heading - pad) / Math.ceil(tiles.length / columns),
  }
  return (
    <Server id={id} label={label} status={status}>
      <g className="generals-screen">
        <rect className="glass" x={-width / 2} y={-height / 2} width={width} height={height} rx={12} />
        <text
          className="title mid"
          y={status === 'down' ? 6 : heading * 0.7 - height / 2}
          style={{ fontSize: heading > 30 ? 20 : 14 }}
        >
          {width > 170 ? 'Monitor ' : ''}
          {id} {status === 'up' ? 'believes' : status === 'down' ? 'is off' : `is ${status}`}
        </text>
        {status !== 'down' &&
          tiles.map((one, i) => (
            <g
              key={one.id}
              transform={`translate(${pad - width / 2 + ((i % columns) + 0.5) * tile.width} ${heading - height / 2 + (Math.floor(i / columns) + 0.5) * tile.height})`}
            >
              <Tile {...one} width={tile.width - pad / 2} height={tile.height - 3} />
            </g>
          ))}
      </g>
      {traitor !== null && <Mask x={24 - width / 2} y={-height / 2} size={1.3} />}
      <StatusBadge status={status} x={width / 2 - 4} y={4 - height / 2} />
    </Server>
  )
})

function Tile({ id, verdict, width, height }: Tiles[number] & Size) {
  const [isLarge, isLow] = [width > 70 && height > 70, height < 42]
  return (
    <g className="generals-tile" data-verdict={verdict}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={Math.min(9, height / 4)} />
      <text className="name mid" y={isLow ? 5 : isLarge ? -5 : -3} style={{ fontSize: isLarge ? 26 : isLow ? 14 : 17 }}>
        {isLow ? id + SIGNS[verdict] : id}
      </text>
      {!isLow && (
        <text className="title mid" y={isLarge ? 23 : 15} style={{ fontSize: isLarge ? 16 : 14 }}>
          {SIGNS[verdict]} {width > 54 ? verdict : ''}
        </text>
      )}
    </g>
  )
}

/** A server rack. Its lights and its plate show what is true. */
export const Rack = memoByValue(function Rack({ id, status, traitor, width, height, label }: MarkProps) {
  const truth = status === 'down' ? 'crashed' : status !== 'up' ? status : traitor === null ? 'running' : 'lying'
  const [isWide, hasWord] = [width > 130, width > 58]
  const plate = isWide ? 40 : hasWord ? 42 : 24
  const count = Math.max(1, Math.floor((height - plate - 6) / 26))
  const [pitch, inner] = [(height - plate - 6) / count, width - Math.min(20, width * 0.2)]
  return (
    <Server id={id} label={label} status={status}>
      <g className="generals-rack" data-is={status}>
        <rect className="case" x={-width / 2} y={-height / 2} width={width} height={height} rx={8} />
        <text className="name mid" y={(isWide ? 27 : 18) - height / 2} style={{ fontSize: isWide ? 21 : 14 }}>
          {id}
          {hasWord && (
            <tspan {...(isWide ? { dx: 7 } : { x: 0, dy: 17 })} style={{ fontSize: isWide ? 17 : 14, fontWeight: 450 }}>
              {truth}
            </tspan>
          )}
        </text>
        {range(count).map((i) => (
          <g key={i} transform={`translate(0 ${plate - height / 2 + (i + 0.5) * pitch})`}>
            <rect className="unit" x={-inner / 2} y={2.5 - pitch / 2} width={inner} height={pitch - 5} rx={4} />
            {hasWord && <path d={`M${10 - inner / 2} -3h${inner * 0.4}m0 6h${-inner * 0.4}`} />}
            <circle cx={hasWord ? inner / 2 - 12 : 0} r={4.5} />
            {isWide && <circle cx={inner / 2 - 27} r={4.5} />}
          </g>
        ))}
      </g>
      {traitor !== null && <Mask x={0} y={height * 0.15} size={Math.min(2.6, width / 44)} />}
      <StatusBadge status={status} x={width / 2 - 4} y={4 - height / 2} r={hasWord ? 12 : 8} />
    </Server>
  )
})
