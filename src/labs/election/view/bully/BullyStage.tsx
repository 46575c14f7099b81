import { type Flying, type ProcessId, who, type WorldView } from '../../../../kit/index.ts'
import {
  arcOver,
  type Face,
  inset,
  type LabProps,
  type Look,
  Outdoors,
  Person,
  type Room,
  type Route,
  Scene,
  SpeechBubble,
  StagePart,
  TimerArc,
  useAnswers,
  useLayout,
  useShows,
  useSpeeches,
} from '../../../../ui/index.ts'
import { type ElectionConfig, MISSED_HEARTBEATS } from '../../protocol/config.ts'
import type { ElectionView, Hop, ServerView } from '../../view-model/view-types.ts'
import { Counter } from '../Counter.tsx'
import { describe } from '../describe.ts'
import { least } from '../layout.ts'
import { Alarm, Robot, roleTag, Tag, Trail } from '../marks.tsx'
import { colorOf } from '../paint.ts'
import { type BullyLayout, bullyLayout } from './layout.ts'

const WORDS: Record<string, string> = { Election: 'election', Ok: 'ok', Coordinator: 'coordinator' }

const HEART = 'M0 9C-14 0-10-10-4-9q3 0 4 4q1-4 4-4C10-10 14 0 0 9z'

function message({ type, from, to, payload }: Flying, { over, under, isOneRow }: BullyLayout): Look {
  // Hearts set out a little apart, or they would pile up on the leader's head.
  if (type === 'Heartbeat')
    return { icon: HEART, color: colorOf(from), route: (share) => over(from, to)(0.3 + 0.7 * share) }
  if (type === 'Call' || type === 'Answer') return { color: 'var(--dim)', hollow: type === 'Answer' }
  const route = type === 'Ok' && isOneRow ? under(from, to) : undefined
  return { text: WORDS[type] ?? payload ?? undefined, color: colorOf(from), hollow: type === 'Ok', route }
}

export function BullyStage(props: LabProps<ElectionView>) {
  const { view, world } = props
  const hasCounter = useShows('counter')
  const hasClients = useAnswers().length > 0 || view.servers.some(({ store }) => store.length > 0)
  const layout = useLayout(bullyLayout, view.ring, hasCounter, hasClients)
  const under = (laid: BullyLayout, { width, height }: Room) => {
    const [{ floor = 0, height: size = 0 } = {}] = laid.spots.values()
    return (
      <>
        <Outdoors {...{ width, height }} horizon={floor - size * 0.12} hills={size} sky="evening" ground="sand" />
        {view.holders.length > 1 && laid.isOneRow && (
          <Realms layout={laid} servers={view.servers} hasData={hasClients} />
        )}
        <StagePart name="trails">
          {laid.isOneRow && !hasClients && <Trails layout={laid} view={view} cuts={world.cuts} />}
        </StagePart>
      </>
    )
  }
  return (
    <Scene
      {...props}
      {...{ layout, under, message, least }}
      label="The servers, from the lowest id to the highest"
      className={hasClients || view.round.heartbeats > 0 ? '' : 'election-marks-losses'}
      island="none"
    >
      {(laid) => (
        <>
          {view.servers.map((server) => (
            <Member key={server.id} layout={laid} {...{ view, server, world }} />
          ))}
          <Alarm {...laid.alarm} view={view} size={laid.alarm.width > 130 ? 22 : 16} />
          {laid.isOneRow && <Clients world={props.world} layout={laid} />}
          <Counter view={view} box={laid.counter} />
        </>
      )}
    </Scene>
  )
}

/** With several leaders, neighbours that follow the same one share a panel in its colour. */
function Realms({
  layout,
  servers,
  hasData,
}: {
  layout: BullyLayout
  servers: readonly ServerView[]
  hasData: boolean
}) {
  const { spots, step } = layout
  return servers.map(({ id, leader }, i) => {
    if (leader === null || servers[i - 1]?.leader === leader) return null
    const end = servers.findIndex((other, j) => j > i && other.leader !== leader)
    const first = spots.get(id)
    const last = spots.get(servers.at(end < 0 ? -1 : end - 1)?.id ?? id)
    if (first === undefined || last === undefined) return null
    const gap = step > 130 ? 8 : 1
    const y = last.floor - last.height * 1.42
    const box = {
      x: first.x - step / 2,
      y,
      width: last.x - first.x + step,
      height: last.floor - y + (hasData ? 74 : 44),
    }
    const stroke = colorOf(leader)
    const fill = `color-mix(in srgb, ${stroke} 12%, var(--panel))`
    return <rect key={id} {...inset(box, gap, 0)} {...{ fill, stroke }} rx={18} fillOpacity={0.7} strokeWidth={2} />
  })
}

/** Questions go over the heads and answers under the feet. Both fade once the one who asked is outranked, or a winner has spoken. */
function Trails({ layout, view, cuts }: { layout: BullyLayout; view: ElectionView; cuts: WorldView['cuts'] }) {
  const { hops, heartbeats, isOver } = view.round
  const ended = new Map(
    hops.filter(({ fate }) => fate !== 'flying').map((hop) => [`${hop.type} ${hop.from} ${hop.to}`, hop]),
  )
  const isDecided = hops.some(({ type }) => type === 'Coordinator')
  const isFaded = ({ type, from, fate }: Hop): boolean => {
    if (type === 'Coordinator') return isOver && heartbeats > 0 && view.holders.length < 2
    if (isDecided) return fate !== 'lost' || cuts.length === 0 || !view.holders.includes(from)
    const isAnswered = hops.some((hop) => hop.type === 'Ok' && hop.to === from && hop.fate === 'flying')
    return type === 'Election' && (isAnswered || view.servers.find(({ id }) => id === from)?.election !== 'asking')
  }
  return [...ended].map(([key, hop]) => {
    const { type, from, to, fate } = hop
    const stopped = fate === 'lost' ? toCut(layout, hop, cuts) : null
    return (
      <g key={key} className={isFaded(hop) ? 'election-faded' : undefined} aria-hidden="true">
        <Trail
          route={stopped ?? (type === 'Ok' ? layout.under(from, to) : layout.over(from, to))}
          color={colorOf(from)}
          width={type === 'Coordinator' ? 4.5 : 3}
          isDashed={type === 'Ok'}
          lostAt={fate === 'lost' ? (stopped ? 1 : 0.92) : undefined}
        />
      </g>
    )
  })
}

/** The way of a message that a cut has stopped, or null. Each receiver has its own height, so that every cross shows. */
function toCut({ spots, step, over, area }: BullyLayout, { from, to }: Hop, cuts: WorldView['cuts']): Route | null {
  const xOf = (id: ProcessId) => spots.get(id)?.x ?? 0
  const way = Math.sign(xOf(to) - xOf(from))
  const gaps = cuts
    .flatMap((cut) => (cut.from === from ? (xOf(cut.to) - xOf(from)) * way : []))
    .filter((gap) => gap > 0)
  if (!cuts.some((cut) => cut.from === from && cut.to === to)) return null
  const start = over(from, to)(0)
  const rise = (Math.abs(xOf(to) - xOf(from)) / step) * Math.min(30, (start.y - area.y - 30) / spots.size)
  return arcOver(start, { x: xOf(from) + way * (Math.min(...gaps) - step / 2), y: start.y - rise }, 10)
}

function Member(props: { layout: BullyLayout; view: ElectionView; server: ServerView; world: WorldView }) {
  const { layout, view, server, world } = props
  const { answerTimeout, resultTimeout, heartbeat } = world.config as ElectionConfig
  const { id, status, leader, election, store } = server
  const hasTimer = useShows('patience') || election !== 'outranked'
  const spot = layout.spots.get(id)
  if (spot === undefined) return null
  const { x, y, height: size, floor } = spot
  const tag = roleTag(server)
  const saved = store.at(-1)
  const width = layout.step - 6
  const face: Face = election === 'asking' ? 'calling' : leader === id ? 'happy' : 'calm'
  const r = Math.max(7, size * 0.13)
  // A follower's timer is drawn only while no heartbeat can reset it.
  const isSilent =
    leader !== null &&
    (!view.holders.includes(leader) || world.cuts.some(({ from, to }) => from === leader && to === id))
  const waiting =
    election === 'asking' ? { timer: 'answer', full: answerTimeout } : { timer: 'result', full: resultTimeout }
  const silence = isSilent && heartbeat > 0 ? { timer: 'silence', full: MISSED_HEARTBEATS * heartbeat } : null
  const timer = election === null ? silence : waiting
  const isDisputed = view.holders.length > 1 && leader !== null
  return (
    <>
      <Robot {...{ id, size, face, x, y }} label={describe(view, id)} holds={leader === id} crowned={leader === id} />
      {tag !== null && <Tag {...tag} x={x} y={floor + 21} width={width} />}
      {saved !== undefined && (
        <Tag
          text={[`${saved.key} = ${saved.value}`, saved.value, '…']}
          color={isDisputed ? colorOf(leader) : 'var(--ink)'}
          filled={isDisputed}
          x={x}
          y={floor + (width > 130 ? 55 : 48)}
          width={width}
        />
      )}
      {hasTimer && timer !== null && status === 'up' && (
        <g transform={`translate(${x + size * 0.5} ${y + size * 0.24})`}>
          <circle r={r + 4} fill="var(--panel)" stroke="var(--line-strong)" />
          <TimerArc process={id} {...timer} radius={r} color={colorOf(id)} />
        </g>
      )}
    </>
  )
}

/** The client with the latest answer, and the one before it if both bubbles fit. */
function Clients({ world, layout: { clientAt, area, spots, step } }: { world: WorldView; layout: BullyLayout }) {
  const { speechOf, speakerOf } = useSpeeches({
    answer({ verdict, note }, { id }) {
      if (verdict === 'lost') return { text: [`${who(id)} was told “saved”`] }
      return { text: [verdict === 'unknown' && note ? `${who(id)}: ${note}` : who(id)] }
    },
  })
  const clients = world.processes.filter(({ role }) => role === 'client')
  const latest = speakerOf(clients)
  const other = latest && speakerOf(clients.filter(({ id }) => Math.abs(clientAt(id).x - clientAt(latest.id).x) > 440))
  return [latest, other].map((client) => {
    const speech = client && speechOf(client)
    if (!client || !speech) return null
    const { x, y } = clientAt(client.id)
    const size = y - (spots.get('n1')?.floor ?? 0) - (step > 136 ? 78 : 64)
    const side = x - area.x < Math.min(260, area.width / 2) ? 'right' : 'left'
    return (
      <g key={client.id}>
        <Person {...{ x, y, size }} who={client.id} facing={side} mood={speech.mood} />
        <SpeechBubble
          to={{ x: x + size * (side === 'right' ? 0.3 : -0.3), y: y - size * 0.55 }}
          side={side}
          speech={size > 80 ? speech : { ...speech, text: [] }}
          size={size > 80 ? 17 : 14}
          within={area}
        />
      </g>
    )
  })
}
