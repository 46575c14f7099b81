import { type Flying, who } from '../../../../kit/index.ts'
import {
  Label,
  type LabProps,
  Mark,
  pathOf,
  type Point,
  routeIn,
  StatusBadge,
  Stroke,
  useForbidden,
  useShows,
} from '../../../../ui/index.ts'
import { cutsOff } from '../../view-model/controls.ts'
import type { ClientView, ZooView } from '../../view-model/view-types.ts'
import { colorOf } from '../colors.ts'
import { Bell, Key, Line } from '../marks.tsx'
import { bellOf, type LocksLayout, waitingPlace, watchLine } from './layout.ts'

interface LineProps {
  layout: LocksLayout
  client: ClientView
  x: number
}

/** The session ties a client to its znode. Scissors cut it. */
export function Cord({ layout, client, x, isTied, of }: LineProps & { isTied: boolean; of: LabProps<ZooView> }) {
  const { id, status, session, phase } = client
  const { ticket, board, clock, worker } = layout
  const isForbidden = useForbidden('cut') !== null
  const hasScissors = useShows('scissors') && !isForbidden
  const cuts = of.world.cuts.filter(({ from, to }) => from === id || to === id)
  // A partition also parts clients from each other, which says nothing about their lines to ZooKeeper.
  const isCutFrom = (server: string) => cuts.some(({ from, to }) => server === from || server === to)
  const isCutOff = of.view.servers.every((one) => isCutFrom(one.id))
  const isCut = isCutOff || isCutFrom(client.server ?? '')
  const isAlive = session !== null && session !== 'expired'
  const isHeard = isAlive && status === 'up' && phase === 'connected' && !isCut
  const at = { x, y: (clock.y + clock.r + worker.top) / 2 }
  if (session === null && !isCut) return null
  const top = isTied ? ticket.y + ticket.height : board.y + board.height
  const heal = () => of.dispatch({ type: 'mend', links: cuts })
  const cut = () => of.dispatch(cutsOff(id, of.view.servers).commands[0])
  return (
    <g style={{ color: colorOf(id) }}>
      {isAlive && <Line client={id} d={`M${x} ${top}V${clock.y}`} />}
      <Line client={id} d={`M${x} ${clock.y}V${worker.top}`} isSilent={!isHeard} />
      {isCut && (
        <Mark id={`heal ${id}`} label={`Heal ${who(id)}’s line`} className="cut-label" at={at} onPress={heal}>
          <path d="M-14 -14h84v28h-84z" style={{ fill: 'transparent', stroke: 'none' }} />
          <circle r={11} />
          <path d="M-4 -4 4 4M4 -4 -4 4" />
          <Label text={isCutOff ? 'cut off' : 'line cut'} x={17} anchor="start" weight={640} />
        </Mark>
      )}
      {hasScissors && isHeard && (
        <Mark id={`cut ${id}`} label={`Cut ${who(id)}’s line`} at={at} onPress={cut}>
          <title>Cut this line</title>
          <rect x={-12} y={-14} width={48} height={28} fill="transparent" />
          <path className="zk-scissors" d="M5 -5l16 9a3.5 3.5 0 1 1 -.1 .1M5 5l16 -9a3.5 3.5 0 1 0 -.1 -.1" />
        </Mark>
      )}
    </g>
  )
}

/** A bell, tied to the znode that it watches. */
export function Watch({ layout, client, x, watched }: LineProps & { watched: string | null }) {
  const { id, rings, watching } = client
  if (watching === null && !rings) return null
  const bell = bellOf(layout, x)
  const { start, d } = watchLine(layout, x, watched)
  return (
    <g aria-hidden="true" pointerEvents="none">
      {!rings && <Stroke d={d} color={colorOf(id)} width={3} dash="0.1 7" />}
      {!rings && <circle cx={start.x} cy={start.y} r={7} fill={colorOf(id)} />}
      <Bell {...bell} r={layout.isRoomy ? 17 : 11} client={id} rings={rings} />
      {layout.isRoomy && <Label text="watch" x={bell.x - 4} y={bell.y + 32} weight={600} color={colorOf(id)} />}
    </g>
  )
}

interface LaneProps {
  layout: LocksLayout
  client: ClientView
  /** The verdict on a write that came after a later holder's, and its token. */
  late: { verdict: string; number: number } | null
  flights: readonly Flying[]
  /** Another client's late write takes the place at the store's door. */
  isCrowded: boolean
}

/** The way of a client's writes to the store. */
export function Lane({ layout, client: { id, activity, status }, late, flights, isCrowded }: LaneProps) {
  const route = routeIn(layout, id, 'store')
  const sent = flights.filter(({ from, to }) => from === id && to === 'store')
  const isWriting = sent.length > 0 || (activity === 'holding' && status === 'up')
  if (route === null || (late === null && !isWriting)) return null
  const isDelayed = sent.some(({ held }) => held)
  const { x, y } = route(1)
  const isRefused = late?.verdict === 'refused'
  const color = late === null ? colorOf(id) : 'var(--bad)'
  const { narrow } = layout
  const waitsAt = route(waitingPlace(layout, id)).x
  const note = narrow ? { x: waitsAt + 68, y: y - 12, size: 14 } : { x: waitsAt, y: y - 28, size: 16 }
  const tip = narrow ? `M${x - 6} ${y - 9}l6 8l6 -8` : `M${x + 10} ${y - 6}l-9 6l9 6`
  const door = narrow ? { x: x + 26, y: y - 16 } : { x: x + 40, y: y - 26 }
  return (
    <g aria-hidden="true" data-lane={late?.verdict ?? 'accepted'}>
      <Stroke d={pathOf(route, 0, 1, 60)} color={color} width={3} dash={(isRefused || isDelayed) && '7 7'} />
      {isDelayed && <Label text="delayed" {...note} weight={640} color="var(--warn)" />}
      {!isRefused && !isDelayed && <Stroke d={tip} color={color} width={3} />}
      {!isDelayed && (late !== null || !isCrowded) && <Page {...door} {...{ late, color }} isSmall={narrow} />}
    </g>
  )
}

/** The write itself, at the store's door. A refused one shows its token. */
function Page({ x, y, late, color, isSmall }: Point & { late: LaneProps['late']; color: string; isSmall: boolean }) {
  const fill = late === null ? 'var(--panel)' : 'var(--bad-soft)'
  const token = isSmall ? { x: 28, r: 13 } : { x: -4, y: -44, r: 16 }
  return (
    <g transform={`translate(${x} ${y})`}>
      <g transform={isSmall ? 'scale(0.6)' : undefined}>
        <path d="M-17 -23h23l11 11v35h-34z" fill={fill} stroke={color} strokeWidth={3} strokeLinejoin="round" />
        <Stroke d="M-9 -5h18M-9 4h18M-9 13h11" color={color} />
      </g>
      {late?.verdict === 'refused' && <StatusBadge status="down" x={-22} y={isSmall ? 2 : 16} r={13} />}
      {late?.verdict === 'refused' && <Key number={late.number} color={color} {...token} />}
    </g>
  )
}
