import { useCallback } from 'react'
import { MS } from '../../../../base/units.ts'
import { capitalize } from '../../../../kit/text.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import type { Box } from '../../../../ui/stage/geometry.ts'
import type { Standing } from '../../../../ui/stage/layout.ts'
import type { Plan, Room, Spot } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import { aheadText } from '../../narration/labels.ts'
import type { ClocksView, FriendView, TimeServerView } from '../../view-model/view-types.ts'
import { chosenFriend } from '../FriendChoice.tsx'
import { describeFriend, isCutOff } from '../words.ts'
import { Exchange, FRIEND, millis, SERVER } from './Exchange.tsx'
import { Result } from './Result.tsx'
import { Watch } from './Watch.tsx'

interface NtpPlan extends Plan {
  /** The radius of a watch, and whether its words are below it rather than beside it. */
  r: number
  stacked: boolean
  /** Where the key to the watches goes; null without room for it. */
  keyAt: number | null
  frame: Box
  card: Box
}

const hidden = () => null

/** Everybody's watch, one friend's latest exchange with a time server, and what the friend concludes. */
export function NtpStage(props: LabProps<ClocksView>) {
  const { view, world, selected, at } = props
  const friend = chosenFriend(props)
  const server = view.timeServers.find(({ id }) => id === selected) ?? view.timeServers[0]
  const done = friend.exchanges.find((one) => one.server === server?.id)
  const asking = friend.asking.find((one) => one.server === server?.id)
  const count = view.friends.length + view.timeServers.length
  const least = useCallback(
    (narrow: boolean) =>
      narrow ? { width: 360, height: count > 7 ? 540 : 440 } : { width: Math.max(820, 70 * count), height: 360 },
    [count],
  )
  return (
    <Scene
      {...props}
      label="Watches and time servers"
      className="clocks-stage"
      plan={planOf}
      message={hidden}
      cuts="none"
      least={least}
    >
      {(plan, room) => (
        <>
          {[...view.friends, ...view.timeServers].map((owner: FriendView | TimeServerView) => (
            <Clock
              key={owner.id}
              {...{ owner, plan, at }}
              name={'notes' in owner ? capitalize(owner.id) : owner.id}
              label={
                'notes' in owner ? describeFriend(owner, world) : `${owner.id}, time server, ${aheadText(owner.ahead)}`
              }
              color={owner === friend ? FRIEND : owner === server ? SERVER : 'var(--dim)'}
              isCut={isCutOff(owner.id, world)}
            />
          ))}
          {plan.keyAt !== null && (
            <text className="note mid" x={room.width / 2} y={plan.keyAt}>
              One turn is one second. A red wedge is a clock’s error, dashed once NTP has corrected it.
            </text>
          )}
          <Exchange
            box={plan.frame}
            friend={friend.id}
            server={server?.id}
            readings={asking ?? done}
            flights={world.flights}
            at={at}
          />
          <Result
            box={plan.card}
            friend={friend}
            exchange={asking === undefined ? done : undefined}
            narrow={room.narrow}
          />
        </>
      )}
    </Scene>
  )
}

function planOf({ width, height, narrow }: Room, processes: readonly Standing[]): NtpPlan {
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const margin = narrow ? 6 : 20
  const rows = Math.ceil(ids.length / Math.floor((width - 2 * margin) / (narrow ? 49 : 62)))
  const columns = Math.ceil(ids.length / rows)
  const cell = Math.min(210, (width - 2 * margin) / columns)
  const isTall = !narrow && height > 500
  const stacked = cell < 185
  const r = stacked ? Math.min(isTall ? 30 : 19, cell * 0.38) : isTall ? 36 : 28
  const row = 2 * r + (stacked ? 46 : 16)
  const left = (width - cell * columns) / 2
  const spot = (i: number): Spot => ({
    x: left + ((i % columns) + 0.5) * cell,
    y: 6 + (Math.floor(i / columns) + 0.5) * row,
    width: cell - 12,
    height: row - 12,
  })
  const top = 12 + rows * row + (isTall ? 30 : 0)
  const all = { x: margin, y: top, width: width - 2 * margin, height: height - top - 10 }
  const aside = narrow ? Math.min(190, all.height * 0.42) : width > 1150 ? 380 : 300
  return {
    spots: new Map(ids.map((id, i) => [id, spot(i)])),
    r,
    stacked,
    keyAt: isTall ? top - 16 : null,
    frame: narrow ? { ...all, height: all.height - aside - 6 } : { ...all, width: all.width - aside - 16 },
    card: narrow
      ? { ...all, y: top + all.height - aside, height: aside }
      : { ...all, x: width - margin - aside, width: aside },
  }
}

interface ClockProps {
  owner: FriendView | TimeServerView
  plan: NtpPlan
  at: number
  name: string
  label: string
  color: string
  isCut: boolean
}

function Clock({ owner, plan: { r, stacked }, at, name, label, color, isCut }: ClockProps) {
  const { id, status, ahead } = owner
  const was =
    'correction' in owner && Math.abs(ahead) < MS && Math.abs(owner.correction) > 10 * MS ? -owner.correction : 0
  const error = aheadText(ahead)
  const brief = error.replace(/(.*) ahead/, '+$1').replace(/(.*) behind/, '−$1')
  const says =
    status === 'up' ? (isCut ? 'cut off' : stacked ? (r < 20 ? brief.replace(' ms', 'ms') : brief) : error) : status
  const dial = stacked ? { x: 0, y: -19 } : { x: r - 88, y: 0 }
  return (
    <Server id={id} label={label} status={status}>
      <g transform={`translate(${dial.x} ${dial.y})`}>
        <Watch r={r} now={at} ahead={ahead} was={was} color={color} />
        <StatusBadge status={status} x={r * 0.8} y={-r * 0.8} r={9} />
      </g>
      <g
        transform={stacked ? `translate(0 ${r})` : `translate(${dial.x + r + 10} -3)`}
        textAnchor={stacked ? 'middle' : 'start'}
      >
        <text
          className="name"
          style={{ fontSize: stacked ? 15 : 21, fill: color === 'var(--dim)' ? 'var(--ink)' : color }}
        >
          {name}
        </text>
        <text
          className="note"
          y={stacked ? 17 : 20}
          style={stacked && r < 20 ? { letterSpacing: '-0.05em' } : undefined}
        >
          {says}
        </text>
        {was !== 0 && !stacked && r > 30 && (
          <text className="note" y={38} style={{ fill: 'var(--bad)' }}>
            was {was > 0 && '+'}
            {millis(was)} ms
          </text>
        )}
      </g>
    </Server>
  )
}
