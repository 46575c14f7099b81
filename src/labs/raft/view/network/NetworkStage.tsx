import { type Flying, formatDuration, type Micros, ms, who } from '../../../../kit/index.ts'
import {
  Bubble,
  Label,
  type LabProps,
  type Look,
  Machine,
  Outdoors,
  pathOf,
  Person,
  type Room,
  Scene,
  Server,
  StagePart,
  Stroke,
  useAskedPart,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import { factsOf, isReply } from '../../view-model/message-facts.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'
import { campaigns, isLonely } from '../../view-model/reach.ts'
import { conditionOf, describeServer, faceOf, leaderLook } from '../describe.ts'
import { HEART, TICK } from '../stage/icons.ts'
import { Heartbeats } from './Heartbeats.tsx'
import { Elections, type MeterProps, Timeout, Traffic, Waits } from './Meters.tsx'
import { type NetworkLayout, layOutNetwork } from './layout.ts'
import type { PartProps } from '../part-props.ts'

type Props = PartProps<NetworkLayout>

/** The distance of a link whose latency varies. */
const USUAL: Micros = ms(25)

/** A message that needs longer than this to arrive is drawn only in its link’s pile. */
const QUEUED: Micros = ms(150)

/** By the name of the picture's part. */
const METERS = { waits: Waits, traffic: Traffic, timeout: Timeout, heartbeats: Heartbeats, elections: Elections }

const least = (narrow: boolean) => (narrow ? { width: 320, height: 320 } : { width: 640, height: 280 })

/** What the network costs: a client and a few servers, the links between them, and one meter. */
export function NetworkStage(props: LabProps<RaftView>) {
  const { view, world, at } = props
  const hasMeter = useAskedPart(Object.keys(METERS)) !== undefined
  const hasIntruder = useShows('intruder', false)
  const hasQueues = useShows('queues', false)
  const latencies = view.network.latencies.map((latency) => latency ?? USUAL)
  const arrange = useLayout(layOutNetwork, latencies, hasMeter)
  return (
    <Scene
      {...props}
      label="The network"
      className="raft-stage"
      layout={arrange}
      least={least}
      message={(flight, layout) =>
        hasQueues && flight.arrivesAt > at + QUEUED ? null : lookOf(flight, view, layout, hasIntruder)
      }
      under={(layout, room) => (
        <>
          <Outdoors {...room} horizon={layout.floor} hills={layout.size * 0.6} ground="sand" />
          <Links {...{ view, world, layout }} />
        </>
      )}
    >
      {(layout, room) => (
        <>
          {hasIntruder ? <Intruder {...{ layout, room }} /> : <Client {...{ view, world, layout }} />}
          {view.servers.map((server) => (
            <Host key={server.id} {...{ server, view, world, layout }} />
          ))}
          <StagePart name="distances">
            <Distances {...{ view, world, layout }} />
          </StagePart>
          {Object.entries({ queues: Queues, ...METERS }).map(([name, Part]) => (
            <StagePart key={name} name={name} usually={false}>
              <Part {...{ view, world, layout, at }} />
            </StagePart>
          ))}
        </>
      )}
    </Scene>
  )
}

/** A request for votes is forged if its sender does not campaign. */
function lookOf(flight: Flying, { servers }: RaftView, layout: NetworkLayout, hasIntruder: boolean): Look {
  const { type, from, to, payload } = flight
  const sender = servers.find(({ id }) => id === from)
  if (hasIntruder && type === 'RequestVote' && sender !== undefined && !campaigns(sender))
    return { text: `“I am ${who(from)}. Vote!”`, color: 'var(--bad)', route: layout.route?.('', to) ?? undefined }
  const hollow = isReply(flight)
  const facts = factsOf(flight)
  if (facts?.type === 'stored') return { icon: TICK }
  if (facts?.type === 'append' && (facts.entries === 0 || facts.isNoop)) return { icon: HEART }
  const text = payload ?? undefined
  if (sender !== undefined && layout.spots.has(to)) return { text, hollow }
  return { text, hollow, color: 'var(--ink)', ink: hollow ? undefined : 'var(--stage)' }
}

/** The wires between the servers, and from the client up to the first that runs. A limited bandwidth sets their width. */
function Links({ view: { servers }, world, layout }: Props) {
  const { bandwidth } = world.network
  const width = bandwidth === 0 ? 4 : Math.min(20, 1 + bandwidth / 150)
  const asked = servers.slice(0, servers.findIndex(({ status }) => status === 'up') + 1 || 1)
  const links = [
    ...asked.map(({ id }) => ['', id] as const),
    ...servers.flatMap(({ id }, i) => servers.slice(0, i).map((one) => [one.id, id] as const)),
  ]
  return links.map(([from, to]) => {
    const route = layout.route?.(from, to)
    return route && <Stroke key={from + to} d={pathOf(route)} width={width} opacity={0.3} />
  })
}

function Client({ view: { network }, world, layout: { xs, floor, size, font } }: Props) {
  const [x = 0] = xs
  const last = network.waits.findLast(({ to }) => to !== null)
  const mood = last === undefined ? 'calm' : last.answered ? 'happy' : 'worried'
  const name = who('c1')
  return (
    <>
      <Person x={x} y={floor} size={size * 1.2} who={name} facing="right" mood={mood} />
      <Label text={world.workload === null ? name : 'clients'} x={x} y={floor + font} size={font} weight={660} />
    </>
  )
}

const MASK = 'M-24,-119h48v17h-48zM-9,-114h8v8h-8zM8,-114h8v8h-8z'

function Intruder({ layout: { xs, floor, size, font }, room }: { layout: NetworkLayout; room: Room }) {
  const [x = 0] = xs
  return (
    <g data-stage-part="intruder">
      <Person x={x} y={floor} size={size * 1.2} who="Eve" hue={null} facing="right" mood="happy">
        <path d={MASK} fillRule="evenodd" style={{ fill: '#22252c', stroke: 'none' }} />
      </Person>
      <Label text="intruder" x={x} y={floor + font} size={font} weight={660} color="var(--bad)" />
      <Bubble
        to={{ x, y: floor + font * 1.7 }}
        side="below"
        tail={font * (room.narrow ? 1.6 : 0.6)}
        text="I use a server’s name."
        size={font}
        within={{ x: 6, y: 0, width: room.width - 12, height: room.height - 2 }}
        bad
      />
    </g>
  )
}

function Host({ server, view, world, layout }: Props & { server: ServerView }) {
  const { id, role, status, term, store } = server
  const { size, font, pitch } = layout
  const isLeader = role === 'leader'
  const isDown = status === 'down'
  const held = useShows('data', false) ? store.at(-1)?.join(' = ') : undefined
  const administrator = useShows('administrators', false) && isDown && (id === 'n2' ? 'Ben' : 'Cleo')
  const isRetired = isDown && view.membership?.config.voters.includes(id) === false
  const condition = isRetired ? 'removed' : isDown && !server.isShutDown ? 'crashed' : conditionOf(server)
  const words = administrator && !isRetired ? `${administrator}’s update` : condition
  const face = faceOf(server, isLonely(server, view, world))
  return (
    <Server id={id} label={describeServer(view, world, id)} data={{ 'data-role': role ?? 'none' }}>
      <Machine {...{ size, face }} {...leaderLook(server)} text={held ?? id} {...(who(id) !== id && { id })} />
      {administrator && (
        <Person x={Math.min(size * 0.72, pitch * 0.36)} y={size / 2} size={size} who={administrator} facing="left" />
      )}
      <Label
        text={held === undefined ? [words, administrator || condition] : [`${who(id)}, ${words}`, id]}
        y={size / 2 + font}
        size={font}
        width={pitch + 8}
        weight={isLeader || isDown ? 660 : 450}
      />
      {useShows('terms', false) && <Label text={`term ${term}`} y={size / 2 + font * 2.3} size={font} weight={660} />}
    </Server>
  )
}

/** A dimension line between neighbours. */
function Distances({ view: { network, servers }, layout: { xs, floor, font } }: Props) {
  const y = floor + font * 2.5
  return servers.map(({ id }, i) => {
    const [left = 0, right = 0] = xs.slice(i)
    const latency = network.latencies[i] ?? null
    const x = (left + right) / 2
    const half = font * 2
    const d = `M${left + 3} ${y - 5}v10m0 -5H${x - half}M${x + half} ${y}H${right - 3}m0 -5v10`
    return (
      latency !== null && (
        <g key={id}>
          <Stroke d={d} width={1.5} />
          <Label text={formatDuration(latency)} {...{ x, y }} size={font} weight={660} />
        </g>
      )
    )
  })
}

/** The messages between servers that have not yet got onto their link, as a pile beside it. */
function Queues({ view: { network, servers }, world, layout, at }: MeterProps) {
  const { xs, floor, font, size } = layout
  return servers.slice(1).map(({ id }, i) => {
    const before = servers[i]?.id
    const latency = network.latencies[i + 1] ?? USUAL
    const count = world.flights.filter(
      ({ from, to, arrivesAt }) => from === before && to === id && arrivesAt - latency > at,
    ).length
    const [left = 0, right = 0] = xs.slice(i + 1)
    const x = (left + right) / 2
    const y = floor + font * 2.5
    const across = Math.max(2, Math.min(10, Math.floor((right - left - size - 12) / 15)))
    const drawn = Math.min(count, across * Math.floor(size / 11))
    const letterAt = (n: number) =>
      `M${x + ((n % across) - across / 2) * 15} ${floor - 10 - Math.floor(n / across) * 11}h13v9h-13zl6.5 5l6.5 -5`
    return (
      <g key={id}>
        {Array.from({ length: drawn }, (_, n) => (
          <path key={n} d={letterAt(n)} fill="var(--panel)" stroke="var(--warn)" />
        ))}
        <Label text={`${world.network.bandwidth} bytes/s, ${count} queued`} {...{ x, y }} size={font} weight={660} />
      </g>
    )
  })
}
