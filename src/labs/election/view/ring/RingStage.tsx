import { type Flying, sidesOf } from '../../../../kit/index.ts'
import {
  Bubble,
  type LabProps,
  type Look,
  Outdoors,
  type Room,
  Scene,
  StagePart,
  Tree,
  useIsFreePlay,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import type { ElectionConfig } from '../../protocol/config.ts'
import { idOf } from '../../protocol/ids.ts'
import type { ElectionView, Hop, ServerView } from '../../view-model/view-types.ts'
import { Counter } from '../Counter.tsx'
import { describe } from '../describe.ts'
import { least } from '../layout.ts'
import { Alarm, DISC, Disc, Robot, roleTag, Tag, Trail } from '../marks.tsx'
import { colorOf, colorOfId } from '../paint.ts'
import { BUBBLE, type RingLayout, ringLayout } from './layout.ts'
import { isSkipped } from '../../view-model/skips.ts'

/** A message has the colour of the server whose id it carries. */
function lookOf({ servers }: ElectionView, { type, payload }: Flying, { step }: RingLayout): Look {
  const color = colorOfId(servers.findIndex(({ candidateId }) => `${candidateId}` === payload) + 1)
  if (type !== 'Elected') return { text: payload ?? '', color }
  return { text: step > 150 ? `${payload} wins` : `${payload}`, color, hollow: true }
}

export function RingStage(props: LabProps<ElectionView>) {
  const { view, world } = props
  const message = (flight: Flying, laid: RingLayout) => lookOf(view, flight, laid)
  // Only a ring that skips closes again on each side of a cut.
  const sides = (world.config as ElectionConfig).skipDead ? sidesOf(world) : []
  const layout = useLayout(ringLayout, view.ring, sides, useShows('counter'))
  const label = `A ring of servers, clockwise: ${view.ring.join(' ')}`
  const under = (laid: RingLayout, room: Room) => (
    <>
      <Road layout={laid} room={room} hops={view.round.hops} />
      <StagePart name="trails">
        <Attempts layout={laid} hops={view.round.hops} />
        <Trails layout={laid} hops={view.round.hops} />
      </StagePart>
    </>
  )
  return (
    <Scene {...props} {...{ label, layout, under, message, least }} island="none">
      {(laid) => (
        <>
          {view.servers.map((server) => (
            <Member key={server.id} layout={laid} {...{ view, server }} />
          ))}
          <Alarm {...laid.alarm} view={view} />
          <Counter view={view} box={laid.counter} />
        </>
      )}
    </Scene>
  )
}

function Road({ layout, room, hops }: { layout: RingLayout; room: Room; hops: readonly Hop[] }) {
  const { loops, road, lane, size } = layout
  const { x = 0, y = 0 } = loops[0]?.track ?? {}
  const horizon = y - road / 2 - size * 0.22
  return (
    <g aria-hidden="true">
      <Outdoors width={room.width} height={room.height} horizon={horizon} hills={size * 0.6} />
      {!room.narrow && <Tree x={x} y={horizon + 8} size={size / 140} shape="slim" />}
      {loops.map(({ ids, track: { radius, ...box } }) => (
        <g key={box.x} fill="none">
          <rect {...box} rx={radius} stroke="var(--scene-wood)" strokeOpacity={0.7} strokeWidth={road + 6} />
          <rect className="election-road" {...box} rx={radius} stroke="var(--scene-wall)" strokeWidth={road} />
          {ids.map((id, i) => (
            <g key={id} opacity={ids.length === 1 || hops.some(({ from }) => from === id) ? 0 : 0.45}>
              <Trail route={lane(id, ids[(i + 1) % ids.length] ?? id, 0).route} color="var(--dim)" isDashed />
            </g>
          ))}
        </g>
      ))}
    </g>
  )
}

const isAside = (hop: Hop, { stops }: RingLayout, hops: readonly Hop[]): boolean =>
  isSkipped(hop, hops) || stops.get(hop.from)?.loop !== stops.get(hop.to)?.loop

/** A faint line to each server that was tried in vain. */
function Attempts({ layout, hops }: { layout: RingLayout; hops: readonly Hop[] }) {
  const failed = hops.filter((hop) => hop.fate === 'lost' && isAside(hop, layout, hops))
  return [...new Map(failed.map((hop) => [`${hop.from} ${hop.to}`, hop]))].map(([key, { from, to }]) => {
    const { route, wallAt = 0.86 } = layout.lane(from, to, -layout.road / 3)
    return (
      <g key={key} opacity={0.3} aria-hidden="true">
        <Trail route={route} color="var(--dim)" width={2} lostAt={wallAt} />
      </g>
    )
  })
}

/** Each message leaves a line on its stretch of the road. The latest shows its id, and so does each that was dropped. */
function Trails({ layout, hops }: { layout: RingLayout; hops: readonly Hop[] }) {
  return [...layout.stops.keys()].map((from) => {
    const sent = hops.filter((hop) => hop.from === from && !isAside(hop, layout, hops))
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
  const isParticipant = (useIsFreePlay() || view.round.isStuck) && server.election !== null
  const spot = layout.spots.get(id)
  const stop = layout.stops.get(id)
  if (spot === undefined || stop === undefined) return null
  const { size, step, area } = layout
  const isStuck = view.round.isStuck && leader === null
  const text = isParticipant ? ['participant', 'takes part', 'waits', 'in'] : ['no leader', '→ ?']
  const tag =
    roleTag(server) ?? (isStuck || isParticipant ? { text, color: isStuck ? 'var(--warn)' : 'var(--dim)' } : null)
  const words = step - size > BUBBLE - 1 && status === 'up' ? wordsOf(server, view) : null
  const unled = isStuck ? 'worried' : server.election === null ? 'calm' : 'calling'
  const face = leader === null ? unled : view.round.isStuck ? 'calm' : 'happy'
  return (
    <>
      <Robot
        {...{ id, size, face }}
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

function isAlone(id: string, hops: readonly Hop[]): boolean {
  const sent = hops.filter(({ from }) => from === id)
  return sent.length > 0 && sent.every(({ fate }) => fate === 'lost')
}

/** A server's latest decision, until it knows the winner. */
function wordsOf(server: ServerView, { round }: ElectionView): string | null {
  const { id, leader, compared, election, candidateId: own } = server
  const isBack = round.hops.some((hop) => hop.to === id && hop.id === own && hop.fate === 'arrived')
  if (leader === id) return isBack ? `My ${own}\nis back!` : isAlone(id, round.hops) ? 'Nobody\nanswers' : null
  if (leader !== null || election === null) return null
  if (compared === null) return round.starters.includes(id) ? `I start:\nsend ${own}` : null
  if (compared.did === 'forwarded')
    return `${compared.id} ${compared.id > own ? '>' : '<'} ${own}:\npass ${compared.id}`
  return `${own} > ${compared.id}:\n${compared.did === 'dropped' ? `drop ${compared.id}` : `send ${own}`}`
}
