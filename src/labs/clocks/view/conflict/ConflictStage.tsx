import { capitalize } from '../../../../kit/index.ts'
import {
  bent,
  hueColor,
  type LabProps,
  type Layout,
  Person,
  type Placed as Standing,
  type Room,
  Scene,
  Server,
  type Spot,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import { type ClocksConfig, isLastWrite } from '../../protocol/config.ts'
import { versionsOf } from '../../protocol/conflicts.ts'
import type { ClocksView, FriendView } from '../../view-model/view-types.ts'
import { friendsAmong } from '../diagram/sheet.ts'
import { useEvents } from '../diagram/use-events.ts'
import { Postbox } from '../figures/Buildings.tsx'
import { Calendar } from '../figures/Calendar.tsx'
import { House, Name } from '../figures/House.tsx'
import { Letter } from '../figures/Letter.tsx'
import { OWN_MAIL, streetGap, streetIn } from '../figures/street.ts'
import { stampOf } from '../../view-model/times.ts'
import { Town } from '../figures/Town.tsx'
import { useNow } from '../figures/use-now.ts'
import { describeFriend, hueOf, isNote, keyOf, troubleOf } from '../../view-model/words.ts'
import { readingIn } from './Bound.tsx'
import { Counter } from './Counter.tsx'
import { Outside } from './Outside.tsx'
import { Plans } from './Plans.tsx'
import { allPlansOf, plansOf, verdictOn, withLatestStamps } from './shown-plans.ts'
import { endedWaits, waitOf } from './WaitBar.tsx'
import { lookOf, type Street } from './look.ts'
import { LabelSize, useLabelSize } from '../figures/Labels.tsx'

type Props = LabProps<ClocksView> & { street: Street }

function planOf(room: Room, processes: readonly Standing[]) {
  const street = streetIn(room)
  return {
    ...street,
    look: lookOf(room.narrow),
    gaps: streetGap(street, processes),
    spots: new Map(friendsAmong(processes).map((id, i) => [id, street.houses[i] as Spot])),
  }
}

const town = (street: Street & Layout) => <Town street={street} sky="sky" />

/** Last write wins between two friends: each has a clock and a calendar, and their latest plans hang between them. */
export function ConflictStage(props: LabProps<ClocksView>) {
  return (
    <Scene {...props} {...OWN_MAIL} label="Two friends, their clocks and their plans" layout={planOf} under={town}>
      {(street) => <Neighbours {...props} street={street} />}
    </Scene>
  )
}

function Neighbours(given: Props) {
  const config = given.world.config as ClocksConfig
  const isBounded = (usePicture() !== undefined || config.sync === 'none') && config.commitWait
  const hasBound = useShows('bound', false)
  const hasWaits = useShows('waits', false) && isBounded
  const hasNow = useShows('now', false)
  const props = { ...given, at: useNow(given), view: isBounded ? withLatestStamps(given.view) : given.view }
  const { view, street } = props
  const size = useLabelSize(props.scale)
  const events = useEvents(view)
  const plans = allPlansOf(view).slice(-street.look.plans)
  const rivals = plansOf(view)
  const losers = rivals.flatMap(({ event, fate }) => (fate === 'lost' ? event.friend : []))
  const clock = config.stamp
  const keepsAll = !isLastWrite(config)
  const verdict = keepsAll ? null : verdictOn(rivals, clock, view.dial)
  return (
    <LabelSize value={size}>
      <Plans
        {...{ plans, street, clock, size, keepsAll, isBounded }}
        reading={hasBound ? readingIn(view, props.at) : null}
        now={hasNow ? props.at : null}
        dial={view.dial}
        waits={hasWaits ? endedWaits(view, plans, props.at) : []}
        wait={clock === 'lamport' || hasBound ? null : waitOf(view, plans, props.at)}
        steps={clock === 'lamport' ? events.map(({ friend, lamport, kind }) => ({ friend, lamport, kind })) : []}
        label={verdict === null ? 'The latest plans' : `${verdict.title}. ${verdict.why}`}
      />
      {view.friends.map((friend) => (
        <Home key={friend.id} {...props} {...{ friend, size }} hasLost={losers.includes(friend.id)} />
      ))}
      {street.look.hasPost &&
        view.friends.map(({ id }, i) => (
          <Postbox key={id} x={routeOf(street)(i).x} y={street.ground} color={hueColor(hueOf(id))} />
        ))}
      <Mail {...props} size={size} />
      <Counter {...{ events, street, size }} />
      <Outside {...{ view, street, size }} at={props.at} />
    </LabelSize>
  )
}

function Home(props: Props & { friend: FriendView; hasLost: boolean; size: number }) {
  const { view, world, at, street, friend, hasLost, size } = props
  const { id, status, ahead, notes, events } = friend
  const { look, houses } = street
  const [plan, sibling] = versionsOf(notes, keyOf(view))
  const hue = hueOf(id)
  const trouble = troubleOf(friend, world)
  const unsettled = friend.waitsUntil !== null ? 'Locked' : sibling && 'Both'
  const day = unsettled ?? plan?.value.slice(0, 10) ?? '?'
  const color = hueColor(plan && !unsettled ? hueOf(plan.writer) : null)
  const inwards = id === view.friends[0]?.id ? 1 : -1
  const isLamport = (world.config as ClocksConfig).stamp === 'lamport'
  const reading = isLamport ? `time ${events.at(-1)?.lamport ?? 0}` : undefined
  return (
    <Server id={id} label={describeFriend(friend, world)}>
      <g transform={`translate(0 ${houses[0].height / 2})`}>
        <House build={look.build} {...{ at, ahead, hue, size, reading }} dial={view.dial} />
        <Calendar {...look.calendar} x={inwards * look.calendar.x} day={day} color={color} />
        <Person
          x={inwards * look.person.x}
          y={4}
          size={look.person.size}
          hue={status === 'up' ? hue : null}
          who={id}
          facing={inwards > 0 ? 'right' : 'left'}
          mood={hasLost ? 'worried' : plan === undefined ? 'calm' : 'happy'}
        />
        <Name {...look.name} x={inwards * look.name.x} name={capitalize(id)} {...{ trouble, hue }} />
      </g>
    </Server>
  )
}

/** The way of a letter from the left postbox to the right one. */
function routeOf({ middle: { x, width }, ground, look }: Street) {
  const margin = look.mail.margin
  const y = ground - look.mail.rise
  return bent({ x: x + margin, y }, { x: x + width - margin, y }, 0.04)
}

function Mail({ view, world, at, street, size }: Props & { size: number }) {
  return world.flights.filter(isNote).map(({ id, from, sentAt, arrivesAt }) => {
    const share = Math.min(1, (at - sentAt) / Math.max(1, arrivesAt - sentAt))
    const sender = view.friends.find((friend) => friend.id === from)
    const sent = sender?.events.findLast(({ kind, trueAt }) => kind === 'told' && trueAt <= sentAt + 1)
    // A letter that only returns the reader's own plan is drawn small and blank.
    const plan = sender?.events.findLast(({ kind, values }) => kind === 'decided' && values[0] === sent?.values[0])
    const isNews = plan !== undefined && street.look.hasPost
    return (
      <Letter
        key={id}
        {...routeOf(street)(sender === view.friends[0] ? share : 1 - share)}
        text={isNews ? plan.values.join().slice(0, 10) : ''}
        note={isNews ? stampOf(plan, (world.config as ClocksConfig).stamp, view.dial) : undefined}
        color={hueColor(hueOf(from))}
        size={isNews ? size : 9}
      />
    )
  })
}
