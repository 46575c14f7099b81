import type { ProcessId } from '../../../../kit/index.ts'
import { add, type Box, boxAround, middleOf, unit } from '../../../../ui/index.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import type { PartProps } from '../picture-props.ts'
import type { Place } from '../stage/ground.ts'
import type { GossipLayout } from '../stage/layout.ts'

/** A place this many radii from a server, towards the middle of the clearing. */
function inFrontOf(own: Place, depth: number, { clearing }: GossipLayout) {
  if (clearing === null) return add(own, { x: 0, y: own.r })
  const { x, y } = middleOf(clearing)
  // Between the ellipse's normal and its radius, which keeps neighbours apart at the narrow ends.
  const towards = { x: own.x + (x - own.x) * (clearing.height / clearing.width) ** 0.6, y }
  return add(own, unit(own, towards), own.r * depth)
}

/** Unread mail lies where the arrows to its server end. */
export function mailPlace(id: ProcessId, layout: GossipLayout): Place {
  const own = layout.places.get(id) as Place
  return { ...inFrontOf(own, 2.05, layout), r: Math.max(10, own.r * 0.9) }
}

export const boxOfPlace = (place: Place): Box => boxAround(place, place.r, place.r)

/** The servers that believe a live server dead. */
export function mistakenIn({ servers }: PartProps['view']): ServerView[] {
  const isLive = (id: ProcessId) =>
    servers.some((one) => one.id === id && one.status !== 'down' && one.phase !== 'left')
  return servers.filter(({ believesDead }) => believesDead.some(isLive))
}
