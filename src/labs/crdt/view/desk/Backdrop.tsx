import { memo } from 'react'
import { Cloud, Cross, Outdoors, pathOf, type Room, Stroke } from '../../../../ui/index.ts'
import type { CrdtView } from '../../view-model/view-types.ts'
import type { DeskLayout } from './layout.ts'

export const Backdrop = memo(function Backdrop({ layout: { desk }, room }: { layout: DeskLayout; room: Room }) {
  const { width, height } = room
  if (desk === null) return <rect width={width} height={height} fill="var(--scene-sky)" />
  return (
    <g aria-hidden="true">
      <Outdoors width={width} height={height} horizon={desk - 14} hills={Math.min(70, desk / 6)} />
      {height >= 380 &&
        [0.07, 0.94].map((share) => <Cloud key={share} x={width * share} y={50 + 30 * share} size={0.7} />)}
    </g>
  )
})

interface WiresProps {
  layout: DeskLayout
  devices: CrdtView['devices']
  isApart(a: string, b: string): boolean
}

/** The links between the laptops. A link that carries nothing has a gap with a cross. */
export function Wires({ layout, devices, isApart }: WiresProps) {
  const pairs = devices.flatMap((a, i) => devices.slice(i + 1).map((b) => [a, b] as const))
  return pairs.map(([a, b]) => {
    const route = layout.route?.(a.id, b.id)
    if (!route) return null
    const key = `${a.id} ${b.id}`
    if (!isApart(a.id, b.id)) return <Stroke key={key} d={pathOf(route)} width={2.5} opacity={0.55} />
    const ends = pathOf(route, 0, 0.42) + pathOf(route, 0.58, 1)
    return (
      <g key={key} data-broken-link={key}>
        <Stroke d={ends} width={2.5} dash="1 8" opacity={0.6} />
        <Cross {...route(0.5)} r={9} width={4} />
      </g>
    )
  })
}
