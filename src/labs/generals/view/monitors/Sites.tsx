import { memo } from 'react'
import { clamp, Label, land, Outdoors, pathOf, pathThrough, Stroke } from '../../../../ui/index.ts'

import { CABLE, paint, RED } from '../figures/paint.ts'
import { cableHalf, type MonitorsLayout, type Site, wireOf } from './layout.ts'

/** Two shores in section, with the sea between them. */
export const Coast = memo(function Coast({ layout }: { layout: MonitorsLayout }) {
  const { width, height, ground, size, sites, narrow } = layout
  const horizon = ground + 2 * size
  return (
    <g aria-hidden="true">
      <Outdoors {...{ width, height, horizon }} hills={84 * size} />
      <rect y={horizon} width={width} height={height} style={paint('hill')} />
      <path d={land(width, (x) => ground + size * (8 + 3 * Math.sin(x / 18 / size)), height)} style={paint('sea')} />
      <path d={shores(layout, -14 * size)} style={paint('grass')} />
      <path d={shores(layout, 30 * size)} style={paint('soil')} />
      {!narrow && layout.spots.size < 6 && <SeaLife layout={layout} />}
      {sites.map((site) => (
        <House key={site.name} layout={layout} site={site} />
      ))}
    </g>
  )
})

/** The land below `depth`. Both shores and the seabed are one curve. */
function shores({ width, height, ground, seabed, size, sites }: MonitorsLayout, depth: number): string {
  const reach = width / 2 - (sites[0]?.shore ?? 0) + 22 * size
  const top = ground - 14 * size
  const bed = seabed + 14 * size
  const slope = (x: number) => {
    const t = clamp(1 - Math.abs(x - width / 2) / reach, 0, 0.72) / 0.72
    return top + ((bed - top) * (1 - Math.cos(Math.PI * t ** 0.7))) / 2
  }
  return land(width, (x) => Math.max(ground + depth, slope(x)), height)
}

function SeaLife({ layout: { width, ground, size } }: { layout: MonitorsLayout }) {
  const fish = 'q10 -9 22 0l8 -6v12l-8 -6q-12 9 -22 0z'
  return (
    <g transform={`translate(${width / 2} ${ground}) scale(${size})`} style={paint('sea-far')}>
      <path d={`M-140 32${fish}M-104 46${fish}M96 38${fish}`} />
    </g>
  )
}

/** The wires of each house, and the cable between them. */
export const Cable = memo(function Cable({ layout, isSnapped }: { layout: MonitorsLayout; isSnapped: boolean }) {
  const { sites, size } = layout
  return (
    <g aria-hidden="true">
      {sites.map((site) => {
        const half = cableHalf(layout, site, isSnapped)
        const wires = site.ids.map((id) => `${pathThrough(wireOf(layout, site, id))}H${site.shore}`)
        const { x, y } = half(1)
        return (
          <g key={site.name}>
            <Stroke d={wires.join('') + pathOf(half)} color={CABLE} width={6 * size} />
            {isSnapped && (
              <g transform={`translate(${x} ${y}) scale(${-site.side * size} ${size})`}>
                <Stroke d="M-8 -8l-6 -9M1 -11l1 -11M9 -6l8 -7" color="var(--fault)" width={3} />
              </g>
            )}
          </g>
        )
      })}
    </g>
  )
})

export function Boat({ layout, isAnchored }: { layout: MonitorsLayout; isAnchored: boolean }) {
  const { ground, seabed, size } = layout
  const depth = isAnchored ? (seabed - ground) / size : 68
  return (
    <g transform={`scale(${size})`}>
      {/* Lines let the pointer through, so this takes the clicks on the rope and the anchor. */}
      <rect x={-24} y={20} width={48} height={depth - 16} fill="transparent" />
      <Stroke d={`M0 20V${depth - 46}`} color={CABLE} width={3} dash="4 6" />
      <Stroke
        d={`M0 ${depth - 42}a5 5 0 1 1 .1 0V${depth}m-11 -32h22m-32 16q5 16 21 16t21 -16`}
        color={CABLE}
        width={5}
      />
      <path d="M-14 -34v-20h16v20z" fill="#f2c14e" />
      <path d="M-34 -4v-26q0 -6 6 -6h46q6 0 8 6l6 26z" stroke="#6f8199" strokeWidth={2} style={paint('canvas')} />
      <path d="M-22 -26h12v11h-12zM-3 -26h12v11h-12z" style={paint('sea')} />
      <path d="M-66 -6H72Q62 28 40 28H-48Q-62 28 -66 -6z" fill={RED} />
      <path d="M-66 14q11 -6 22 0t22 0t22 0t22 0t22 0t22 0v16H-66z" opacity={0.75} style={paint('sea')} />
    </g>
  )
}

/** A datacentre in section: servers on the ground floor, and a storey for each monitor. */
function House({ layout, site }: { layout: MonitorsLayout; site: Site }) {
  const { ground, storey, size, narrow } = layout
  const { left, right, storeys, name } = site
  const width = right - left
  const eaves = ground - storeys * storey
  const wall = narrow ? 4 : 11 * size
  const roof = Math.max(24, 50 * size)
  const title = narrow ? name : `${name} datacentre`
  const room = { x: left + wall, width: width - 2 * wall }
  return (
    <>
      <rect x={left - 6} y={ground - 3} width={width + 12} height={10} rx={5} style={paint('shade')} />
      <rect x={left} y={eaves} width={width} height={ground - eaves + 3} style={paint('brick')} />
      {Array.from({ length: storeys }, (_, i) => (
        <g key={i} transform={`translate(0 ${ground - (i + 1) * storey + wall})`}>
          <rect {...room} height={storey - wall} style={paint('wall')} />
          <rect {...room} height={wall} style={paint('shade')} />
          <rect {...room} y={storey - wall * 2} height={wall} style={paint('floor')} />
        </g>
      ))}
      <path
        d={`M${left - wall} ${eaves}l${roof * 0.7} ${-roof}H${right + wall - roof * 0.7}L${right + wall} ${eaves}z`}
        strokeWidth={6}
        strokeLinejoin="round"
        style={{ ...paint('roof'), stroke: 'var(--scene-roof)' }}
      />
      <Label
        text={title}
        x={left + width / 2}
        y={eaves - roof / 2}
        size={roof > 40 ? 20 : 14}
        weight={700}
        color="#fff"
      />
    </>
  )
}
