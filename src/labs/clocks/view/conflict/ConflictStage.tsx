import { memo } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import { hueColor } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { bent, pathOf, type Room, type Spot } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'

import { type ClocksConfig, isLastWrite } from '../../protocol/config.ts'
import { versionsOf } from '../../protocol/conflicts.ts'
import type { ClocksView, FriendView } from '../../view-model/view-types.ts'
import { friendsAmong } from '../diagram/sheet.ts'
import { Calendar } from '../figures/Calendar.tsx'
import { Ground, House, partsOf, WallClock } from '../figures/House.tsx'
import { Labels, useLabelSize } from '../figures/Labels.tsx'
import { Letter } from '../figures/Letter.tsx'
import { leastStreet, type Street, streetIn } from '../figures/street.ts'
import { isOff, spanText, stampOf, timeOfDay } from '../figures/times.ts'
import { useNow } from '../figures/use-now.ts'
import { eventsOf } from '../order.ts'
import { describeFriend, hairOf, hidden, hueOf, isNote, keyOf, troubleOf } from '../words.ts'

import { Plans } from './Plans.tsx'
import { linkOf, plansOf } from './plans.ts'

type Props = LabProps<ClocksView> & { street: Street }

function planOf(room: Room, processes: readonly Standing[]) {
  const street = streetIn(room)
  return { ...street, spots: new Map(friendsAmong(processes).map((id, i) => [id, street.houses[i] as Spot])) }
}

/** Last write wins between two friends: each has a clock and a calendar, and their latest plans lie between them. */
export function ConflictStage(given: LabProps<ClocksView>) {
  const props = { ...given, at: useNow(given) }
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
      {!street.narrow && plans.length > 0 && <Postboxes street={street} />}
      <Ground street={street} />
      {view.friends.map((friend) => (
        <Home
          key={friend.id}
          {...props}
          friend={friend}
          hasLost={plans.some(({ event, fate }) => fate === 'lost' && event.friend === friend.id)}
        />
      ))}
      {plans.length === 0 ? (
        <>
          <Apart {...props} />
          <Quarrel {...props} />
        </>
      ) : (
        <Plans
          {...{ plans, street }}
          link={linkOf(plans, view)}
          dial={view.dial}
          clock={(world.config as ClocksConfig).stamp}
        />
      )}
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
  const config = world.config as ClocksConfig
  return (
    <Server id={id} label={describeFriend(friend, world)} status={status}>
      <House name={capitalize(id)} trouble={troubleOf(friend, world)} hue={hue} narrow={narrow} />
      <WallClock
        {...{ at, ahead, hue, narrow }}
        dial={view.dial}
        isUnused={config.stamp === 'lamport' && isLastWrite(config)}
      />
      <Person
        x={-way * half * (narrow ? 0.72 : 0.6)}
        y={ground}
        size={narrow ? 64 : 176}
        hue={status === 'up' ? hue : null}
        hair={hairOf(id)}
        facing={way < 0 ? 'right' : 'left'}
        mood={hasLost ? 'worried' : plan === undefined ? 'calm' : 'happy'}
      />
      <Calendar
        x={way * half * (narrow ? 0.27 : 0.38)}
        {...(narrow ? { y: 44, width: 100, height: 56 } : { y: 124, width: 160, height: 112 })}
        day={plan?.value.slice(0, 10) ?? '?'}
        color={hueColor(plan === undefined ? null : hueOf(plan.writer))}
      />
    </Server>
  )
}

/** The difference between the two clocks, on a line from one to the other. */
function Apart({ view: { friends, dial }, street: { middle, houses, narrow } }: Props) {
  const apart = (friends[1]?.ahead ?? 0) - (friends[0]?.ahead ?? 0)
  if (narrow || !isOff(apart, dial)) return null
  const half = middle.width / 2 - 16
  return (
    <g transform={`translate(${middle.x + middle.width / 2} ${houses[0].y + partsOf(false).clock})`}>
      <path
        className="clocks-line"
        d={`M${16 - half}-12l-16 12 16 12m-16-12H${half}m-16-12l16 12-16 12`}
        stroke="#e9a908"
        strokeWidth={5}
      />
      <rect x={-130} y={-34} width={260} height={68} rx={34} fill="var(--gold-soft)" />
      <text className="clocks-figure mid" dy="0.36em" style={{ fontSize: 30 }}>
        {spanText(apart, dial)} apart
      </text>
    </g>
  )
}

/** Before the first plan: what each friend takes for the time. */
function Quarrel({ view: { friends, dial }, at, street: { middle, narrow } }: Props) {
  const times = friends.map(({ ahead }) => timeOfDay(at + ahead, dial))
  return friends.map(({ id }, i) => (
    <Bubble
      key={id}
      to={{ x: middle.x + (i === 0 ? 0 : middle.width), y: middle.y + (narrow ? 84 + i * 90 : 420) }}
      side={i === 0 ? 'right' : 'left'}
      title={`${i === 0 ? 'It' : times[0] === times[1] ? 'Yes, it' : 'No, it'} is ${times[i]}.`}
      size={narrow ? 18 : middle.width > 600 ? 24 : 18}
      hue={hueOf(id)}
    />
  ))
}

/** The way of a letter from the left house to the right one. */
function routeOf({ middle: { x, y, width }, ground, narrow }: Street) {
  if (narrow) return bent({ x: x + 70, y: y + 18 }, { x: x + width - 70, y: y + 18 }, 0)
  return bent({ x: x + 70, y: ground - 74 }, { x: x + width - 70, y: ground - 74 }, 0.03)
}

const Postboxes = memo(function Postboxes({ street }: { street: Street }) {
  const { middle, ground } = street
  return (
    <>
      <path
        className="clocks-line"
        d={pathOf(routeOf(street))}
        stroke="var(--line-strong)"
        strokeWidth={4}
        strokeDasharray="1 12"
      />
      {['alice', 'ben'].map((id, i) => (
        <g key={id} transform={`translate(${i === 0 ? middle.x + 30 : middle.x + middle.width - 30} ${ground})`}>
          <rect x={-5} y={-60} width={10} height={60} fill="var(--line-strong)" />
          <path d="M-27-60v-28a27 25 0 0 1 54 0v28q0 6-6 6h-42q-6 0-6-6z" fill={hueColor(hueOf(id))} />
          <rect x={-15} y={-92} width={30} height={7} rx={3.5} fill="var(--panel)" />
        </g>
      ))}
    </>
  )
})

function Mail({ view, world, at, street, size }: Props & { size: number }) {
  const clock = (world.config as ClocksConfig).stamp
  return world.flights.filter(isNote).map(({ id, from, sentAt, arrivesAt }) => {
    const share = Math.min(1, (at - sentAt) / Math.max(1, arrivesAt - sentAt))
    const sender = view.friends.find((friend) => friend.id === from)
    const sent = sender?.events.findLast(({ kind, trueAt }) => kind === 'told' && trueAt <= sentAt + 1)
    const plan = eventsOf(view).findLast(
      (one) =>
        one.kind === 'decided' &&
        one.values[0] === sent?.values[0] &&
        one.lost.length === 0 &&
        one.trueAt <= sentAt + 1,
    )
    return (
      <Letter
        key={id}
        {...routeOf(street)(0.5 + (sender === view.friends[0] ? 1 : -1) * (share - 0.5) * 0.6)}
        text={
          plan === undefined ? 'no plan' : `${plan.values.join().slice(0, 10)} · ${stampOf(plan, clock, view.dial)}`
        }
        color={hueColor(hueOf(from))}
        size={street.narrow ? size : size + 2}
      />
    )
  })
}
