import { memo } from 'react'
import type { Flying } from '../../../../kit/index.ts'
import {
  Awaited,
  type LabProps,
  type Look,
  onDemand,
  type Room,
  Scene,
  useLayout,
  usePicture,
} from '../../../../ui/index.ts'
import type { ShopConfig } from '../../protocol/shop/config.ts'
import { SERVICE_OF, stepsOf } from '../../protocol/shop/steps.ts'
import type { ShopView } from '../../view-model/shop/view-types.ts'
import { Desk, Question } from './Desk.tsx'
import { LostReply, type PartProps, Receipt, Station, statusOf } from './Counter.tsx'
import { Customer } from './Customer.tsx'
import { Faults, gapsOf, wiredIn } from './Faults.tsx'
import { floorLayout, type FloorLayout } from './floor-layout.ts'
import { focusOf, isRefundUnheard } from '../../view-model/shop/focus.ts'
import { LastWords } from './LastWords.tsx'
import { Room as Cafe } from './Room.tsx'
import { Track } from './Track.tsx'
import { COMMANDS, numberOf } from './words.ts'
import { factsOf } from '../../view-model/message-facts.ts'

const least = (narrow: boolean) => (narrow ? { width: 370, height: 400 } : { width: 860, height: 330 })
/** Two-phase commit has no track of steps, so it fits beside a rule. */
const leastWithoutTrack = (narrow: boolean) => (narrow ? least(narrow) : { width: 744, height: 330 })

const TillStage = onDemand(async () => (await import('./TillStage.tsx')).TillStage)
const LogsStage = onDemand(async () => (await import('./LogsStage.tsx')).LogsStage)
const WorkerLanes = onDemand(async () => (await import('./WorkerLanes.tsx')).WorkerLanes, Awaited)
const Rates = onDemand(async () => (await import('./Rates.tsx')).Rates)

export function ShopStage(props: LabProps<unknown> & { shop: ShopView }) {
  const picture = usePicture()
  const { logs } = props.shop
  if (picture === 'logs' && logs !== null) return <LogsStage {...props} logs={logs} />
  if (picture === 'till') return <TillStage {...props} />
  if (picture === 'rates') return <Rates {...props} />
  return picture === 'workers' ? <WorkerLanes {...props} /> : <CafeStage {...props} />
}

/** The desk above the counter with its four services, and below them the progress of one order. */
function CafeStage(props: LabProps<unknown> & { shop: ShopView }) {
  const { shop, world, selected } = props
  const { payFirst } = world.config as ShopConfig
  const customers = shop.customers.flatMap(({ id, hasOrdered }) => (hasOrdered || id === 'c1' ? id : []))
  const isFree = props.guide !== 'beats'
  const ticket = focusOf(shop, selected)
  const isSaga = shop.commit === 'saga'
  // Of two customers, the one who has a drink while the stage follows the other.
  const served = shop.customers.find(
    ({ id, place, cups }) => customers.length === 2 && cups > 0 && place === 'away' && id !== ticket?.customer,
  )?.id
  const wired = isFree ? wiredIn(world, ticket?.order === shop.repeatedRefund) : []
  const layOut = useLayout(cafeLayout, { payFirst, customers, served, isSaga, wired })
  const isLost =
    isRefundUnheard(ticket) && statusOf(shop, 'desk') === 'down' && !world.flights.some(({ to }) => to === 'desk')
  const isQuiet =
    !(isFree && world.cuts.length > 0) &&
    !world.flights.some(({ from, to }) => (from === 'desk' || to === 'desk') && from[0] !== 'c' && to[0] !== 'c')
  const state = JSON.stringify([{ ...shop, disks: null, logs: null, tickets: null }, ticket, isLost, isQuiet, isFree])
  return (
    <Scene
      {...props}
      label="The coffee shop"
      className="tx-stage shop-stage"
      layout={layOut}
      least={isSaga ? least : leastWithoutTrack}
      cuts={isFree ? 'own' : 'none'}
      message={lookOf}
      mostPills={8}
      under={(layout) => <Cafe layout={layout} />}
    >
      {(layout) => (
        <>
          <Picture {...{ shop, ticket, layout, isLost, isQuiet, isFree, state }} />
          {isFree && <Faults {...{ shop, ticket, layout, world }} dispatch={props.dispatch} />}
        </>
      )}
    </Scene>
  )
}

type Contents = { payFirst: boolean; customers: string[]; served: string | undefined; isSaga: boolean; wired: string[] }

function cafeLayout(room: Room, { payFirst, customers, served, isSaga, wired }: Contents): FloorLayout {
  const usual = stepsOf({ payFirst }).map((step) => SERVICE_OF[step])
  // The stock starts the bar, so a saga that takes payment later has begun the drink by then.
  const services = isSaga && !payFirst ? (['stock', 'bar', 'till', 'shelf'] as const) : usual
  const layout = floorLayout(room, services, customers, served, isSaga)
  return { ...layout, gaps: gapsOf(layout, wired) }
}

type PictureProps = PartProps & Record<'isLost' | 'isQuiet' | 'isFree', boolean> & { state: string }

/** Every frame brings a new view, so `state` says whether it has changed. */
const Picture = memo(
  function Picture({ isLost, isQuiet, isFree, ...props }: PictureProps) {
    const { shop, layout } = props
    return (
      <>
        {isLost && <LostReply layout={layout} />}
        {isQuiet && <LastWords {...props} />}
        <Desk {...props} />
        <Question {...props} />
        {layout.services.map((id) => (
          <Station key={id} id={id} {...props} />
        ))}
        {shop.customers.map((customer) => (
          <Customer key={customer.id} customer={customer} isFree={isFree} {...props} />
        ))}
        <Track {...props} />
        {shop.commit === 'saga' && <Receipt {...props} />}
      </>
    )
  },
  (a, b) => a.state === b.state && a.layout === b.layout,
)

/** Commands, votes and decisions are solid; receipts and inquiries are hollow. Routine talk is hidden. */
function lookOf({ type, label, facts, from, to }: Flying, { narrow }: FloorLayout): Look | null {
  const { undo, key = '', answer = '', commits } = factsOf({ facts })
  switch (type) {
    case 'Do':
    case 'Command':
      if (!undo) return { text: COMMANDS[to]?.do[Number(narrow)] }
      if (to === 'till') return { text: `refund ${narrow ? '' : 'order '}${numberOf(key)}`, color: 'var(--violet)' }
      return { text: COMMANDS[to]?.undo[Number(narrow)], color: 'var(--violet)' }
    case 'Prepare':
      return { text: narrow ? 'prepare?' : 'can you commit?' }
    case 'Inquire':
      if (to !== 'desk') return { color: 'var(--warn)' }
      if (!narrow) return { text: 'commit or abort?', color: 'var(--warn)', hollow: true }
      return { text: from === 'till' ? 'decision?' : '?', color: 'var(--warn)', hollow: true }
    case 'Done':
    case 'Event':
      if (answer === 'busy' || (type === 'Done' && answer === 'done')) return null
      return ['done', 'undone', 'poured'].includes(answer)
        ? { text: narrow ? 'ok' : 'done', hollow: true }
        : { text: 'failed', color: 'var(--bad)' }
    case 'Order':
    case 'Sorry':
    case 'Ready':
    case 'Cup':
      return { text: label }
    case 'Vote':
    case 'Decision':
      return { text: label, color: commits ? 'var(--green)' : 'var(--bad)' }
    case 'Ack':
      return { text: 'ok', hollow: true }
    default:
      return null
  }
}
