import { group } from 'd3'
import { memo } from 'react'
import type { CircleView, RingLabView } from '../../view-model/view-types.ts'
import { angleOf, bandPath, CIRCLE, slices, type TokenRange } from '../arcs.ts'
import { ownerColor } from '../colours.ts'
import { changes } from './changes.ts'
import { type Geometry, LETTERS } from './geometry.ts'

/** With more tokens than this, the band has no drag handles. The server panel can still move any token. */
const MAX_HANDLES = 240

type BandProps = Pick<RingLabView, 'circle' | 'coming' | 'ranges'> & {
  geometry: Geometry
  /** The servers' names, separated by spaces. */
  names: string
  /** The index of the selected server, or −1. */
  picked: number
  /** Leaves out the owners' colours. */
  isPlain: boolean
}

/** The circle of hashes, with each range in its owner's colour. Under modulo placement it has no ranges and is grey. */
export const Band = memo(
  function Band({ circle, coming, ranges, geometry, names, picked, isPlain }: BandProps) {
    const { centre, ring, band, onBand } = geometry
    const servers = names.split(' ')
    const all = circle === null ? letterRanges(ranges ?? []) : slices(circle)
    const outline = (parts: readonly TokenRange[]) =>
      parts.map((part) => bandPath(part, ring - band / 2, ring + band / 2)).join('')
    return (
      <g transform={`translate(${centre.x} ${centre.y})`} aria-hidden="true">
        <g
          className="ring-band"
          data-plain={isPlain || undefined}
          data-sliced={(circle !== null && !onBand) || undefined}
        >
          {all.length === 0 && <circle r={ring} fill="none" stroke="var(--grey-soft)" strokeWidth={band} />}
          {Array.from(
            group(all, ({ owner }) => owner),
            ([owner, parts]) => (
              <path
                key={owner}
                d={outline(parts)}
                fill={ownerColor(owner)}
                data-owner={servers[owner]}
                data-picked={picked < 0 ? undefined : picked === owner}
              />
            ),
          )}
        </g>
        {circle !== null && coming !== null && (
          <g className="ring-coming">
            {Array.from(
              group(changes(circle, coming), ({ owner }) => owner),
              ([owner, parts]) => (
                <path key={owner} d={outline(parts)} fill={ownerColor(owner)} stroke={ownerColor(owner)} />
              ),
            )}
          </g>
        )}
        {ranges !== null && <Letters ranges={ranges} geometry={geometry} />}
        {circle !== null && !onBand && circle.at.length <= MAX_HANDLES && (
          <Handles circle={circle} geometry={geometry} servers={servers} />
        )}
      </g>
    )
  },
  (a, b) =>
    a.circle?.digest === b.circle?.digest &&
    a.coming?.digest === b.coming?.digest &&
    a.ranges?.join() === b.ranges?.join() &&
    a.geometry === b.geometry &&
    a.names === b.names &&
    a.picked === b.picked &&
    a.isPlain === b.isPlain,
)

const letterRanges = (ranges: readonly number[]): TokenRange[] =>
  ranges.map((owner, i) => ({ from: (i / 36) * CIRCLE, to: ((i + 1) / 36) * CIRCLE, owner }))

function Letters({ ranges, geometry: { ring } }: { ranges: readonly number[]; geometry: Geometry }) {
  return ranges.map((_, i) => {
    const angle = angleOf(((i + 0.5) / 36) * CIRCLE)
    return (
      <text key={LETTERS[i]} className="note mid ring-letter" x={Math.cos(angle) * ring} y={Math.sin(angle) * ring + 5}>
        {LETTERS[i]}
      </text>
    )
  })
}

/** A line across the band at each token. */
function Handles({ circle, geometry, servers }: { circle: CircleView; geometry: Geometry; servers: string[] }) {
  const { ring, band } = geometry
  const across = `M${ring - band / 2} 0h${band}`
  return Array.from(circle.at, (token, i) => {
    const owner = circle.owner[i] as number
    return (
      <g
        key={`${token} ${owner}`}
        className="ring-handle"
        data-token={token}
        transform={`rotate(${(angleOf(token) * 180) / Math.PI})`}
      >
        <title>{`A token of ${servers[owner]}. Drag it along the ring.`}</title>
        <path d={across} stroke="transparent" strokeWidth={12} />
        <path d={across} stroke={ownerColor(owner)} strokeWidth={2.5} />
      </g>
    )
  })
}
