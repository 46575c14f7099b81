import type { ProcessId, Status, WorldView } from '../../../../kit/index.ts'
import {
  Countdown,
  Label,
  Machine,
  memoByValue,
  type Mood,
  Move,
  Person,
  Server,
  StatusBadge,
} from '../../../../ui/index.ts'
import { backlogOf } from '../../view-model/backlog.ts'
import { countdownOf } from '../../view-model/chosen.ts'
import { spell, wordOf } from '../../view-model/names.ts'
import type { ConsumerView, GroupView, KafkaView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { isCut } from '../parts/cut-sides.ts'
import { Parcel } from '../parts/Parcel.tsx'
import type { ReaderLayout, Stand } from './reader-layout.ts'
import { isJoining } from '../../view-model/shares.ts'
import { castAs } from '../parts/Party.tsx'

export interface Shown {
  view: KafkaView
  world: WorldView
  group: GroupView
  layout: ReaderLayout
}

/** The records that no broker has stored have no offset, so they pile up above the producer. */
export function Producers({ view, world, layout }: Shown) {
  const unsent = view.partitions
    .flatMap((partition) => backlogOf(view, partition).filter(({ fate }) => fate !== 'stored'))
    .toSorted((a, b) => a.line - b.line)
  const { length: waiting } = unsent.filter(({ fate }) => fate === 'waiting')
  const gaveUp = unsent.length > 0 ? [`gave up ${unsent.length}`, 'failed'] : []
  const says = waiting > 0 ? [`${waiting} to send`, `has ${waiting}`] : gaveUp
  const mood = unsent.length > waiting ? 'worried' : 'calm'
  return view.producers.map(({ id, status }) => {
    const stand = layout.stands.get(id)
    if (stand === undefined) return null
    const top = stand.y - stand.size - 38
    const pile = unsent.slice(0, layout.narrow ? 0 : Math.floor((top - layout.hall.y + 20) / 40))
    const parcel = { x: stand.x, width: 58, height: 37 }
    return (
      <g key={id}>
        <Client {...{ id, status, stand, mood }} label={describe(view, world, id)} />
        <Words {...{ stand, status, says }} name={[spell(id, view), id]} />
        {pile.map(({ line, value, fate }, i) => (
          <g key={line} data-unsent>
            <Parcel {...parcel} y={top - i * 40} word={wordOf(value)} state={fate === 'failed' ? 'aborted' : 'open'} />
          </g>
        ))}
      </g>
    )
  })
}

/** The brokers, of which one coordinates the group, and the controller. */
export function Servers({ view, world, group, layout }: Shown) {
  return [...view.controller.brokers, view.controller].map(({ id, status }) => {
    const stand = layout.stands.get(id)
    if (stand === undefined) return null
    const isCoordinator = id === group.coordinator
    const face = isCoordinator && group.state !== 'stable' ? 'calling' : 'calm'
    const says = isCoordinator ? ['coordinator', 'coord.'] : []
    const { x, y, size } = stand
    const color = id === view.controller.id ? 'var(--violet)' : 'var(--blue)'
    return (
      <g key={id}>
        <Server id={id} label={describe(view, world, id)}>
          <Machine {...{ face, color }} y={size * 0.06} size={size * 0.88} filled={isCoordinator} />
        </Server>
        <Words {...{ stand, status, says }} name={[spell(id, view), id]} />
        <Countdown timer={countdownOf(view, 'fence', id)} x={x + size / 2 + 18} y={y - size + 8} />
      </g>
    )
  })
}

/** Each consumer stands at its first partition, or else on the floor. A silent member has the rest of its session beside it. */
export function Consumers(shown: Shown) {
  const { view, world, layout } = shown
  return view.consumers.map((consumer) => {
    const { id, status } = consumer
    const stand = layout.stands.get(id)
    if (stand === undefined) return null
    const isSeated = layout.seats.includes(stand)
    const { says, mood } = activityOf(consumer, shown, isSeated)
    const { x, y, size, words } = stand
    const clock =
      isSeated && !layout.narrow
        ? { x: words.x + words.width - 32, y: y - 36, text: 'session' }
        : { x: x + size * 0.2 + 6, y: y - 13 }
    const timer = countdownOf(view, 'expel', id)
    const beside = { ...stand, words: { ...words, width: words.width - (timer && clock.text ? 60 : 0) } }
    return (
      <g key={id}>
        <Client {...{ id, status, stand, mood }} label={describe(view, world, id)} />
        <Words {...{ status, says }} stand={beside} name={isSeated && layout.narrow ? [] : [spell(id, view)]} />
        <Countdown timer={timer} {...clock} />
      </g>
    )
  })
}

function activityOf(
  consumer: ConsumerView,
  { world, group }: Shown,
  isSeated: boolean,
): { says: string[]; mood: Mood } {
  const { id, state, waiting } = consumer
  if (isCut(world, id, group.coordinator)) return { says: ['cannot reach the coordinator', 'no link'], mood: 'worried' }
  if (isJoining(consumer)) return { says: ['joining'], mood: 'calm' }
  if (state === 'outside') return { says: ['leaving'], mood: 'calm' }
  if (group.state !== 'empty' && !group.members.some((one) => one.id === id))
    return { says: ['expelled', 'out'], mood: 'worried' }
  if (waiting > 0) return { says: [`working, ${waiting} to go`, 'working', 'busy'], mood: 'calm' }
  if (isSeated) return { says: ['waits for records', 'waiting'], mood: 'happy' }
  return { says: group.state === 'stable' ? ['idle: no partition left', 'idle'] : ['waiting'], mood: 'calm' }
}

type ClientProps = { id: ProcessId; status: Status; label: string; stand: Stand; mood: Mood }

const Client = memoByValue(function Client({ id, status, label, mood, stand: { x, y, size } }: ClientProps) {
  return (
    <Move x={x} y={y}>
      <Server {...{ id, label }} spot={{ x: 0, y: -size / 2, width: size * 0.56, height: size }}>
        <g opacity={status === 'down' ? 0.45 : 1}>
          <Person {...castAs(id)} size={size} y={size / 2} mood={status === 'up' ? mood : 'worried'} />
        </g>
        <StatusBadge x={size * 0.22} y={-size * 0.3} r={Math.max(7, size / 9)} />
      </Server>
    </Move>
  )
})

type WordsProps = { stand: Stand; status: Status; name: string[]; says: string[] }

/** A figure's name, and what it does. */
const Words = memoByValue(function Words({ stand: { words, size }, status, name, says }: WordsProps) {
  const isLarge = words.anchor === 'start' && size > 60
  const text = status === 'up' ? says : status === 'down' ? ['crashed', 'down'] : [status]
  const color = status === 'up' ? undefined : 'var(--fault)'
  return (
    <>
      <Label {...words} text={[...name, '']} size={isLarge ? 20 : 15} weight={680} />
      <Label {...words} text={[...text, '']} y={words.y + (isLarge ? 22 : 18)} size={14} weight={560} color={color} />
    </>
  )
})
