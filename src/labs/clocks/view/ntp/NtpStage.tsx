import { capitalize, timerOf } from '../../../../kit/index.ts'
import {
  Countdown,
  type LabProps,
  type Layout,
  Machine,
  Person,
  type Placed as Standing,
  type Room,
  Scene,
  Server,
  type Spot,
  StagePart,
  StatusBadge,
  useIsFreePlay,
  useLayout,
} from '../../../../ui/index.ts'
import { aheadText } from '../../narration/labels.ts'
import type { ClocksView, FriendView, TimeServerView } from '../../view-model/view-types.ts'
import { Board } from '../figures/Board.tsx'
import { House, Name } from '../figures/House.tsx'
import { leastStreet, OWN_MAIL, streetGap, streetIn } from '../figures/street.ts'
import { isOff } from '../../view-model/times.ts'
import { Town } from '../figures/Town.tsx'
import { useNow } from '../figures/use-now.ts'
import { Watch } from '../figures/Watch.tsx'
import { chosenFriend } from '../FriendChoice.tsx'
import { describeFriend, troubleOf } from '../../view-model/words.ts'
import { Drift } from './Drift.tsx'
import { Exchange, heightOf, legsOf } from './Exchange.tsx'
import { disagree, IntervalsBoard } from './Intervals.tsx'

import { readingsText, Sum } from './Sum.tsx'
import { FRIEND, SERVER } from './trips.ts'
import { type Look, lookOf, type Street } from './look.ts'
import { LabelSize, useLabelSize, Words } from '../figures/Labels.tsx'

type Owner = FriendView | TimeServerView
type Props = LabProps<ClocksView> & {
  street: Street
  friend: FriendView
  server: TimeServerView | undefined
  size: number
}

/** The height of the rows of small clocks for everybody who is not in a house. */
const rowsOf = (others: number, look: Look) => Math.ceil(others / look.others.columns) * look.others.row

/** One friend's latest exchange with one time server, and what the friend concludes. A click on a small clock shows its owner. */
export function NtpStage(given: LabProps<ClocksView>) {
  const props = { ...given, at: useNow(given) }
  const { view, selected } = props
  const friend = chosenFriend(props)
  const server = view.timeServers.find(({ id }) => id === selected) ?? view.timeServers[0]
  const others = view.friends.length - 1 + Math.max(0, view.timeServers.length - 1)
  const layout = useLayout(layoutOf, [friend.id, server?.id])
  const least = (narrow: boolean) => {
    const street = leastStreet(narrow)
    return { ...street, height: street.height + rowsOf(others, lookOf(narrow)) }
  }
  return (
    <Scene {...props} {...OWN_MAIL} label="Clocks and time servers" {...{ layout, least }} under={town}>
      {(street) => <Picture {...props} {...{ street, friend, server }} />}
    </Scene>
  )
}

const town = (street: Street & Layout) => <Town street={street} sky="evening" />

function layoutOf(room: Room, housed: (string | undefined)[], processes: readonly Standing[]): Street & Layout {
  const { width } = room
  const look = lookOf(room.narrow)
  const others = processes.filter(({ id, beside }) => beside === null && !housed.includes(id))
  const street = streetIn(room, rowsOf(others.length, look))
  const row = rowsOf(1, look)
  const columns = Math.min(others.length, look.others.columns)
  const cell = Math.min(220, (width - 16) / columns)
  const top = street.ground + look.others.top
  const spots = new Map<string, Spot>()
  for (const [i, id] of housed.entries()) if (id !== undefined) spots.set(id, street.houses[i] as Spot)
  for (const [i, { id }] of others.entries()) {
    const x = width / 2 + ((i % columns) - (columns - 1) / 2) * cell
    const y = top + (Math.floor(i / columns) + 0.5) * row
    spots.set(id, { x, y, width: cell - 12, height: row - 14 })
  }
  const ground = street.ground + (room.narrow ? 0 : 6)
  return { ...street, look, spots, gaps: others.length > 0 ? [] : streetGap({ ...street, ground }, processes) }
}

function Picture(given: Omit<Props, 'size'>) {
  const { view, world, at, street, friend, server } = given
  const { look } = street
  const props = { ...given, size: useLabelSize(given.scale) }
  // The time server stands in the archway of its tower.
  const keeper = { ...look.server, y: 2 - look.server.size / 2 }
  return (
    <LabelSize value={props.size}>
      <Middle {...props} />
      <NextPoll {...props} />
      <StagePart name="drift" usually={false}>
        <Drift box={street.middle} name={capitalize(friend.id)} at={at} ahead={friend.ahead} />
      </StagePart>
      {[...view.friends, ...view.timeServers].map((owner: Owner) => {
        const { id, ahead } = owner
        const isFriend = 'notes' in owner
        const hue = isFriend ? 1 : 3
        const trouble = troubleOf(owner, world)
        const name = isFriend ? capitalize(id) : view.timeServers.length === 1 ? 'Time server' : id
        const label = isFriend ? describeFriend(owner, world) : `${id}, time server, ${aheadText(ahead)}`
        const { build } = isFriend ? look.friend : look.server
        return (
          <Server key={id} id={id} label={label}>
            {owner === friend || owner === server ? (
              <g transform={`translate(0 ${street.houses[0].height / 2})`}>
                <House {...{ build, at, ahead, hue }} size={props.size} dial={view.dial} />
                {isFriend ? (
                  <Asker {...props} />
                ) : (
                  <Machine {...keeper} color={SERVER} fontSize={Math.max(22, props.size)} face="happy" />
                )}
                <Name {...look.name} x={isFriend ? look.name.x : 0} {...{ name, trouble, hue }} />
              </g>
            ) : (
              <SmallClock {...props} {...{ owner, name, trouble }} />
            )}
          </Server>
        )
      })}
    </LabelSize>
  )
}

/** Between two exchanges, the time until the friend asks again. A story asks when its reader does. */
function NextPoll({ world, friend, street, size }: Props) {
  const isShown = useIsFreePlay()
  if (!isShown || !street.look.hasRemarks) return null
  // It grows upwards, because the stage ends below it.
  return (
    <g transform={`translate(${street.houses[0].x} ${street.ground + 48}) scale(${size / 14})`}>
      <Countdown timer={timerOf(world, friend.id, 'poll')} text="next poll" x={0} y={-30} />
    </g>
  )
}

function exchangeOf({ friend, server }: Props) {
  const asking = friend.asking.find((one) => one.server === server?.id)
  return { asking, done: asking === undefined ? friend.exchanges.find((one) => one.server === server?.id) : undefined }
}

function Asker(props: Props) {
  const { friend, street, view } = props
  const { done } = exchangeOf(props)
  const { x, size } = street.look.friend
  const mood = done === undefined ? 'calm' : isOff(friend.ahead, view.dial) ? 'worried' : 'happy'
  return <Person {...{ x, size, mood }} y={4} hue={friend.status === 'up' ? 1 : null} who={friend.id} facing="right" />
}

function SmallClock(props: Props & { owner: Owner; name: string; trouble: string | null }) {
  const { owner, name, trouble, at, view, street, size } = props
  const { x, r } = street.look.others
  const error = street.look.errorText(owner.ahead, view.dial)
  return (
    <g transform={`translate(${x} 0)`}>
      <Watch r={r} now={at} ahead={owner.ahead} color={'notes' in owner ? FRIEND : SERVER} isSlow={view.dial.isSlow} />
      <StatusBadge status={owner.status} x={r * 0.8} y={-r * 0.8} r={9} />
      <Words text={name} x={r * 1.4} y={-size * 0.2 - 6} anchor="start" />
      <Words text={trouble ?? error} x={r * 1.4} y={size * 0.95 - 6} anchor="start" isDim />
    </g>
  )
}

function Middle(props: Props) {
  const { view, world, at, street, friend, server, size } = props
  const { middle: box, look } = street
  const { asking, done } = exchangeOf(props)
  const readings = asking ?? done
  const flight = world.flights.findLast(({ type, from, to }) =>
    readings?.trueAt.length === 1
      ? type === 'TimeRequest' && from === friend.id && to === server?.id
      : type === 'TimeReply' && from === server?.id && to === friend.id,
  )
  const { latency } = world.network
  const legs = readings && legsOf(readings, flight, at, latency.type === 'constant' ? latency.value : Infinity)
  const name = capitalize(friend.id)
  const { dial } = view
  const { estimate } = friend
  const isAtDoor = flight?.type === 'TimeReply' && flight.arrivesAt - at < (flight.arrivesAt - flight.sentAt) / 20
  const { margin, top } = look.slopes
  const slopes = { x: box.x + margin, y: box.y + top, width: box.width - 2 * margin }
  const board = look.board(street, size)
  const { width } = board
  return (
    <>
      {readings && legs && (
        <StagePart name="exchange">
          <Exchange
            {...{ look, name, readings, dial, size, flight, at, legs }}
            box={{ ...slopes, height: heightOf(legs.whole, dial, look) }}
          />
        </StagePart>
      )}
      <StagePart name="board">
        <Board box={board} legs={look.boardLegs}>
          {estimate !== null && disagree(estimate) ? (
            <IntervalsBoard {...{ estimate, name, board, size }} />
          ) : (
            <Sum {...{ look, dial, width }} readings={done ?? (isAtDoor ? asking : undefined)} height={board.height} />
          )}
        </Board>
      </StagePart>
      {done !== undefined && !dial.isSlow && look.hasRemarks && (
        <Words text={readingsText(done)} x={box.x + box.width / 2} y={slopes.y + 350} isDim />
      )}
    </>
  )
}
