import { castOf, ms, plural } from '../../../../kit/index.ts'
import {
  Cloud,
  hueColor,
  hueInk,
  Label,
  type LabProps,
  type LookOf,
  Machine,
  memoByValue,
  middleOf,
  Outdoors,
  Person,
  type Room,
  routeIn,
  Scene,
  Server,
  StagePart,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import { AGAIN, ORDER_NAMES } from '../../narration/labels.ts'
import { SEQUENCER } from '../../protocol/config.ts'
import type { ChatServer, ChatView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { Resends } from '../Resends.tsx'
import { SlowLink } from '../SlowLink.tsx'
import { ChatWindow, CoveredWindow, type WindowOptions } from './ChatWindow.tsx'
import { type ChatLayout, type Column, layOutChats, layOutNetwork } from './layout.ts'

const look: LookOf = ({ type, label, payload }) => {
  if (type === 'Ack') return null
  const letters = Array.from(payload ?? '')
  const most = label === AGAIN ? 12 : 24
  const start = letters.slice(0, most - 2).join('')
  const text = letters.length > most ? `${start.trimEnd()}…` : letters.join('')
  return label === AGAIN ? { text: `again: ${text}`, hollow: true } : { text, hollow: type === 'Submit' }
}

/** Under causal order, the label of a message is its vector. */
const lookWithVector: LookOf = (flight, layout) => {
  const plain = look(flight, layout)
  return plain === null || flight.label === AGAIN ? plain : { text: `${plain.text ?? ''} ${flight.label}` }
}

/** Under FIFO order, a message shows its number among its sender's messages. */
const lookWithNumber: LookOf = (flight, layout) => {
  const plain = look(flight, layout)
  const facts = flight.facts as { number: number } | undefined
  return plain && facts ? { ...plain, text: `no. ${facts.number}: ${plain.text ?? ''}` } : plain
}

const lookWithAcks: LookOf = (flight, layout) =>
  look(flight, layout) ?? { text: '✓ got it', color: 'var(--ok)', hollow: true }

/** Where each server's messages are counted, they have its colour. */
const lookBySender: LookOf = (flight, layout) => {
  const plain = look(flight, layout)
  const { hue } = castOf(flight.from)
  return plain && { ...plain, color: hueColor(hue), ink: hueInk(hue) }
}

const least = (narrow: boolean) => (narrow ? { width: 340, height: 320 } : { width: 760, height: 300 })

export function ChatStage(props: LabProps<ChatView>) {
  const { view } = props
  const hasVectors = useShows('vectors') && (view.order === 'causal' || view.order === 'fifo')
  const isNetwork = usePicture() === 'network'
  const hasAcks = useShows('acks', false)
  const hasCount = useShows('count', view.relay) && isNetwork
  const hasValue = useShows('values', view.hasValues)
  const hasOthers = useShows('others')
  const isComplete = ({ delivered }: ChatServer) => delivered === view.posted
  const complete = view.servers.filter(isComplete)
  const stampedLook = view.order === 'fifo' ? lookWithNumber : lookWithVector
  const usualLook = hasVectors && view.servers.length < 5 ? stampedLook : look
  return (
    <Scene
      {...props}
      className="broadcast"
      label="The servers and their chats"
      layout={isNetwork ? layOutNetwork : layOutChats}
      least={least}
      message={hasAcks ? lookWithAcks : hasCount ? lookBySender : usualLook}
      island={() => null}
      under={(layout, room) => (
        <>
          <Backdrop layout={layout} room={room} view={view} />
          <Loss layout={layout} world={props.world} at={props.at} />
          <Resends view={view} world={props.world} at={(id) => besideRobot(layout, id)} />
        </>
      )}
    >
      {({ columns, robot, font }) =>
        view.servers.map((server) => {
          const column = columns.get(server.id)
          const isSequencer = view.order === 'total' && server.id === SEQUENCER
          const label = describe(view, server.id)
          const unlike =
            view.valuesDiffer && isComplete(server)
              ? (complete.find(({ value }) => value !== server.value)?.id ?? null)
              : null
          const isCovered = !hasOthers && server !== view.servers.at(-1)
          const options = { font, hasVectors, hasValue, hasAcks, unlike, isCovered }
          const isHappy = isNetwork && server.delivered > 0
          return (
            column && (
              <Member key={server.id} {...{ server, column, robot, isSequencer, isHappy, hasCount, label, options }} />
            )
          )
        })
      }
    </Scene>
  )
}

function besideRobot({ columns, robot }: ChatLayout, id: string) {
  const window = columns.get(id)?.window
  return window && window.width >= 200 ? { x: window.x + window.width / 2 + robot / 2 + 34, y: window.y - 36 } : null
}

function Backdrop({ layout, room, view }: { layout: ChatLayout; room: Room; view: ChatView }) {
  const { width, height, narrow } = room
  const size = narrow ? 14 : 17
  const isNetwork = usePicture() === 'network'
  const sent = view.servers.map((server) => server.sent)
  const sum = sent.reduce((a, b) => a + b)
  const total = `${isNetwork && sum > 1 ? `${sum} copies` : plural(sum, 'message')} sent`
  const count = [sent.filter(Boolean).length > 1 ? `${sent.join(' + ')} = ${total}` : total, total]
  const order = `${view.order === 'none' ? 'No order' : `Order: ${ORDER_NAMES[view.order]}`}${view.relay ? ', relay' : ''}`
  return (
    <>
      <Outdoors width={width} height={height} horizon={0.8 * height} hills={0.3 * height} />
      {!narrow && <Cloud x={width - 62} y={0.17 * height} size={0.6} />}
      <StagePart name="settings" usually={!isNetwork}>
        <Label text={order} x={16} y={21} anchor="start" size={size} weight={680} />
      </StagePart>
      <StagePart name="count" usually={view.relay}>
        <Label
          text={count}
          width={0.55 * width}
          x={width - 16}
          y={21}
          anchor="end"
          size={narrow ? size : 22}
          weight={680}
        />
      </StagePart>
      {view.slow.map(({ from, to }) => {
        const route = routeIn(layout, from, to)
        const isNamed = !narrow && view.slow.length === 1 && view.servers.length < 5
        return route && <SlowLink key={from + to} route={route} at={route(0.87)} name={isNamed ? 'slow link' : null} />
      })}
    </>
  )
}

/** As long as the cross of a lost message is drawn. */
const LOSS_SHOWN = ms(60)

/** Names the cross of a message that the network has lost, if there is only one. */
function Loss({ layout, world, at }: { layout: ChatLayout } & Pick<LabProps<ChatView>, 'world' | 'at'>) {
  const [lost, another] = world.lost.filter(
    ({ type, why, endsAt }) => type !== 'Ack' && (why === 'loss' || why === 'dropped') && at < endsAt + LOSS_SHOWN,
  )
  const route =
    lost && !lost.held && another === undefined && layout.columns.size < 4 && routeIn(layout, lost.from, lost.to)
  if (!route || lost.endsAt > lost.sentAt + 0.7 * (lost.arrivesAt - lost.sentAt)) return null
  const { x, y } = route((lost.endsAt - lost.sentAt) / (lost.arrivesAt - lost.sentAt))
  const place = { x: x + 14, y, anchor: 'start', width: 0.6 * Math.abs(route(1).x - x) } as const
  return (
    <Label {...place} text={[`lost on its way to ${lost.to}`, 'lost']} size={18} weight={700} color="var(--fault)" />
  )
}

interface MemberProps {
  server: ChatServer
  column: Column
  robot: number
  isSequencer: boolean
  isHappy: boolean
  hasCount: boolean
  label: string
  options: WindowOptions & { isCovered: boolean }
}

const Member = memoByValue(function Member(props: MemberProps) {
  const { server, column, robot, isSequencer, isHappy, hasCount, label, options } = props
  const { id, status, lines, pending } = server
  const { window, person } = column
  const isPuzzled =
    lines.slice(-2).some(({ flag }) => flag !== null) || pending[0]?.kind === 'missing' || options.unlike !== null
  const face = pending.some(({ kind }) => kind === 'held') ? 'calling' : 'calm'
  const mood = isPuzzled || status === 'down' ? 'worried' : isHappy ? 'happy' : 'calm'
  const { x } = middleOf(window)
  const foot = { x, y: window.y + window.height - 32, width: window.width - 12 }
  return (
    <>
      {options.isCovered ? (
        <CoveredWindow id={id} box={window} font={options.font} />
      ) : (
        <ChatWindow server={server} box={window} {...options} />
      )}
      {person && <Person {...person} who={id} facing="right" mood={mood} />}
      <Server id={id} label={label}>
        <Machine size={robot} text={id} color={hueColor(castOf(id).hue)} face={face} crowned={isSequencer} />
      </Server>
      {hasCount && window.height >= 150 && (
        <Label {...foot} text={[`${id} sent ${server.sent}`, `sent ${server.sent}`]} size={24} weight={700} />
      )}
      {isSequencer && window.width >= 200 && (
        <Label text="sequencer" x={x - 0.58 * robot} y={window.y - 16} anchor="end" size={16} weight={680} />
      )}
    </>
  )
})
