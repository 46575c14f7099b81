import { memo } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { bent, pathOf, type Room, type Spot } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Card } from '../../../../ui/stage/scene/shapes.tsx'
import type { ClocksConfig } from '../../protocol/config.ts'
import { versionsOf } from '../../protocol/conflicts.ts'
import type { ClocksView, FriendView } from '../../view-model/view-types.ts'
import { friendsAmong } from '../diagram/sheet.ts'
import { Ground, House, partsOf, WallClock } from '../figures/House.tsx'
import { Labels, useLabelSize } from '../figures/Labels.tsx'
import { Letter } from '../figures/Letter.tsx'
import { leastStreet, type Street, streetIn } from '../figures/street.ts'
import { describeFriend, hairOf, hidden, hueOf, isNote, keyOf, troubleOf } from '../words.ts'
import { Plans } from './Plans.tsx'
import { plansOf } from './plans.ts'

type Props = LabProps<ClocksView> & { street: Street }

function planOf(room: Room, processes: readonly Standing[]) {
  const street = streetIn(room)
  return { ...street, spots: new Map(friendsAmong(processes).map((id, i) => [id, street.houses[i] as Spot])) }
}

/** Last write wins between two friends: each has a clock and a calendar, and their latest plans lie between them. */
export function ConflictStage(props: LabProps<ClocksView>) {
  return (
    <Scene
      {...props}
      label="Two friends, their clocks and their plans"
      className="clocks-stage"
      plan={planOf}
      message={hidden}
      cuts="none"
      least={leastStreet}
    >
      {(street) => <Neighbours {...props} street={street} />}
    </Scene>
  )
}

function Neighbours(props: Props) {
  const { view, world, street } = props
  const size = useLabelSize(street.narrow, props.scale)
  const plans = plansOf(view)
  return (
    <Labels size={size}>
      {!street.narrow && <Postboxes street={street} />}
      <Ground street={street} />
      {view.friends.map((friend) => (
        <Home
          key={friend.id}
          {...props}
          friend={friend}
          hasLost={plans.some(({ event, fate }) => fate === 'lost' && event.friend === friend.id)}
        />
      ))}
      <Plans {...{ plans, view, street }} clock={(world.config as ClocksConfig).stamp} />
      <Mail {...props} size={size} />
    </Labels>
  )
}

function Home({
  view,
  world,
  at,
  street: { narrow },
  friend,
  hasLost,
}: Props & { friend: FriendView; hasLost: boolean }) {
  const { id, status, ahead, notes } = friend
  const [plan] = versionsOf(notes, keyOf(view))
  const { ground, half } = partsOf(narrow)
  const way = id === view.friends[0]?.id ? -1 : 1
  const hue = hueOf(id)
  return (
    <Server id={id} label={describeFriend(friend, world)} status={status}>
      <House name={capitalize(id)} trouble={troubleOf(friend, world)} hue={hue} narrow={narrow} />
      <WallClock
        {...{ at, ahead, hue, narrow }}
        dial={view.dial}
        isUnused={(world.config as ClocksConfig).stamp === 'lamport'}
      />
      <Person
        x={way * half * (narrow ? 0.72 : 0.62)}
        y={ground}
        size={narrow ? 64 : 176}
        hue={status === 'up' ? hue : null}
        hair={hairOf(id)}
        facing={way < 0 ? 'right' : 'left'}
        mood={hasLost ? 'worried' : plan === undefined ? 'calm' : 'happy'}
      />
      <Calendar x={-way * half * (narrow ? 0.27 : 0.33)} day={plan?.value} writer={plan?.writer} narrow={narrow} />
    </Server>
  )
}

/** The plan that a friend holds, in the colour of its writer. */
const Calendar = memo(function Calendar(props: {
  x: number
  day: string | undefined
  writer: string | undefined
  narrow: boolean
}) {
  const { x, day, writer, narrow } = props
  const [width, height, head, y] = narrow ? [100, 56, 22, 44] : [176, 124, 42, 112]
  const color = hueColor(writer === undefined ? null : hueOf(writer))
  const r = head / 3
  return (
    <g transform={`translate(${x} ${y})`}>
      <Card x={-width / 2} y={0} width={width} height={height} rx={r} />
      <path
        d={`M${-width / 2} ${head}V${r}q0 ${-r} ${r} ${-r}H${width / 2 - r}q${r} 0 ${r} ${r}V${head}z`}
        fill={color}
      />
      {!narrow && <path className="clocks-line" d="M-58-8v16M58-8v16" stroke="var(--line-strong)" strokeWidth={7} />}
      <text className="clocks-label clocks-strong mid" y={head / 2} dy="0.38em" style={{ fill: 'var(--on-strong)' }}>
        Dinner
      </text>
      <text
        className="name mid"
        y={(head + height) / 2}
        dy="0.34em"
        style={{ fontSize: narrow ? 16 : 27, fill: color }}
      >
        {day?.slice(0, 10) ?? '?'}
      </text>
    </g>
  )
})

/** The way of a letter from the left house to the right one. */
function routeOf({ middle: { x, y, width }, ground, narrow }: Street) {
  if (narrow) return bent({ x: x + 70, y: y + 18 }, { x: x + width - 70, y: y + 18 }, 0)
  return bent({ x: x + 70, y: ground - 86 }, { x: x + width - 70, y: ground - 86 }, 0.06)
}

const Postboxes = memo(function Postboxes({ street }: { street: Street }) {
  const { middle, ground } = street
  const hill = (middle.width + 40) / 3
  return (
    <>
      <path
        d={`M${middle.x - 20} ${ground}v-34q${hill / 2} -56 ${hill} -8t${hill} -6t${hill} 8V${ground}z`}
        fill="var(--grey-soft)"
      />
      <path
        className="clocks-line"
        d={pathOf(routeOf(street))}
        stroke="var(--line-strong)"
        strokeWidth={4}
        strokeDasharray="1 12"
      />
      {['alice', 'ben'].map((id, i) => (
        <g
          key={id}
          transform={`translate(${i === 0 ? middle.x + 30 : middle.x + middle.width - 30} ${ground})`}
          stroke={hueColor(hueOf(id))}
          strokeWidth={3.5}
          strokeLinejoin="round"
          strokeLinecap="round"
        >
          <path d="M0 0v-56" strokeWidth={7} />
          <path d="M-26-56v-28a26 24 0 0 1 52 0v28zM-12-84h24" fill="var(--panel)" />
        </g>
      ))}
    </>
  )
})

function Mail({ view, world, at, street, size }: Props & { size: number }) {
  return world.flights.filter(isNote).map(({ id, from, sentAt, arrivesAt }) => {
    const share = Math.min(1, (at - sentAt) / Math.max(1, arrivesAt - sentAt))
    const sender = view.friends.find((friend) => friend.id === from)
    const sent = sender?.events.findLast(({ kind, trueAt }) => kind === 'told' && trueAt <= sentAt + 1)
    return (
      <Letter
        key={id}
        {...routeOf(street)(sender === view.friends[0] ? share : 1 - share)}
        text={sent?.values[0]?.slice(0, 10) ?? 'no plan'}
        color={hueColor(hueOf(from))}
        size={street.narrow ? size : size + 2}
      />
    )
  })
}
