import { capitalize } from '../../../../kit/index.ts'
import { clamp, Label, type LabProps, Move, Person, Server } from '../../../../ui/index.ts'
import type { ClocksView, Dial, FriendView } from '../../view-model/view-types.ts'
import { SLANT } from '../diagram/axis.ts'
import type { Placed } from './pair-sheet.ts'
import { Name } from '../figures/House.tsx'
import { errorText, isOff } from '../../view-model/times.ts'
import { orderBy } from '../../view-model/order.ts'
import type { Subject } from '../../view-model/subject.ts'
import { describeFriend, hueOf, isNote, troubleOf } from '../../view-model/words.ts'

interface WalkerProps extends Pick<LabProps<ClocksView>, 'world'> {
  friend: FriendView
  placed: Placed
  dial: Dial
  subject: Subject
  /** The latest steps are out of sight, so the friend stands at the end of its path. */
  isFurther: boolean
}

const FIGURE = { x: 0, y: 0, width: 84, height: 150 }

/** A friend, just past its latest step. On a narrow stage it stays at the head of its lane. */
export function Walker({ friend, world, placed, subject, dial, isFurther }: WalkerProps) {
  const { id, status } = friend
  const { look, friends, length, at } = placed.sheet
  const last = placed.events.findLast((event) => event.friend === id)
  // A friend goes to meet a letter that is on its way.
  const sent = world.flights.some((one) => isNote(one) && one.to === id)
    ? placed.events.findLast(({ kind, other }) => kind === 'told' && other?.friend === id)
    : undefined
  const reached = Math.max(last ? placed.along(last) : -48, sent ? placed.along(sent) + SLANT * placed.zoom : -48)
  const along = isFurther ? length - 36 : clamp(reached + 138, 90, length - 24)
  const { x, y } = at(along, friends.indexOf(id))
  const trouble = troubleOf(friend, world)
  const { first, second, clock } = subject
  const truth = first && second && orderBy('vector', first, second)
  const isPuzzled = first !== undefined && second !== undefined && truth !== orderBy(clock, first, second)
  const mood = isPuzzled || trouble !== null ? 'worried' : 'happy'
  const hue = hueOf(id)
  const outside = id === friends[0] ? ({ x: -24, anchor: 'end' } as const) : ({ x: 24, anchor: 'start' } as const)
  const figure = (
    <Server id={id} label={describeFriend(friend, world)} {...(look.walks && { spot: FIGURE })}>
      <Person {...look.person} hue={status === 'up' ? hue : null} who={id} mood={mood} />
      <Name {...look.name} name={capitalize(id)} trouble={look.walks || status !== 'up' ? trouble : null} hue={hue} />
      {!look.hasHouses && clock === 'wall' && isOff(friend.ahead, dial) && (
        <Label text={errorText(friend.ahead, dial)} {...outside} size={18} weight={700} color="var(--fault)" />
      )}
    </Server>
  )
  if (!look.walks) return figure
  return (
    <Move x={x} y={y - 56}>
      {figure}
    </Move>
  )
}
