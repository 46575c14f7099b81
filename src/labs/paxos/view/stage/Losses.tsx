import type { Fallen } from '../../../../kit/index.ts'
import { pathOf, Stroke, Tag } from '../../../../ui/index.ts'
import type { IslandProps } from './frame.ts'
import { routeOf, wordsOf } from './messages.ts'

/** With more lost messages than this, their crosses stand alone. */
const MOST = 2
/** A cross has faded after this many microseconds. */
const SHOWN = 40_000

/** Names the cross that marks a dropped message, and shows where it was going. */
export function Losses({ view, world, frame, now }: IslandProps & { now: number }) {
  const ids = view.servers.map(({ id }) => id)
  const isShown = ({ why, from, to, endsAt }: Fallen) =>
    why === 'dropped' && ids.includes(from) && ids.includes(to) && now >= endsAt && now < endsAt + SHOWN
  const dropped = world.lost.filter(isShown)
  if (dropped.length > MOST) return null
  return dropped.map((flight) => {
    const { id, sentAt, arrivesAt, endsAt } = flight
    const route = routeOf(frame, view.mode, ids, flight)
    const share = Math.min(1, (endsAt - sentAt) / (arrivesAt - sentAt))
    const text = frame.isTight ? 'lost' : `“${wordsOf(flight)}” lost`
    const { x, y } = route(share)
    const side =
      route(1).x < route(0).x ? ({ x: x - 14, anchor: 'end' } as const) : ({ x: x + 14, anchor: 'start' } as const)
    return (
      <g key={id}>
        <Stroke d={pathOf(route, share, 1)} color="var(--fault)" width={2.5} dash="1 7" />
        <Tag text={text} {...side} y={y} size={15} color="var(--fault)" hollow />
      </g>
    )
  })
}
