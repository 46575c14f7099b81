import { range } from 'd3'
import { memo } from 'react'
import { pathThrough } from '../../../base/space-time/plane.ts'
import type { WorldView } from '../../../features/narration/world-view.ts'
import { type Box, boxAround, overlaps } from '../geometry.ts'
import { inset, type Room } from '../scene/layout.ts'
import { CLIFF } from './islands.ts'
import type { SiteLayout } from './layout.ts'
import { cableState, isDark } from './site-state.ts'

const roundingOf = ({ height }: Box): number => Math.min(46, height * 0.42)

/** The water, the cables in it, and an island for each site. */
export function Sea({ world, layout, room }: { world: WorldView; layout: SiteLayout; room: Room }) {
  return (
    <g aria-hidden="true">
      <Water {...{ layout, room }} />
      {layout.cables.map(({ a, b, way }) => (
        <path key={`${a} ${b}`} className="site-cable" data-is={cableState(world, a, b)} d={pathThrough(way)} />
      ))}
      {layout.islands.map(({ site, land }) => (
        <Land key={site} box={land} isDown={isDark(world, site)} />
      ))}
    </g>
  )
}

const Water = memo(function Water({ layout, room }: { layout: SiteLayout; room: Room }) {
  const { islands, cables, foot, detail } = layout
  const taken = [
    ...islands.map(({ land }) => inset(land, -16, -detail.size)),
    ...cables.map(({ label }) => boxAround(label, 90, 40)),
  ]
  // These two steps scatter points evenly, without a pattern.
  const waves = range(1, (foot.width * foot.y) / 18_000)
    .map((i) => ({ x: ((i * 0.7549) % 1) * (foot.width - 40), y: 12 + ((i * 0.5698) % 1) * (foot.y - 20) }))
    .filter((at) => !taken.some((box) => overlaps(box, { ...at, width: 44, height: 6 })))
  const reach = Math.min(12, detail.shore)
  const shallowsOf = (land: Box) => inset({ ...land, y: land.y + CLIFF }, -reach, -reach * 0.6)
  return (
    <>
      <rect className="site-water" width={room.width} height={room.height} />
      <path className="site-waves" d={waves.map(({ x, y }) => `M${x} ${y}q7 -7 14 0t14 0t14 0`).join('')} />
      {islands.map(({ site, land }) => (
        <rect key={site} className="site-shallows" {...shallowsOf(land)} rx={roundingOf(land) + reach} />
      ))}
    </>
  )
})

const Land = memo(function Land({ box, isDown }: { box: Box; isDown: boolean }) {
  return (
    <g className="site-land" data-down={isDown || undefined}>
      <rect {...box} y={box.y + CLIFF} rx={roundingOf(box)} />
      <rect {...box} rx={roundingOf(box)} />
    </g>
  )
})
