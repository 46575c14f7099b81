import { memo } from 'react'
import type { Box } from '../../../../ui/stage/geometry.ts'
import { pathOf } from '../../../../ui/stage/scene/plan.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Cloud, Country, Tree } from '../Scenery.tsx'
import { cableHalf, type MonitorsPlan, type Site } from './plan.ts'

/** The country between the datacentres. */
export const Valley = memo(function Valley({ plan: { ground, size } }: { plan: MonitorsPlan }) {
  const { width, height, narrow } = useScene().room
  const at = (x: number, y: number, times: number) => ({
    x: width / 2 + x * size,
    y: ground - y * size,
    size: size * times,
  })
  return (
    <g aria-hidden="true">
      <Country
        {...{ width, height, size }}
        horizon={ground - 130 * size}
        sky="var(--blue-soft)"
        ground={() => ground}
      />
      {!narrow && (
        <>
          <Cloud {...at(60, 420, 1.2)} />
          <Cloud {...at(-70, 370, 0.85)} />
          <Tree {...at(-690, -3, 1)} />
          <Tree {...at(690, -3, 1)} />
        </>
      )}
    </g>
  )
})

/** A building with its inner lines. It is dark if everything in it has crashed. */
export const Building = memo(function Building(props: { plan: MonitorsPlan; site: Site; isDark: boolean }) {
  const { plan, site, isDark } = props
  const { box, exit, pole, name, side, floor } = site
  const { roof, spots, ground, size } = plan
  const { narrow } = useScene().room
  const [screens, racks] = [site.monitors, site.machines].map((ids) => ids.flatMap((id) => spots.get(id) ?? [])) as [
    Box[],
    Box[],
  ]
  const far = side * Math.max(...[...screens, ...racks].map(({ x }) => side * x))
  const [eaves, wall] = narrow ? [3, 5] : [12, 12 * size]
  const wires = [
    ...screens.map(({ x, y }) => `M${x} ${y}V${exit.y}`),
    ...racks.map(({ x, y }) => `M${x} ${y}V${exit.y}`),
  ]
  return (
    <g aria-hidden="true" className="generals-site" data-dark={isDark || undefined}>
      {!narrow && (
        <path
          className="pole"
          strokeWidth={6 * size}
          d={`M${pole.x} ${ground + 4}V${pole.y - 12 * size}M${pole.x - 14 * size} ${pole.y + 6 * size}h${28 * size}`}
        />
      )}
      <rect className="walls" {...box} />
      <rect className="hall" x={box.x + wall} y={box.y} width={box.width - 2 * wall} height={box.height - 5} />
      <rect className="walls" x={box.x} y={floor} width={box.width} height={wall} />
      <path
        className="roof"
        strokeWidth={8}
        d={`M${box.x - eaves} ${box.y - 2}v${-roof * 0.14}L${box.x + box.width / 2} ${box.y - roof}L${box.x + box.width + eaves} ${box.y - roof * 0.14 - 2}v${roof * 0.14}z`}
      />
      <text
        className="name mid"
        x={box.x + box.width / 2}
        y={box.y - roof * 0.17}
        style={{ fontSize: roof > 30 ? 21 : 15, fill: '#fff' }}
      >
        {name}
        {isDark ? (narrow ? ': crashed' : ' has crashed') : narrow ? '' : ' datacentre'}
      </text>
      <path className="generals-cable" d={`${wires.join('')}M${far} ${exit.y}H${exit.x}L${pole.x} ${pole.y}`} />
    </g>
  )
})

/** The cable between the poles. */
export const Cable = memo(function Cable({ plan, isSnapped }: { plan: MonitorsPlan; isSnapped: boolean }) {
  const { width } = useScene().room
  return plan.sites.map((site) => {
    const half = cableHalf(site, width / 2, plan.ground - site.pole.y, isSnapped)
    const { x, y } = half(1)
    return (
      <g key={site.name} aria-hidden="true">
        <path className="generals-cable" d={pathOf(half)} style={{ strokeWidth: 6 * plan.size }} />
        {isSnapped && (
          <path
            className="generals-spark"
            transform={`translate(${x} ${y}) scale(${plan.size})`}
            d="M-10 4l-11 5M-5 11l-5 12M5 11l5 12M10 4l11 5"
          />
        )}
      </g>
    )
  })
})
