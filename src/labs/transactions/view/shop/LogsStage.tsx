import type { ProcessId, Status } from '../../../../kit/index.ts'
import {
  bent,
  type Box,
  Card,
  column,
  type Face,
  inset,
  Label,
  type LabProps,
  type LookOf,
  Machine,
  memoByValue,
  Plate,
  type Point,
  type Room,
  Scene,
  Server,
  type Spot,
  straight,
  Tag,
} from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import { SERVICES } from '../../protocol/shop/config.ts'
import { factsOf } from '../../view-model/message-facts.ts'
import type { LogsView, LogView, ParticipantView, ShopView } from '../../view-model/shop/view-types.ts'
import { Padlock, paint } from '../marks.tsx'
import { statusOf } from './Counter.tsx'

const least = (narrow: boolean) => (narrow ? { width: 350, height: 360 } : { width: 680, height: 330 })

/** The centre of a robot, and the boxes of its words and its log. */
interface Places {
  card: Box
  robot: Point
  name: Box
  memory: Box
  log: Box
}

const ROBOT = 46
const LOG_HEIGHT = 52

/** The coordinator's card spans all four participants, so that its messages travel side by side. */
function layout(room: Room) {
  const { narrow } = room
  const gap = narrow ? 4 : 12
  const width = Math.min(room.width - 2 * gap, 900)
  const height = Math.min(room.height - 20, 480)
  const left = (room.width - width) / 2
  const top = (room.height - height) / 2
  const cardWidth = (width - 3 * gap) / 4
  const cardHeight = narrow ? 176 : 140
  const desk = coordinatorPlaces({ x: left, y: top, width, height: 76 }, narrow)
  const places = new Map<ProcessId, Places>([['desk', desk]])
  for (const [i, id] of SERVICES.entries()) {
    const card = { x: left + i * (cardWidth + gap), y: top + height - cardHeight, width: cardWidth, height: cardHeight }
    places.set(id, participantPlaces(card, narrow))
  }
  const spots = new Map([...places].map(([id, { robot }]): [ProcessId, Spot] => [id, { ...robot, r: ROBOT / 2 }]))
  const port = (id: ProcessId): Point | undefined => {
    const card = places.get(id)?.card
    return card && { x: card.x + card.width / 2, y: card.y }
  }
  const deskPort = ({ x }: Point): Point => ({ x, y: desk.card.y + desk.card.height })
  function route(from: ProcessId, to: ProcessId) {
    const start = port(from)
    const end = port(to)
    if (start === undefined || end === undefined) return null
    if (from === 'desk') return straight(deskPort(end), end)
    if (to === 'desk') return straight(start, deskPort(start))
    // Longer arcs rise higher, so that those from one participant stay apart.
    const distance = end.x - start.x
    return bent(start, end, 16 / distance + 0.08 * Math.sign(distance))
  }
  return { narrow, places, spots, route }
}
type LogsLayout = ReturnType<typeof layout>

function coordinatorPlaces(card: Box, narrow: boolean): Places {
  const logWidth = narrow ? 84 : 150
  const log = { x: card.x + card.width - logWidth - 10, y: card.y + 12, width: logWidth, height: LOG_HEIGHT }
  const x = card.x + 70
  const words = { x, width: log.x - x - 6, height: 24 }
  const robot = { x: card.x + 36, y: card.y + 43 }
  return { card, robot, log, name: { ...words, y: card.y + 14 }, memory: { ...words, y: card.y + 40 } }
}

function participantPlaces(card: Box, narrow: boolean): Places {
  const pad = narrow ? 3 : 8
  const log = { ...inset(card, pad), y: card.y + card.height - LOG_HEIGHT - pad, height: LOG_HEIGHT }
  const words = narrow
    ? { x: log.x, y: card.y + 70, width: log.width, height: 46 }
    : { x: card.x + 66, y: card.y + 16, width: card.width - 70, height: 52 }
  const [name = words, memory = words] = column(words, 2)
  return { card, robot: { x: card.x + (narrow ? card.width / 2 : 34), y: card.y + 44 }, name, memory, log }
}

/** Two-phase commit as a textbook draws it: who has what in memory and on disk, and the messages between them. */
export function LogsStage(props: LabProps<unknown> & { shop: ShopView; logs: LogsView }) {
  const { shop, logs, world } = props
  const { order, coordinator, participants } = logs
  const processes = [
    { id: 'desk', name: 'desk, the coordinator', memory: coordinatorWords(coordinator), log: coordinator },
    ...participants.map((log) => {
      const isLocked = log.work !== 'none' && log.work !== 'waits'
      return { id: log.id, name: log.id, memory: participantWords(log), log, isLocked }
    }),
  ]
  const isCut = (from: ProcessId, to: ProcessId) => world.cuts.some((cut) => cut.from === from && cut.to === to)
  return (
    <Scene
      {...props}
      label={`Two-phase commit${order === null ? '' : ` of ${nameOf(order)}’s order`}`}
      className="tx-stage"
      {...{ layout, least }}
      cuts="none"
      message={lookOf}
      under={(laid) =>
        SERVICES.map((id) => <Link key={id} {...{ id, laid }} isCut={isCut('desk', id) || isCut(id, 'desk')} />)
      }
    >
      {({ places, narrow }) =>
        processes.map((one) => (
          <Process
            key={one.id}
            {...one}
            status={statusOf(shop, one.id)}
            places={places.get(one.id) as Places}
            isCentred={narrow && one.id !== 'desk'}
          />
        ))
      }
    </Scene>
  )
}

function coordinatorWords({ phase, heard, isSaving }: LogsView['coordinator']): string {
  const all = SERVICES.length
  if (phase === 'none') return 'nothing in memory'
  if (phase === 'working') return 'hands out the work'
  if (phase === 'committing' && !isSaving) return `committing: ${heard} of ${all} Acks`
  return `voting: ${phase === 'voting' ? heard : all} of ${all} yes`
}

const IN_DOUBT = 'in doubt'

function participantWords({ work, record }: ParticipantView): string {
  if (work === 'prepared' && record === 'prepared') return IN_DOUBT
  return { none: 'no locks', waits: 'waiting', works: 'working', ready: 'work done', prepared: 'work done' }[work]
}

function Link({ id, laid, isCut }: { id: ProcessId; laid: LogsLayout; isCut: boolean }) {
  const way = laid.route('desk', id)
  if (way === null) return null
  const { x, y } = way(0)
  return (
    <>
      <path className="shop-wire" d={`M${x},${y}V${way(1).y}`} />
      {isCut && <Tag text="✕ cut" x={x} y={y + 18} color={paint('bad')} hollow />}
    </>
  )
}

interface ProcessProps {
  id: ProcessId
  name: string
  status: Status
  /** What it has in memory, while it runs. */
  memory: string
  log: LogView
  places: Places
  isCentred: boolean
  isLocked?: boolean
}

const Process = memoByValue(function Process(props: ProcessProps) {
  const { id, name, status, log, places, isCentred, isLocked } = props
  const { card } = places
  const memory = status === 'down' ? 'crashed' : props.memory
  const face: Face = memory === IN_DOUBT ? 'worried' : 'calm'
  const anchor = isCentred ? 'middle' : 'start'
  const color = paint(status === 'down' ? 'bad' : 'ink')
  return (
    <>
      <Card {...card} rx={12} />
      <Server id={id} label={`${name}: ${memory}${isLocked ? ', locked' : ''}. Log on disk: ${log.record}`}>
        <Machine size={ROBOT} color={paint(id === 'desk' ? 'teal' : 'blue')} face={face} />
        {isLocked && <Padlock tone="ink" x={13} y={15} scale={0.4} />}
      </Server>
      <g aria-hidden="true">
        <Label text={name} box={places.name} anchor={anchor} size={20} weight={700} />
        <Label text={memory} box={places.memory} anchor={anchor} size={16} color={color} />
        <Log {...log} box={places.log} />
      </g>
    </>
  )
})

const TONES = { commit: 'green', committed: 'green', prepared: 'blue', aborted: 'violet' } as const

function Log({ record, isSaving, box }: LogView & { box: Box }) {
  const { x, y, width, height } = box
  const slot = { x, y: y + 22, width, height: height - 22 }
  const look =
    record === 'empty'
      ? { fill: 'none', stroke: paint('dim'), dashed: true, weight: 400, color: paint('dim') }
      : { fill: paint(TONES[record]), weight: 700, color: paint('on-strong') }
  return (
    <>
      <Label text={isSaving ? 'saving…' : 'log on disk'} box={inset(box, 2)} y={y + 9} size={14} color={paint('dim')} />
      <Plate box={slot} rx={6} strokeWidth={1} text={record} size={width < 100 ? 14 : 17} {...look} />
    </>
  )
}

/** The coordinator's requests and all decisions are solid, and the rest is hollow. */
const lookOf: LookOf = ({ type, facts }) => {
  const { commits, answer } = factsOf({ facts })
  const verdict = paint(commits ? 'green' : 'violet')
  switch (type) {
    case 'Do':
    case 'Prepare':
      return { text: type, color: paint('blue') }
    case 'Decision':
      return { text: commits ? 'Commit' : 'Abort', color: verdict }
    case 'Vote':
      return { text: commits ? 'yes' : 'no', color: verdict, hollow: true }
    case 'Done':
      return { text: answer === 'done' ? 'Done' : 'failed', color: paint('dim'), hollow: true }
    case 'Ack':
    case 'Inquire':
      return { text: type, color: paint('dim'), hollow: true }
    default:
      return null
  }
}
