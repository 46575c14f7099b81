import { memo, useCallback } from 'react'
import { capitalize } from '../../../../kit/text.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import type { Standing } from '../../../../ui/stage/layout.ts'
import { inset, type Plan, type Room, type Spot } from '../../../../ui/stage/scene/plan.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { Server } from '../../../../ui/stage/scene/Server.tsx'
import { Card, StatusBadge } from '../../../../ui/stage/scene/shapes.tsx'
import { aheadText } from '../../narration/labels.ts'
import type { ClocksView, FriendView, TimeServerView } from '../../view-model/view-types.ts'
import { Ground, House, partsOf, WallClock } from '../figures/House.tsx'
import { Labels, useLabelSize } from '../figures/Labels.tsx'
import { leastStreet, type Street, streetIn } from '../figures/street.ts'
import { errorText, isOff, spanText, timeOfDay } from '../figures/times.ts'
import { useNow } from '../figures/use-now.ts'
import { Watch } from '../figures/Watch.tsx'
import { chosenFriend } from '../FriendChoice.tsx'
import { describeFriend, hairOf, hidden, troubleOf } from '../words.ts'
import { Exchange, heightOf, legsOf } from './Exchange.tsx'
import { disagree, Intervals } from './Intervals.tsx'

import { readingsText, Sum } from './Sum.tsx'
import { FRIEND, SERVER } from './trips.ts'

type Owner = FriendView | TimeServerView
type Props = LabProps<ClocksView> & {
  street: Street
  friend: FriendView
  server: TimeServerView | undefined
  size: number
}

/** The height of the rows of small clocks for everybody who is not in a house. */
const rowsOf = (others: number, narrow: boolean) => Math.ceil(others / (narrow ? 5 : 7)) * (narrow ? 44 : 64)

/** One friend's latest exchange with one time server, and what the friend concludes. A click on a small clock shows its owner. */
export function NtpStage(given: LabProps<ClocksView>) {
  const props = { ...given, at: useNow(given) }
  const { view, selected } = props
  const friend = chosenFriend(props)
  const server = view.timeServers.find(({ id }) => id === selected) ?? view.timeServers[0]
  const [left, right] = [friend.id, server?.id]
  const others = view.friends.length - 1 + Math.max(0, view.timeServers.length - 1)
  const plan = useCallback((room: Room, all: readonly Standing[]) => planOf(room, all, [left, right]), [left, right])
  const least = useCallback(
    (narrow: boolean) => ({ ...leastStreet(narrow), height: leastStreet(narrow).height + rowsOf(others, narrow) }),
    [others],
  )
  return (
    <Scene
      {...props}
      label="Clocks and time servers"
      className="clocks-stage"
      message={hidden}
      cuts="none"
      {...{ plan, least }}
    >
      {(street) => <Picture {...props} {...{ street, friend, server }} />}
    </Scene>
  )
}

function planOf(room: Room, processes: readonly Standing[], housed: readonly (string | undefined)[]): Street & Plan {
  const { narrow, width } = room
  const others = processes.filter(({ id, beside }) => beside === null && !housed.includes(id))
  const street = streetIn(room, rowsOf(others.length, narrow))
  const [row, columns] = [rowsOf(1, narrow), Math.min(others.length, narrow ? 5 : 7)]
  const cell = Math.min(220, (width - 16) / columns)
  const top = (room.height - leastStreet(narrow).height - rowsOf(others.length, narrow)) / 2
  const spots = new Map<string, Spot>()
  for (const [i, id] of housed.entries()) if (id !== undefined) spots.set(id, street.houses[i] as Spot)
  for (const [i, { id }] of others.entries()) {
    const [x, y] = [width / 2 + ((i % columns) - (columns - 1) / 2) * cell, top + (Math.floor(i / columns) + 0.5) * row]
    spots.set(id, { x, y, width: cell - 12, height: row - 14 })
  }
  return { ...street, spots }
}

function Picture(given: Omit<Props, 'size'>) {
  const { view, world, at, street, friend, server } = given
  const { narrow } = street
  const props = { ...given, size: useLabelSize(narrow, given.scale) }
  return (
    <Labels size={props.size}>
      <Ground street={street} />
      {[...view.friends, ...view.timeServers].map((owner: Owner) => {
        const { id, status, ahead } = owner
        const isFriend = 'notes' in owner
        const [hue, trouble] = [isFriend ? 1 : 3, troubleOf(owner, world)]
        const name = isFriend ? capitalize(id) : view.timeServers.length === 1 ? 'Time server' : id
        return (
          <Server
            key={id}
            {...{ id, status }}
            label={isFriend ? describeFriend(owner, world) : `${id}, time server, ${aheadText(ahead)}`}
          >
            {owner === friend || owner === server ? (
              <>
                <House {...{ name, trouble, hue, narrow }} isStation={!isFriend} />
                <WallClock {...{ at, ahead, hue, narrow }} dial={view.dial} />
                {isFriend ? <Asker {...props} /> : <Racks narrow={narrow} />}
              </>
            ) : (
              <SmallClock {...props} {...{ owner, name, trouble }} />
            )}
          </Server>
        )
      })}
      <Middle {...props} />
    </Labels>
  )
}

function exchangeOf({ friend, server }: Props) {
  const asking = friend.asking.find((one) => one.server === server?.id)
  return { asking, done: asking === undefined ? friend.exchanges.find((one) => one.server === server?.id) : undefined }
}

/** The friend, and what it can know. */
function Asker(props: Props) {
  const { friend, street, view, size } = props
  const { ground, half } = partsOf(street.narrow)
  const { asking, done } = exchangeOf(props)
  const [asked = '', , , heard = ''] = ((done ?? asking)?.shown ?? []).map((time) =>
    timeOfDay(time, view.dial).slice(5),
  )
  const waited = done && `I waited ${spanText(done.sample.delay, view.dial)}.`
  const exact = waited ? `I asked at ${asked} and heard at ${heard}, so ${waited}` : `I asked at ${asked} by my clock.`
  const text = view.dial.isSlow && asked !== '' ? exact : (waited ?? 'Is my clock right?')
  return (
    <>
      <Person
        x={street.narrow ? 0 : -half * 0.62}
        y={ground}
        size={street.narrow ? 68 : 176}
        hue={friend.status === 'up' ? 1 : null}
        hair={hairOf(friend.id)}
        facing="right"
        mood={done === undefined ? 'calm' : isOff(friend.ahead, view.dial) ? 'calm' : 'happy'}
      />
      {!street.narrow && friend.status === 'up' && (
        <Bubble
          to={{ x: -52, y: 150 }}
          side="right"
          text={text}
          size={size}
          maxWidth={size > 19 ? 214 : 200}
          shift={size > 19 ? 24 : 8}
        />
      )}
    </>
  )
}

const Racks = memo(function Racks({ narrow }: { narrow: boolean }) {
  return (
    <g transform={`translate(0 ${partsOf(narrow).ground}) scale(${narrow ? 0.4 : 1})`}>
      {[-112, 8].map((x) => (
        <g key={x} transform={`translate(${x} -164)`}>
          <path d="M0 164V14q0-14 14-14h76q14 0 14 14v150z" fill={SERVER} />
          {[14, 50, 86, 122].map((y) => (
            <g key={y}>
              <rect x={12} y={y} width={80} height={27} rx={6} fill="var(--green-soft)" />
              <rect x={21} y={y + 11} width={38} height={5} rx={2.5} fill={SERVER} opacity={0.35} />
              <circle cx={78} cy={y + 13.5} r={4.5} fill={SERVER} />
            </g>
          ))}
        </g>
      ))}
    </g>
  )
})

function SmallClock(props: Props & { owner: Owner; name: string; trouble: string | null }) {
  const { owner, name, trouble, at, view, street, size } = props
  const [x, r] = street.narrow ? [-36, 10] : [-58, 23]
  const error = errorText(owner.ahead, view.dial)
  return (
    <g transform={`translate(${x} 0)`}>
      <Watch r={r} now={at} ahead={owner.ahead} color={'notes' in owner ? FRIEND : SERVER} isSlow={view.dial.isSlow} />
      <StatusBadge status={owner.status} x={r * 0.8} y={-r * 0.8} r={9} />
      <text className="clocks-label clocks-strong" x={r * 1.4} y={-size * 0.2}>
        {name}
      </text>
      <text className="clocks-label" x={r * 1.4} y={size * 0.95}>
        {trouble ??
          (street.narrow ? error.replace(/(.*) (.*) fast/, '+$1$2').replace(/(.*) (.*) slow/, '−$1$2') : error)}
      </text>
    </g>
  )
}

function Middle(props: Props) {
  const { view, world, at, street, friend, server, size } = props
  const { middle: box, narrow, ground } = street
  const { asking, done } = exchangeOf(props)
  const readings = asking ?? done
  if (readings === undefined) return null
  const flight = world.flights.findLast(({ type, from, to }) =>
    readings.trueAt.length === 1
      ? type === 'TimeRequest' && from === friend.id && to === server?.id
      : type === 'TimeReply' && from === server?.id && to === friend.id,
  )
  const name = capitalize(friend.id)
  const shared = { narrow, name, readings, dial: view.dial }
  const width = Math.min(box.width - (narrow ? 8 : 24), 540)
  const { latency } = world.network
  const legs = legsOf(readings, flight, at, latency.type === 'constant' ? latency.value : Infinity)
  const height = heightOf(legs.whole, view.dial, narrow)
  const x = box.x + (box.width - width) / 2
  const y = box.y + (narrow ? 20 : 36 + (270 - height) / 2)
  const slopes = narrow ? { x, y, width, height } : { x: x + 78, y, width: width - 78 - 84, height }
  const card = { x, width, ...(narrow ? { y: box.y + 162, height: 100 } : { y: y + height + 58, height: 160 }) }
  const { estimate } = friend
  const isAtDoor = flight?.type === 'TimeReply' && flight.arrivesAt - at < (flight.arrivesAt - flight.sentAt) / 10
  return (
    <>
      <Exchange {...shared} {...{ size, flight, at, legs }} box={slopes} />
      {estimate !== null && disagree(estimate) ? (
        <>
          <Card {...card} rx={20} />
          <Intervals estimate={estimate} name={name} box={inset(card, 24, 10)} />
        </>
      ) : (
        (done !== undefined || isAtDoor) && <Sum {...shared} size={size} box={card} />
      )}
      {done !== undefined && !view.dial.isSlow && !narrow && (
        <text className="clocks-label mid" x={box.x + box.width / 2} y={ground + 36}>
          {readingsText(done)}
        </text>
      )}
    </>
  )
}
