import { Blocked } from '../../../../ui/index.ts'
import { hasMajority } from '../../view-model/reach.ts'
import { partsOf } from '../stage/Shelf.tsx'
import type { PartProps } from '../part-props.ts'

/** Where no banner says so, a leader without a majority has a link that ends at the nearest cut. */
export function DeadEnds({ view, world, layout }: PartProps) {
  const { sizes, route, area } = layout
  const { servers } = view
  const parts = partsOf(view, world)
  return servers.map((server, place) => {
    const part = parts.find(({ to }) => place <= to)
    if (parts.length !== 2 || part === undefined || server.role !== 'leader' || hasMajority(server, servers, world))
      return null
    const beyond = part.from === 0 ? part.to + 1 : part.from - 1
    const path = route?.(server.id, servers[beyond]?.id ?? '')
    const x = sizes.first + (beyond - Math.sign(beyond - place) / 2) * sizes.step
    if (!path) return null
    const share = (x - path(0).x) / (path(1).x - path(0).x)
    // On a low stage, the cross would cover the cut's name.
    return path(share).y > area.y + 36 && <Blocked key={server.id} route={path} share={share} />
  })
}
