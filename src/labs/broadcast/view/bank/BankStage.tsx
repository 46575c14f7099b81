import type { ProcessId } from '../../../../kit/index.ts'
import {
  add,
  Camera,
  Card,
  Label,
  type LabProps,
  type LookOf,
  memoByValue,
  Outdoors,
  pathOf,
  Plate,
  type Room,
  type Route,
  Scene,
  Server,
  type Size,
  Stroke,
  textWidth,
  usePicture,
} from '../../../../ui/index.ts'
import { AGAIN, coins } from '../../narration/labels.ts'
import { hasLink } from '../../protocol/topology.ts'
import type { BankView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { Resends } from '../Resends.tsx'
import { SlowLink } from '../SlowLink.tsx'
import { Account, arrow, COIN_INK, RECORDED } from './Coins.tsx'
import { Moments } from './Moments.tsx'
import { Photograph } from './Photograph.tsx'
import { type BankLayout, laneOf, leftOf, layOutBank, TITLE } from './layout.ts'

/** A marker that has no room for its name. A tall one shows behind a coin. */
const flag = (height: number) => `M-1.5,4V${-height}h3l19,8l-19,8V4z`

const look: LookOf = ({ type, label, payload }, { spots }) => {
  if (type === 'Ack') return null
  // Eight servers send 56 markers, which would hide the coins.
  if (type === 'Marker' && spots.size > 4) return { color: `color-mix(in srgb, ${RECORDED} 38%, transparent)` }
  const isRoomy = [...spots.values()].every((spot) => 'height' in spot && spot.height >= 66)
  if (type === 'Marker') return { text: label === AGAIN ? undefined : 'marker', icon: flag(isRoomy ? 42 : 22) }
  return label === AGAIN ? { hollow: true } : { text: payload ?? '', ink: COIN_INK }
}
const hidden: LookOf = () => null

const least = (narrow: boolean) => (narrow ? { width: 340, height: 340 } : { width: 760, height: 300 })

export function BankStage(props: LabProps<BankView>) {
  const { view } = props
  const { servers, photo } = view
  const ids = servers.map(({ id }) => id)
  const showsMoments = usePicture() === 'moments' && photo !== null
  return (
    <Scene
      {...props}
      className="broadcast"
      label="The servers with their coins, and the snapshot"
      layout={layOutBank}
      least={least}
      message={showsMoments ? hidden : look}
      island={() => null}
      under={(layout, room) => (
        <>
          <Outdoors width={room.width} height={room.height} horizon={0.84 * room.height} hills={0.2 * room.height} />
          {!showsMoments && <Links layout={layout} room={room} view={view} />}
        </>
      )}
    >
      {(layout) => (
        <>
          {showsMoments && <Moments area={layout.area} ids={ids} photo={photo} />}
          {!showsMoments &&
            servers.map((server, i) => {
              const { width = 0, height = 0, y = 0 } = layout.spots.get(server.id) ?? {}
              const recorded = photo?.balances[i] ?? null
              const side = y > 0.6 * layout.area.height ? 1 : -1
              const label = describe(view, server.id)
              return <Branch key={server.id} {...server} {...{ width, height, recorded, side, label }} />
            })}
          <Resends view={view} world={props.world} at={(id) => besideCard(layout, id)} />
          <Photograph {...layout.photo} ids={ids} photo={photo} coins={view.coins} />
        </>
      )}
    </Scene>
  )
}

/** On the side that faces away from the middle, and so from the links. */
function besideCard({ spots, area }: BankLayout, id: ProcessId) {
  const spot = spots.get(id)
  if (spot === undefined || spot.height < 66) return null
  const isLow = spot.y > 0.6 * area.height
  const x = spot.x + (spot.x > area.width / 2 + 1 ? 1 : -1) * (spot.width / 2 + (isLow ? 36 : -30))
  return { x, y: isLow ? spot.y : spot.y + spot.height / 2 + 24 }
}

const beside = (route: Route, share: number, gap: number) => add(route(share), leftOf(route(0), route(1)), gap)

function Links({ layout, room, view }: { layout: BankLayout; room: Room; view: BankView }) {
  const ids = view.servers.map(({ id }) => id)
  const lanes = ids.flatMap((from) =>
    ids.flatMap((to) => (hasLink(from, to, ids, view.topology) ? (laneOf(layout.spots, from, to) ?? []) : [])),
  )
  const recording = (view.photo?.links ?? []).flatMap(({ from, to, state }) =>
    state === 'recording' ? (laneOf(layout.spots, from, to) ?? []) : [],
  )
  const underWay = view.coins - view.servers.reduce((sum, { balance }) => sum + balance, 0)
  const isDense = lanes.length > 12
  const [only] = recording.length === 1 && !room.narrow && ids.length < 4 ? recording : []
  const right = layout.area.width - 18
  const hasKey = recording.length > 0 && !only && !room.narrow
  const heading = { y: TITLE / 2 + 3, anchor: 'start' } as const
  const watched = { size: 18, weight: 700, color: RECORDED }
  const bands = recording.map((route) => pathOf(route, 0.02, 0.98)).join('')
  const ways = lanes.map((route) => (isDense ? pathOf(route) : arrow(route))).join('')
  // Coins for a server that does not run are on a link only while they are sent again.
  const title =
    underWay > 0 && view.servers.some(({ status }) => status !== 'up')
      ? `${coins(underWay)} paid but not received`
      : `Right now: ${underWay > 0 ? coins(underWay) : 'no coins'} under way`
  const slowName =
    room.narrow || view.slow.length > 2 ? null : view.slow.length > 1 || right < 700 ? 'slow' : 'slow link'
  return (
    <>
      <Stroke d={bands} color={RECORDED} width={isDense ? 3 : room.narrow ? 12 : 20} opacity={isDense ? 0.16 : 0.3} />
      <Stroke d={ways} width={isDense ? 1 : 3} opacity={isDense ? 0.14 : 0.6} />
      {view.slow.map(({ from, to }) => {
        const route = laneOf(layout.spots, from, to)
        if (route === null) return null
        const at = add(beside(route, view.slow.length > 1 ? 0.7 : 0.3, room.narrow ? 20 : 42), { x: 0, y: 10 }, 1)
        return <SlowLink key={from + to} route={route} at={at} name={slowName} />
      })}
      {hasKey && <Stroke d={`M${right - 190},${heading.y}h26`} color={RECORDED} width={16} opacity={0.3} />}
      {hasKey && <Label {...heading} {...watched} text="being watched" x={right - 148} />}
      <Label {...heading} text={title} x={16} size={room.narrow ? 14 : 18} weight={680} />
      {only && <Label {...watched} text="watched" {...beside(only, 0.72, 40)} />}
    </>
  )
}

interface BranchProps extends Size {
  id: ProcessId
  balance: number
  /** The balance that it has recorded for the latest snapshot. */
  recorded: number | null
  /** The edge that faces away from the links: −1 for the top. */
  side: number
  label: string
}

const Branch = memoByValue(function Branch({ label, recorded, side, ...account }: BranchProps) {
  const { id, width, height } = account
  const box = { x: -width / 2, y: -height / 2, width, height, rx: 0.2 * height }
  const text = `recorded ${recorded}`
  const wide = textWidth(text, 16, 700) + 22
  const x = Math.max(0, width - wide) / 2
  const tag = { text, x, width: wide, y: side * (height / 2 + 6), height: 26, rx: 13, size: 16, weight: 700 }
  return (
    <Server id={id} label={label} data={{ 'data-recorded': recorded !== null || undefined }}>
      <Card {...box} />
      {recorded !== null && <rect {...box} fill="none" strokeWidth={3} style={{ stroke: RECORDED }} />}
      <Account {...account} />
      {recorded !== null && height < 66 && <Camera x={width / 2 - 4} y={-height / 2 - 2} size={0.65} />}
      {recorded !== null && height >= 66 && <Plate {...tag} stroke={RECORDED} color={RECORDED} />}
    </Server>
  )
})
