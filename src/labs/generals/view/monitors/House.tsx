import { paint } from '../figures/paint.ts'
import type { MonitorsLayout, Site } from './layout.ts'

/** A datacentre in section: servers on the ground floor, and a storey for each monitor. */
export function House({ layout, site }: { layout: MonitorsLayout; site: Site }) {
  const { ground, storey, size, narrow } = layout
  const { left, right, storeys, name } = site
  const width = right - left
  const eaves = ground - storeys * storey
  const wall = narrow ? 4 : 11 * size
  const roof = Math.max(24, 50 * size)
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
      <text
        className="name mid"
        x={left + width / 2}
        y={eaves - roof / 2 + (roof > 40 ? 7 : 5)}
        style={{ fontSize: roof > 40 ? 20 : 14, fill: '#fff' }}
      >
        {name} {narrow ? '' : 'datacentre'}
      </text>
    </>
  )
}
