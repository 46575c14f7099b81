import { range } from 'd3'
import type { ProcessId, Status } from '../../../../kit/index.ts'
import {
  Appear,
  Bubble,
  bubbleBox,
  clamp,
  inset,
  Label,
  memoByValue,
  type Mood,
  Person,
  Presence,
  Server,
  StatusBadge,
} from '../../../../ui/index.ts'
import { consumerHue } from '../../view-model/hues.ts'
import type { ConsumerView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { firstNameOf, wordOf } from '../../view-model/names.ts'
import { Parcel } from '../parts/Parcel.tsx'
import { Timeout } from '../parts/Timeout.tsx'
import type { Seat } from './group-layout.ts'
import { type Shown, seatsOf } from './seats.ts'
import { BEHIND, isRebalancing, seated, showsValues } from './shares.ts'
import { Side } from '../parts/Side.tsx'

/** The consumers of the group, each behind a packing table. */
export function Members(shown: Shown) {
  const seats = seatsOf(shown)
  const lookOf = (one: ConsumerView) => ({ mood: speechOf(one, shown).mood, packed: clamp(one.processed - 1, 0, 3) })
  return <Desks {...shown} seatOf={(id) => seats.get(id)} lookOf={lookOf} />
}

interface DesksProps extends Pick<Shown, 'view' | 'world'> {
  seatOf(id: ProcessId): Seat | undefined
  lookOf(consumer: ConsumerView): { mood: Mood; packed: number }
}

/** The consumers at their desks. Above a silent member is the rest of its session, and on each desk the side of a cut. */
export function Desks({ view, world, seatOf, lookOf }: DesksProps) {
  const members = seated(view).flatMap((one) => {
    const { id, status } = one
    const seat = seatOf(id)
    return seat ? { id, status, label: describe(view, world, id), ...seat, ...lookOf(one) } : []
  })
  return (
    <>
      <Presence>
        {members.map((member) => (
          <Member key={member.id} {...member} />
        ))}
      </Presence>
      {members.map(({ id, x, y, size }) => (
        <g key={id}>
          <Timeout view={view} timer="expel" of={id} x={x} y={y - size * 1.12 - 34} text="session" />
          <Side world={world} of={id} x={x - size * 0.17} y={y - size * 0.13} />
        </g>
      ))}
    </>
  )
}

/** The members' words, above their heads and between the tubes. In a crowd, only the last one speaks. */
export function Speeches(shown: Shown) {
  const { view, layout } = shown
  const seats = seatsOf(shown)
  const within = inset({ x: 0, y: 0, width: layout.width, height: layout.height }, 12)
  const speakers = seated(view)
    .map((one) => ({ id: one.id, ...(seats.get(one.id) as Seat), ...speechOf(one, shown) }))
    .filter(({ says }) => says !== '' && !layout.narrow)
  return speakers.slice(seats.size > 3 || layout.unit < 0.8 ? -1 : 0).map(({ id, x, y, size, says }) => {
    const font = Math.max(14, 17 * layout.unit)
    const bubble = { to: { x, y: y - size * 1.12 }, text: says, size: font, maxWidth: font * 8.4 }
    const shift = Math.max(0, bubbleBox(bubble).width / 2 - size * 0.24)
    return <Bubble key={id} {...bubble} {...{ shift, within }} hue={consumerHue(id)} />
  })
}

function speechOf(consumer: ConsumerView, { view, group, shares }: Shown): { says: string; mood: Mood } {
  const { id, status, state, recent } = consumer
  if (status !== 'up') return { says: '', mood: 'worried' }
  if (state === 'lost') return { says: 'I was expelled.', mood: 'worried' }
  const own = shares.filter(({ readers }) => readers.includes(id))
  const isMoving = isRebalancing(group, shares) || group.state === 'empty'
  if (own.length === 0)
    return state === 'joining' || isMoving
      ? { says: '', mood: 'calm' }
      : { says: 'No belt is left for me.', mood: 'worried' }
  const waiting = own.reduce((sum, { partition, read }) => sum + partition.highWatermark - read, 0)
  if (waiting >= BEHIND) return { says: own.length > 1 && !isMoving ? 'I can’t\nkeep up!' : '', mood: 'worried' }
  const done = showsValues(view) ? recent.slice(-5).map(({ value }) => wordOf(value)) : []
  return { says: done.length === 0 ? '' : `Done: ${done.join(' ').slice(-26)}`, mood: waiting === 0 ? 'happy' : 'calm' }
}

type MemberProps = Seat & { id: ProcessId; status: Status; label: string; mood: Mood; packed: number }

export const Member = memoByValue(function Member(props: MemberProps) {
  const { id, status, label, x, y, size, mood, packed } = props
  const hue = status === 'down' ? null : consumerHue(id)
  const font = Math.max(14, size * 0.125)
  const spot = { x: -size * 0.17, y: -size / 2, width: size * 0.84, height: size * 0.98 }
  return (
    <Appear x={x} y={y}>
      <Server {...{ id, label, spot }}>
        <g transform={`translate(${size * 0.17} ${size / 2})`}>
          <Person {...{ size, mood, hue }} y={-size * 0.04} who={id} facing="left" />
          <Table {...{ size, hue, packed }} />
          <Label text={firstNameOf(id)} x={-size * 0.17} y={size * 0.04 + font * 0.95} size={font} weight={700} />
          <StatusBadge x={size * 0.2} y={-size * 0.6} />
        </g>
      </Server>
    </Appear>
  )
})

/** A table for a figure of this size that stands at the origin. The records packed last are on its shelf. */
function Table({ size, hue, packed }: { size: number; hue: number | null; packed: number }) {
  return (
    <g transform={`scale(${size / 100})`}>
      <ellipse className="kafka-shade" cx={-17} cy={4} rx={47} ry={3.5} />
      <rect className="kafka-wood-shade" x={-58} y={-30} width={82} height={34} rx={2} />
      <rect x={-54} y={-26} width={74} height={26} opacity={0.28} />
      <rect className="kafka-wood" x={-61} y={-32} width={88} height={6} rx={2.5} />
      {range(packed).map((i) => (
        <g key={i} transform={`translate(${-41 + i * 24} -9.5) scale(.5)`}>
          <Parcel word="" hue={hue} state="done" width={42} height={38} />
        </g>
      ))}
    </g>
  )
}
