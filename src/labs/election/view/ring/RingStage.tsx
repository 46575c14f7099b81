import { useCallback, useMemo } from 'react'
import {
  Bubble,
  type Face,
  type LabProps,
  type LookOf,
  Outdoors,
  type Room,
  Scene,
  StagePart,
  Tree,
  useShows,
} from '../../../../ui/index.ts'
import { idOf } from '../../protocol/ids.ts'
import type { ElectionView, Hop, ServerView } from '../../view-model/view-types.ts'
import { Counter } from '../Counter.tsx'
import { describe } from '../describe.ts'
import { least } from '../layout.ts'
import { Alarm, DISC, Disc, roleTag, Tag, Trail } from '../marks.tsx'
import { colorOf, colorOfId } from '../paint.ts'
import { Robot } from '../Robot.tsx'
import { BUBBLE, type RingLayout, ringLayout } from './layout.ts'

/** A message has the colour of the server whose id it carries. */
const lookAmong =
  (ids: readonly string[]): LookOf =>
  ({ type, payload }, layout) => {
    const color = colorOfId(ids.indexOf(payload ?? '') + 1)
    return type === 'Elected'
      ? { text: (layout as RingLayout).step > 150 ? `${payload} wins` : `${payload}`, color, hollow: true }
      : { text: payload ?? '', color }
  }

export function RingStage(props: LabProps<ElectionView>) {
  const { view } = props
  const order = view.ring.join(' ')
  const ids = view.servers.map(({ candidateId }) => candidateId).join(' ')
  const message = useMemo(() => lookAmong(ids.split(' ')), [ids])
  const hasCounter = useShows('counter')
  const layout = useCallback((room: Room) => ringLayout(room, order.split(' '), hasCounter), [order, hasCounter])
  const under = (laid: RingLayout, room: Room) => (
    <>
      <Road layout={laid} room={room} ring={view.ring} hops={view.round.hops} />
      <StagePart name="trails">
        <Trails layout={laid} hops={view.round.hops} />
      </StagePart>
    </>
  )
  return (
    <Scene
      {...props}
      {...{ layout, under, message, least }}
      label={`A ring of servers, clockwise: ${order}`}
      island="none"
    >
      {(laid) => (
        <>
          {view.servers.map((server) => (
            <Member key={server.id} layout={laid} {...{ view, server }} />
          ))}
          {view.holders.length > 1 && (
            <Alarm
              x={laid.area.x + laid.area.width / 2}
              y={laid.track.y + laid.road / 2 + 16}
              text={`${view.holders.length} leaders`}
              isViolation={view.blame === 'mistake'}
            />
          )}
          <Counter view={view} box={laid.counter} />
        </>
      )}
    </Scene>
  )
}

function Road({
  layout: { track, road, lane, size },
  room,
  ring,
  hops,
}: {
  layout: RingLayout
  room: Room
  ring: readonly string[]
  hops: readonly Hop[]
}) {
  const { radius, ...box } = track
  const horizon = track.y - road / 2 - size * 0.22
  return (
    <g aria-hidden="true">
      <Outdoors width={room.width} height={room.height} horizon={horizon} hills={size * 0.6} />
      {!room.narrow && <Tree x={track.x} y={horizon + 8} size={size / 140} shape="slim" />}
      <rect className="election-kerb" {...box} rx={radius} strokeWidth={road + 6} />
      <rect className="election-road" {...box} rx={radius} strokeWidth={road} />
      {ring.map((id, i) => (
        <g key={id} opacity={hops.some(({ from }) => from === id) ? 0 : 0.45}>
          <Trail route={lane(id, ring[(i + 1) % ring.length] ?? id, 0).route} color="var(--dim)" isDashed />
        </g>
      ))}
    </g>
  )
}

/** Each message leaves a line on its stretch of the road. The latest shows its id, and so does each that was dropped. */
function Trails({ layout, hops }: { layout: RingLayout; hops: readonly Hop[] }) {
  return [...layout.stops.keys()].map((from) => {
    const sent = hops.filter((hop) => hop.from === from)
    const own = sent.filter(({ fate }) => fate !== 'flying').slice(-13)
    // A message in flight keeps the middle of the road.
    const isBusy = sent.at(-1)?.fate === 'flying'
    const spacing = isBusy
      ? Math.min(17, (layout.road / 2 - 5) / own.length)
      : Math.min(13, (layout.road - 16) / Math.max(1, own.length - 1))
    const isDone = sent.some(({ type }) => type === 'Elected')
    if (isDone && layout.step < 60) return null
    const dropped = own.filter(({ fate }) => fate === 'dropped')
    const lanes = own.map((hop, i) => {
      const { route, length } = layout.lane(from, hop.to, ((isBusy ? own.length : (own.length - 1) / 2) - i) * spacing)
      const place = dropped.indexOf(hop)
      const isLatest = hop === sent.at(-1) && hop.type === 'Election' && dropped.length === 0
      const share = place < 0 ? 0.5 : 1 - (DISC + 4 + place * (DISC + 14)) / length
      const isShown = isLatest || (place >= 0 && !isDone && share > 0.3 && length > 70)
      return { ...hop, route, at: isShown ? route(share) : null, key: i }
    })
    return (
      <g key={from} aria-hidden="true">
        {lanes.map(({ key, route, owner, type, fate }) => (
          <Trail
            key={key}
            route={route}
            color={colorOfId(owner)}
            width={Math.min(type === 'Elected' ? 2.5 : 4, spacing * 0.6)}
            isDashed={type === 'Elected'}
            lostAt={fate === 'lost' ? 0.86 : undefined}
          />
        ))}
        {lanes.map(
          ({ key, at, id, owner, fate }) =>
            at && <Disc key={key} {...at} {...{ id, owner }} look={fate === 'dropped' ? 'struck' : 'filled'} />,
        )}
      </g>
    )
  })
}

function Member({ layout, view, server }: { layout: RingLayout; view: ElectionView; server: ServerView }) {
  const { id, status, leader } = server
  const [spot, stop] = [layout.spots.get(id), layout.stops.get(id)]
  if (spot === undefined || stop === undefined) return null
  const { size, step, area } = layout
  const isStuck = view.round.isStuck && leader === null
  const tag = roleTag(server) ?? (isStuck ? { text: ['no leader', '→ ?'], color: 'var(--warn)' } : null)
  const words = step - size > BUBBLE - 1 && status === 'up' ? wordsOf(server, view) : null
  const face: Face =
    leader !== null
      ? view.round.isStuck
        ? 'calm'
        : 'happy'
      : isStuck
        ? 'worried'
        : server.election === null
          ? 'calm'
          : 'calling'
  return (
    <>
      <Robot
        {...{ id, status, size, face }}
        x={spot.x}
        y={spot.y}
        label={describe(view, id)}
        text={view.servers.every((one) => one.candidateId === idOf(one.id)) ? id : `${id}: ${server.candidateId}`}
        holds={leader === id}
        crowned={leader === id}
      />
      {tag !== null && <Tag {...tag} x={stop.x} y={stop.y} width={layout.tag} />}
      {words !== null && (
        <Bubble
          to={{ x: spot.x + size * 0.53, y: spot.y - size * 0.2 }}
          side="right"
          text={words}
          size={step - size > 135 ? 16 : 14}
          tail={8}
          color={colorOf(id)}
          within={area}
        />
      )}
    </>
  )
}

/** A server's latest decision, until it knows the winner. */
function wordsOf(
  { id, leader, compared, election, candidateId: own }: ServerView,
  { round }: ElectionView,
): string | null {
  if (leader === id) return round.hops.some(({ type }) => type === 'Elected') ? `My ${own}\nis back!` : null
  if (leader !== null || election === null) return null
  if (compared === null) return `I start:\nsend ${own}`
  if (compared.did === 'forwarded')
    return `${compared.id} ${compared.id > own ? '>' : '<'} ${own}:\npass ${compared.id}`
  return `${own} > ${compared.id}:\n${compared.did === 'dropped' ? `drop ${compared.id}` : `send ${own}`}`
}
