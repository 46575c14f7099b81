import { memo } from 'react'
import { pathOf } from '../../../../ui/stage/scene/plan.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Cloud, Country, tint, Tree } from '../Scenery.tsx'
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
          <circle cx={width / 2 + 60 * size} cy={ground - 492 * size} r={54 * size} fill="#f5a23b" opacity={0.14} />
          <circle cx={width / 2 + 60 * size} cy={ground - 492 * size} r={34 * size} fill="#f5a23b" opacity={0.8} />
          <Cloud {...at(28, 456, 1.1)} />
          <Cloud {...at(-86, 490, 0.7)} />
          <Tree {...at(-62, -3, 0.8)} />
          <Tree {...at(-26, -8, 1.05)} />
          <Tree {...at(58, -4, 0.7)} />
        </>
      )}
    </g>
  )
})

/** A building with its inner lines. It is dark if everything in it has crashed. */
export const Building = memo(function Building(props: { plan: MonitorsPlan; site: Site; isDark: boolean }) {
  const { plan, site, isDark } = props
  const { box, exit, pole, name, side } = site
  const { roof, spots, ground, size } = plan
  const { narrow } = useScene().room
  const ports = [...site.monitors, ...site.machines].flatMap((id) => spots.get(id) ?? [])
  const far = side * Math.max(...ports.map(({ x }) => side * x))
  const eaves = narrow ? 4 : 14
  return (
    <g aria-hidden="true" className="generals-site" data-dark={isDark || undefined}>
      {!narrow && (
        <path
          className="pole"
          strokeWidth={7 * size}
          d={`M${pole.x} ${ground + 4}V${pole.y - 12 * size}M${pole.x - 16 * size} ${pole.y + 6 * size}h${32 * size}`}
        />
      )}
      <rect className="walls" {...box} strokeWidth={narrow ? 3 : 6} />
      <rect className="floor" x={box.x} y={exit.y - 10} width={box.width} height={20} />
      <path
        d={`M${box.x - eaves} ${box.y + 2}l${eaves + roof * 0.4} ${-roof}H${box.x + box.width - roof * 0.4}l${eaves + roof * 0.4} ${roof}z`}
        strokeWidth={4}
        strokeLinejoin="round"
        style={{ fill: tint('grey', 92), stroke: tint('grey', 92) }}
      />
      <text
        className="name mid on"
        x={box.x + box.width / 2}
        y={box.y - roof * 0.28}
        style={{ fontSize: narrow ? 15 : roof > 40 ? 22 : 17 }}
      >
        {name}
        {isDark ? (narrow ? ': crashed' : ' has crashed') : narrow ? '' : ' datacentre'}
      </text>
      <path
        className="generals-cable"
        d={`${ports.map(({ x, y }) => `M${x} ${y}V${exit.y}`).join('')}M${far} ${exit.y}H${exit.x}L${pole.x} ${pole.y}`}
      />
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
        <path className="generals-cable" d={pathOf(half)} />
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
