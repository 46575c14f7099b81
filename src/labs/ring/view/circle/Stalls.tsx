import { group, range } from 'd3'
import type { ProcessId } from '../../../../kit/index.ts'
import {
  Arrow,
  type Box,
  clamp,
  Cloud,
  Label,
  type LabProps,
  Marks,
  middleOf,
  Outdoors,
  type Placed,
  Plate,
  type Room,
  row,
  Scene,
  type Spot,
  StagePart,
  Table,
  useLayout,
  useShows,
} from '../../../../ui/index.ts'
import { actionOf, type Focus, focusOf, isBurst, isBusy } from '../../view-model/focus.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'
import { ownerColor, shardColor } from '../colours.ts'
import { useFollowed } from '../selection.ts'
import { lookOf } from '../stage/messages.ts'
import { Robot } from '../stage/Robot.tsx'
import { CREAM, Key, PLATE_TEXT, RoundPlate } from './Key.tsx'
import { boardOf } from './board.ts'
import { settingsText } from '../describe.ts'
import { Speaker } from '../stage/Speaker.tsx'
import { type Move, type Moves, moduloMoves } from '../../view-model/moves.ts'
import { least, type Market, marketIn } from './layout.ts'

interface StallsLayout extends Market {
  /** From the top of each awning to the foot of its counter. */
  stalls: ReadonlyMap<ProcessId, Box>
  horizon: number
}

const useColors = () => (useShows('shard-colours', false) ? shardColor : ownerColor)

/** Under modulo placement there is no ring. Each server has a stall for the keys with its remainder. */
export function Stalls(props: LabProps<RingLabView>) {
  const { view, world } = props
  const moves = useShows('moves') ? moduloMoves(view) : null
  const followed = useFollowed(props)
  const focus = moves === null ? focusOf(view, world, followed) : null
  const hasClients = useShows('clients')
  const colorOf = useColors()
  const isTall = !hasClients && moves === null
  const members =
    view.change?.after ??
    view.servers
      .filter(({ member }) => member !== 'left')
      .map(({ id }) => id)
      .toSorted()
  const under = ({ stalls, horizon }: StallsLayout, { width, height }: Room) => (
    <>
      <Outdoors {...{ width, height, horizon }} hills={70} ground="sand" />
      {width > 700 && <Cloud x={width * 0.09} y={height * 0.26} size={0.7} />}
      {Array.from(stalls, ([id, box], i) => (
        <Stall key={id} box={box} color={colorOf(i)} remainder={members.indexOf(id)} />
      ))}
    </>
  )
  return (
    <Scene
      {...props}
      {...{ under, least }}
      layout={useLayout(layoutOf, hasClients, isTall)}
      label="The servers and their keys"
      message={lookOf}
      mostPills={isBusy(world) || isBurst(view) ? 0 : 6}
    >
      {(layout) => (
        <>
          {view.servers.map((server, i) => (
            <Robot key={server.id} {...{ view, server }} size={layout.robot} color={colorOf(i)} />
          ))}
          <StagePart name="keys">
            <Stock {...{ layout, view, moves }} followed={focus?.key.key} />
          </StagePart>
          {moves && view.servers.length <= 8 && (
            <Removals layout={layout} moves={moves.byRemainder} server={moves.server} />
          )}
          <Around {...{ layout, view, focus, moves }} isQuiet={isBusy(world) || focus === null} />
        </>
      )}
    </Scene>
  )
}

type AroundProps = { layout: Market; view: RingLabView; focus: Focus | null; moves: Moves | null; isQuiet: boolean }

/** The settings, the client and the board. */
function Around({ layout, view, focus, moves, isQuiet }: AroundProps) {
  const { board, stand, settings, sharesBoard } = layout
  const takesBoard = useShows('clients') && sharesBoard && !isQuiet
  const table = boardOf(view, focus, moves, useColors())
  return (
    <>
      <StagePart name="settings" usually={view.n > 1}>
        <Label className="ring-settings" {...settings} text={settingsText(view)} anchor="start" weight={700} />
      </StagePart>
      {(!sharesBoard || takesBoard) && <Speaker {...{ view, stand }} isQuiet={isQuiet && view.search === null} />}
      <StagePart name="board">{!takesBoard && <Table {...table} box={board} />}</StagePart>
    </>
  )
}

/** The stalls take the room that the client and the moving keys do not need. */
function layoutOf(room: Room, hasClients: boolean, isTall: boolean, processes: readonly Placed[]): StallsLayout {
  const market = marketIn(room)
  const { area, stand, street } = market
  const ids = processes.filter(({ beside }) => beside === null).map(({ id }) => id)
  const x = hasClients ? street.x : Math.min(street.x, 16)
  const height = area.height * (isTall ? 0.88 : 0.6)
  const boxes = row({ x, y: 14, width: street.x + street.width - x, height }, ids.length, 240)
  const stalls = new Map(ids.map((id, i) => [id, boxes[i] as Box]))
  const robot = Math.min((boxes[0]?.width ?? 0) * 0.6, height * 0.28)
  const spots = new Map<ProcessId, Spot>()
  for (const [id, box] of stalls)
    spots.set(id, { x: middleOf(box).x, y: box.y + box.height * 0.55 - robot / 2, r: robot / 2 })
  for (const { id, beside } of processes)
    if (beside !== null) spots.set(id, { x: stand.x, y: stand.y - stand.size / 2, r: stand.size / 3 })
  return { ...market, spots, stalls, robot, horizon: height * 0.85 }
}

function Stall({ box, color, remainder }: { box: Box; color: string; remainder: number }) {
  const { y, height } = box
  const width = box.width * 0.88
  const eave = y + height * 0.14
  const counter = y + height * 0.55
  const back = { x: -width / 2, y: eave, width, height: counter - eave }
  const front = { x: -width / 2 - 2, y: counter, width: width + 4, height: y + height - counter }
  const sign = { x: -width * 0.46, y: y + height - 29, width: width * 0.92, height: 25 }
  const wall = `color-mix(in srgb, ${color} 14%, var(--scene-wall))`
  const text = width >= 102 && remainder < 10 ? `remainder ${remainder}` : `${remainder}`
  return (
    <g className="ring-stall" transform={`translate(${middleOf(box).x} 0)`}>
      <rect {...back} fill={wall} stroke="var(--scene-wood-shade)" strokeWidth={Math.min(4, width / 10)} />
      <g className="ring-awning">
        <Awning width={box.width * 0.96} top={y} eave={eave} color={color} />
      </g>
      <rect {...front} rx={5} fill="var(--scene-wood)" />
      {remainder >= 0 && width > 24 && (
        <Plate box={sign} rx={6} fill={CREAM} text={text} size={17} least={14} {...PLATE_TEXT} />
      )}
    </g>
  )
}

function Awning({ width, top, eave, color }: Record<'width' | 'top' | 'eave', number> & { color: string }) {
  const stripe = (i: number) => {
    const a = (i / 7 - 0.5) * width
    const b = ((i + 1) / 7 - 0.5) * width
    return [
      `M${a * 0.86} ${top}H${b * 0.86}L${b} ${eave}H${a}z`,
      `M${b} ${eave - 0.5}v${width / 40}a1 .8 0 0 1 ${a - b} 0v${-width / 40}z`,
    ]
  }
  const stripes = (first: number) => range(first, 7, 2).flatMap(stripe).join('')
  const valance = range(7).map((i) => stripe(i)[1])
  return (
    <>
      <path d={stripes(0)} fill={`color-mix(in oklch, ${color} 82%, white)`} />
      <path d={stripes(1)} fill={CREAM} />
      <path d={valance.join('')} opacity={0.1} />
    </>
  )
}

/** The keys on their stalls. One that has to move stays faint where it was. */
function Stock(props: { layout: StallsLayout; view: RingLabView; moves: Moves | null; followed: string | undefined }) {
  const { layout, view, moves, followed } = props
  const colorOf = useColors()
  const moveOf = (one: KeyView) => moves?.byRemainder.find(({ key }) => key === one.key)
  const byStall = group(view.keys, (one) => moveOf(one)?.from ?? one.owners[0])
  const most = Math.max(1, ...Array.from(byStall.values(), (keys) => keys.length))
  return (
    <Marks label="Keys" ids={view.keys.map(({ key }) => key)}>
      {[...layout.stalls].flatMap(([id, box], index) => {
        const width = box.width * 0.84
        const height = box.height * 0.45 - 34
        const fit = (count: number) => Math.min(62, height / count, width / Math.ceil(most / count))
        const rows = [1, 2, 3, 4, 6].reduce((best, one) => (fit(one) > fit(best) ? one : best))
        const keys = byStall.get(id) ?? []
        const size = fit(rows)
        const across = Math.min(keys.length, Math.ceil(most / rows))
        return keys.map((one, i) => {
          const x = middleOf(box).x + ((i % across) - (across - 1) / 2) * size
          const y = box.y + box.height * 0.55 + 3 + height / 2 + (Math.floor(i / across) - (rows - 1) / 2) * size
          return (
            <Key
              key={one.key}
              of={one}
              action={actionOf(view)}
              isChosen={one.key === followed}
              at={{ x, y }}
              size={size * (one.key === followed ? 1.1 : 0.9)}
              color={colorOf(index)}
              isFaint={moveOf(one) !== undefined}
            />
          )
        })
      })}
    </Marks>
  )
}

/** The plates of more moving keys would cover each other. */
const MOST_PLATES = 16

/** One arrow for each pair of stalls, with the keys that take it. A move between two other servers is amber. */
function Removals({ layout, moves, server }: { layout: StallsLayout; moves: readonly Move[]; server: ProcessId }) {
  const ways = [...group(moves, ({ from, to }) => `${from} ${to}`)].map(([name, keys]) => {
    const { from, to } = keys[0] as Move
    const a = layout.stalls.get(from) as Box
    const b = layout.stalls.get(to) as Box
    return { name, keys, a, b, color: from === server || to === server ? 'var(--ok)' : 'var(--warn)' }
  })
  ways.sort((p, q) => Math.abs(p.a.x - p.b.x) - Math.abs(q.a.x - q.b.x))
  const areDots = moves.length > MOST_PLATES
  return ways.map(({ name, keys, a, b, color }, i) => {
    const top = a.y + a.height + 6
    const room = layout.area.height - top - 22
    const size = areDots ? 11 : clamp(room / 4, 20, 38)
    const deep = top + 16 + (room - 16) * ((i + 1) / ways.length)
    const shift = (i / ways.length - 0.5) * a.width * 0.6
    const x1 = middleOf(a).x + shift
    const x2 = middleOf(b).x - shift
    const shown = keys.slice(0, areDots ? 10 : 3)
    const route = (t: number) => ({ x: x1 + (x2 - x1) * t * t * (3 - 2 * t), y: top + 4 * t * (1 - t) * (deep - top) })
    return (
      <g key={name} data-move={name}>
        <Arrow route={route} width={2.5} color={color} />
        {shown.map(({ key }, k) => (
          <g key={key} transform={`translate(${(x1 + x2) / 2 + (k - (shown.length - 1) / 2) * size} ${deep})`}>
            <RoundPlate name={key} size={size} color={color} />
          </g>
        ))}
      </g>
    )
  })
}
