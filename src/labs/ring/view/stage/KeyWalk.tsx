import { m } from 'framer-motion'
import type { RingLabView } from '../../view-model/view-types.ts'
import { ahead, CIRCLE, wayPath } from '../arcs.ts'
import { ownerColor } from '../colours.ts'
import { type Focus, type Part, partOf } from '../focus.ts'
import { type Geometry, pointAt } from './geometry.ts'
import { Sign } from './Sign.tsx'
import { nameSize, type Stop, type Walk } from './walk.ts'

interface KeyWalkProps {
  focus: Focus
  walk: Walk
  view: RingLabView
  geometry: Geometry
}

/** The followed key: its name, its place on the band, and the line clockwise past its owners. */
export function KeyWalk({ focus, walk, view, geometry }: KeyWalkProps) {
  const { centre, ring, band, onBand } = geometry
  const { place, name, stops, end } = walk
  const color = ownerColor(walk.owner)
  const dot = pointAt(geometry, place, ring)
  const stem = pointAt(geometry, place, geometry.walk - nameSize(geometry) * 0.75)
  return (
    <g key={focus.key.key} className="ring-walk" aria-hidden="true">
      <g stroke={color} className="ring-walk-line">
        <path d={`M${dot.x} ${dot.y}L${stem.x} ${stem.y}`} />
        {end !== null && (
          <m.path
            transform={`translate(${centre.x} ${centre.y})`}
            d={wayPath(place, end, geometry.walk)}
            initial={{ pathLength: 0 }}
            animate={{ pathLength: 1 }}
          />
        )}
        {onBand && <Arrows walk={walk} geometry={geometry} />}
      </g>
      <circle className="ring-walk-key" cx={dot.x} cy={dot.y} r={band * 0.54} fill={color} />
      {stops.map((stop, i) => {
        const part = partOf(focus, stop.id, view)
        const key = `${stop.id} ${i.toString()}`
        if (onBand && part !== null) return <Owner key={key} stop={stop} rank={i + 1} part={part} geometry={geometry} />
        const from = pointAt(geometry, stop.place, ring + band / 2)
        return (
          <g key={key} stroke={ownerColor(stop.owner)} className="ring-walk-line">
            <path d={`M${from.x} ${from.y}L${stop.at.x} ${stop.at.y}`} />
            <circle cx={stop.at.x} cy={stop.at.y} r={4} fill={ownerColor(stop.owner)} />
          </g>
        )
      })}
      <rect {...name} rx={8} fill="var(--stage)" />
      <text
        className="name mid"
        x={name.x + name.width / 2}
        y={name.y + name.height * 0.74}
        style={{ fill: color, fontSize: nameSize(geometry) }}
      >
        {walk.isHashed && <tspan className="ring-hash">hash(</tspan>}
        {focus.key.key}
        {walk.isHashed && <tspan className="ring-hash">)</tspan>}
      </text>
    </g>
  )
}

/** An arrowhead before each owner that is far enough from the stop before it. */
function Arrows({ walk: { stops, place }, geometry }: Pick<KeyWalkProps, 'walk' | 'geometry'>) {
  return stops.map((stop, i) => {
    if (ahead(stops[i - 1]?.place ?? place, stop.place) < CIRCLE * 0.08) return null
    const tip = stop.place - CIRCLE * 0.035
    const { x, y } = pointAt(geometry, tip, geometry.walk)
    return (
      <path key={stop.place} transform={`translate(${x} ${y}) rotate(${(tip / CIRCLE) * 360})`} d="M-7-6L0 0-7 6" />
    )
  })
}

const ENDINGS = ['th', 'st', 'nd', 'rd']

function Owner({ stop, rank, part, geometry }: { stop: Stop; rank: number; part: Part; geometry: Geometry }) {
  const { at, label, numeral } = stop
  const isLeft = at.x < geometry.centre.x
  return (
    <>
      <g transform={`translate(${at.x} ${at.y})`}>
        <Sign sign={part.sign} size={geometry.small ? 12 : 16} />
      </g>
      {label === null && (
        <text className="title mid ring-halo" x={numeral.x} y={numeral.y + 5} style={{ fontSize: 14 }}>
          {rank}
          {ENDINGS[rank] ?? 'th'}
        </text>
      )}
      {label !== null && (
        <g
          transform={`translate(${label.x + (isLeft ? label.width : 0)} ${label.y})`}
          textAnchor={isLeft ? 'end' : 'start'}
        >
          <text className="title ring-halo" y={15}>
            {rank}
            {ENDINGS[rank] ?? 'th'} owner
          </text>
          <text className="ring-part ring-halo" data-sign={part.sign} y={36}>
            {part.says}
          </text>
        </g>
      )}
    </>
  )
}
