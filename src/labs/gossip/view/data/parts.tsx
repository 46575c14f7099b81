import { useState } from 'react'
import {
  type Cell,
  type LabProps,
  type Layout,
  Machine,
  middleOf,
  Scene,
  Server,
  type Spot,
  usePicture,
} from '../../../../ui/index.ts'
import type { GossipConfig } from '../../protocol/config.ts'
import { givenState } from '../../protocol/given-state.ts'
import type { GossipView, ServerView } from '../../view-model/view-types.ts'
import { describeServer } from '../describe.ts'

/** A stage without scenery. */
export function PlainScene<P extends Layout>(props: Parameters<typeof Scene<P>>[0]) {
  return (
    <Scene<P>
      {...props}
      className="gossip-plain"
      under={(_, { width, height }) => <rect {...{ width, height }} fill="var(--stage)" />}
    />
  )
}

type RobotProps = { view: GossipView; server: ServerView; size: number; named?: boolean; spot?: Spot; label?: string }

/** A server at its spot. One that is not `named` leaves its name to the picture. */
export function Robot({ view, server, size, named, spot, label = describeServer(view, server.id) }: RobotProps) {
  const { id } = server
  return (
    <Server {...{ id, label }} {...(spot && { spot })}>
      <Machine size={size} text={named ? id : ''} color="var(--gossip-named)" face="calm" filled />
    </Server>
  )
}

/** The place of the server whose table is shown: the one clicked last, unless it is down. A beat shows the first. */
export function useHolder({ view, world, selected }: LabProps<GossipView>): number {
  const isFree = usePicture() === undefined
  const [clicked, setClicked] = useState(selected)
  if (selected !== null && selected !== clicked) setClicked(selected)
  const given = givenState(world.config as GossipConfig)
  const [firstGiven] = Object.keys((given?.counters ?? given)?.tables ?? {})
  const place = view.servers.findIndex(({ id, status }) => id === (clicked ?? firstGiven) && status !== 'down')
  const survivor = view.servers.findIndex(({ status }) => status !== 'down')
  return isFree ? Math.max(0, place, survivor) : 0
}

/** A row holds one server's belief, so its robot says no more than it shows. */
export const robotOf = (view: GossipView, server: ServerView): Cell => ({
  room: [2, 0],
  draw(box, size) {
    const r = Math.min(size, box.height * 0.34)
    const label = server.status === 'up' ? server.id : `${server.id}, ${server.status}`
    return <Robot {...{ view, server, label }} size={2 * r} spot={{ ...middleOf(box), r }} />
  },
})
