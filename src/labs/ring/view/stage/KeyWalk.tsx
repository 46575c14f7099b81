import { m } from 'framer-motion'
import type { RingLabView } from '../../view-model/view-types.ts'
import { ahead, CIRCLE, wayPath } from '../arcs.ts'
import { ownerColor } from '../colours.ts'
import { type Focus, type Part, partOf } from '../focus.ts'
import { type Geometry, pointAt } from './geometry.ts'
import { nameSize, type Stop, type Walk } from './walk.ts'

interface KeyWalkProps {
  focus: Focus
  walk: Walk
  view: RingLabView
  geometry: Geometry
}

/** The followed key: its name, its place on the band, and the way clockwise past its servers. */
export function KeyWalk({ focus, walk, view, geometry }: KeyWalkProps) {
  const { ring, band, onBand } = geometry
  const { place, name, stops } = walk
  const color = ownerColor(walk.owner)
  const dot = pointAt(geometry, place, ring)
  return (
    <g key={focus.key.key} className="ring-walk" aria-hidden="true" style={{ color }}>
      {onBand ? <OnBand walk={walk} geometry={geometry} /> : <AroundBand walk={walk} geometry={geometry} />}
      <circle className="ring-walk-key" cx={dot.x} cy={dot.y} r={band * 0.54} fill={color} />
      {stops.map((stop, i) => (
        <Owner
          key={`${stop.id} ${i.toString()}`}
          rank={i + 1}
          part={partOf(focus, stop.id, view)}
          {...{ stop, geometry }}
        />
      ))}
      {!onBand && <rect {...name} rx={8} fill="var(--stage)" />}
      <text
        className="name mid"
        x={name.x + name.width / 2}
        y={name.y + name.height * 0.74}
        style={{ fill: color, fontSize: nameSize(geometry) }}
      >
        {focus.key.key}
      </text>
    </g>
  )
}

type WayProps = Pick<KeyWalkProps, 'walk' | 'geometry'>

const GROWS = { initial: { pathLength: 0 }, animate: { pathLength: 1 } }

/** A hand points at the key's hash. An arrow on the band leads on to its owner, and dotted ones to its copies. */
function OnBand({ walk: { stops, place }, geometry }: WayProps) {
  const { centre, ring, band, server, small } = geometry
  const clear = ((server + 8) / (2 * Math.PI * ring)) * CIRCLE
  const turn = (to: number) => `rotate(${(to / CIRCLE) * 360})`
  return (
    <g className="ring-walk-line" transform={`translate(${centre.x} ${centre.y})`} style={{ strokeWidth: band / 6 }}>
      {geometry.isSimple && (
        <path transform={turn(place)} d={`M0 ${small ? -26 : -42}V${-ring}`} strokeWidth={small ? 2 : 4} />
      )}
      {stops.map((stop, i) => {
        const from = stops[i - 1]?.place ?? place
        if (ahead(from, stop.place) < clear * (i === 0 ? 1.6 : 2.4)) return null
        const tip = from + ahead(from, stop.place) - clear
        const d = wayPath(from, tip, ring)
        return (
          <g key={stop.place} className="ring-leg">
            {i === 0 ? (
              <m.path d={d} {...GROWS} transition={{ duration: 0.9 }} />
            ) : (
              <path d={d} strokeDasharray="1 11" />
            )}
            <path
              transform={`${turn(tip)} translate(0 ${-ring})`}
              d={`M${-band / 3} ${-band / 3.4}L0 0l${-band / 3} ${band / 3.4}`}
            />
          </g>
        )
      })}
    </g>
  )
}

/** With virtual nodes, a line outside the band passes the token of each server. */
function AroundBand({ walk: { stops, place, end }, geometry }: WayProps) {
  const { centre, ring, band, walk } = geometry
  const spoke = (at: number, from: number) => {
    const [a, b] = [pointAt(geometry, at, from), pointAt(geometry, at, walk)]
    return `M${a.x} ${a.y}L${b.x} ${b.y}`
  }
  return (
    <g className="ring-walk-line">
      <path d={spoke(place, ring)} />
      {end !== null && (
        <m.path transform={`translate(${centre.x} ${centre.y})`} d={wayPath(place, end, walk)} {...GROWS} />
      )}
      {stops.map(({ place: at, at: { x, y }, owner }) => (
        <g key={at} stroke={ownerColor(owner)}>
          <path d={spoke(at, ring + band / 2)} />
          <circle cx={x} cy={y} r={4} fill={ownerColor(owner)} />
        </g>
      ))}
    </g>
  )
}

const ENDINGS = ['th', 'st', 'nd', 'rd']

function Owner({ stop, rank, part, geometry }: { stop: Stop; rank: number; part: Part | null; geometry: Geometry }) {
  const { at, label } = stop
  if (label === null || part === null) return null
  const isLeft = at.x < geometry.centre.x
  return (
    <g
      transform={`translate(${label.x + (isLeft ? label.width : 0)} ${label.y})`}
      textAnchor={isLeft ? 'end' : 'start'}
    >
      <text className="name ring-halo" y={18} style={{ fontSize: 20 }}>
        {rank === 1 ? 'owner' : `${rank}${ENDINGS[rank] ?? 'th'} copy`}
      </text>
      <text className="ring-part ring-halo" data-sign={part.sign} y={41}>
        {part.says}
      </text>
    </g>
  )
}
