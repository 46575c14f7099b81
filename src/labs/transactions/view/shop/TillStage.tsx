import type { Flying, ProcessId } from '../../../../kit/index.ts'
import {
  Card,
  Indoors,
  Label,
  type LabProps,
  type Look,
  Machine,
  pathOf,
  Person,
  type Point,
  reversed,
  type Room,
  Scene,
  Server,
  type Spot,
  StatusBadge,
  straight,
  Stroke,
} from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import { PRICE } from '../../protocol/shop/config.ts'
import type { ShopView, TicketView } from '../../view-model/shop/view-types.ts'
import { CHALK, paint } from '../marks.tsx'
import { Coins, Till, WOOD } from './art.tsx'
import { statusOf } from './Counter.tsx'
import { describeInShop } from './describe.ts'
import { focusOf } from '../../view-model/shop/focus.ts'
import { numberOf } from './words.ts'
import { factsOf } from '../../view-model/message-facts.ts'

const least = (narrow: boolean) => (narrow ? { width: 350, height: 440 } : { width: 860, height: 330 })

/** The desk and the till at the two ends of a long road. On a phone the road runs downwards. */
function layout(room: Room) {
  const { width, height, narrow } = room
  const size = narrow ? 76 : Math.min(180, height * 0.38)
  const level = Math.min(height * 0.36, height - 150 - size / 2)
  const spotAt = (x: number, y: number): Spot => ({ x, y, width: size, height: size })
  const desk = narrow ? spotAt(70, 56) : spotAt(138, level)
  const till = narrow ? spotAt(70, height - 72) : spotAt(width - 138, level)
  const roadAt = (side: number) =>
    narrow
      ? straight({ x: 84, y: 134 }, { x: 84, y: till.y - 56 })
      : straight({ x: desk.x + 120, y: level - 12 + side * 30 }, { x: till.x - 140, y: level - 12 + side * 30 })
  const there = roadAt(-1)
  const back = reversed(roadAt(1))
  const route = (from: ProcessId, to: ProcessId) =>
    from === 'desk' && to === 'till' ? there : from === 'till' && to === 'desk' ? back : null
  const card = narrow ? { width: width - 150, height: 70 } : { width: 216, height: 74 }
  const cardBy = ({ x, y }: Point) =>
    narrow ? { ...card, x: 140, y: y - 35 } : { ...card, x: x - 108, y: y + size / 2 + 44 }
  const guest = narrow
    ? { x: width - 56, y: height / 2 + 24, size: 104 }
    : { x: width / 2 - 50, y: height - 14, size: Math.min(190, height - level - 96) }
  const spots = new Map(Object.entries({ desk, till }))
  return { ...room, size, spots, route, there, back, guest, log: cardBy(desk), notes: cardBy(till) }
}
type TillLayout = ReturnType<typeof layout>

/** One order's payment: the messages between the desk and the till, and what each has on disk. */
export function TillStage(props: LabProps<unknown> & { shop: ShopView }) {
  const { shop } = props
  const ticket = focusOf(shop, null)
  return (
    <Scene
      {...props}
      label="The order desk and the till"
      className="tx-stage till-stage"
      {...{ layout, least }}
      cuts="none"
      message={(flight, laid) => lookOf(flight, shop, laid.narrow)}
      under={(laid) => <Road {...laid} />}
    >
      {(laid) => (
        <>
          <Service id="desk" name="Order desk" shop={shop} layout={laid} />
          <Service id="till" name="Till" shop={shop} layout={laid} />
          {ticket && <Records {...{ shop, ticket }} layout={laid} />}
          {ticket && <Guest {...{ shop, ticket }} layout={laid} />}
        </>
      )}
    </Scene>
  )
}

function lookOf({ type, facts, from, to }: Flying, { lateCharge }: ShopView, narrow: boolean): Look | null {
  const { undo, key = '', answer } = factsOf({ facts })
  const order = `${narrow ? '' : 'order '}${numberOf(key)}`
  if (to === 'till') return undo ? { text: `refund ${order}`, color: paint('violet') } : { text: `charge ${order}` }
  if (from !== 'till' || type !== 'Event') return null
  if (lateCharge !== null) return { text: narrow ? 'refused' : 'refused: cancelled', color: paint('violet') }
  return { text: answer === 'done' ? 'charged' : 'undone', hollow: true }
}

function Road({ width, height, narrow, there, back, log, notes }: TillLayout) {
  const { x, y } = there(0.5)
  return (
    <>
      <Indoors wall="wall" {...{ width, height }} floor={height - 34} panels={0} />
      <Stroke d={pathOf(there) + (narrow ? '' : pathOf(back))} width={3} dash="0 10" />
      {!narrow && (
        <>
          <Label text="Commands →" x={x} y={y - 34} size={18} color={paint('dim')} />
          <Label text="← Answers" x={x} y={back(0).y + 34} size={18} color={paint('dim')} />
          {[log, notes].map((card) => (
            <g key={card.x} transform={`translate(${card.x - 12} ${card.y - 44})`}>
              <rect width={card.width + 24} height={height + 26 - card.y} rx={6} fill={paint('tx-paint')} />
              <rect x={-6} width={card.width + 36} height={9} rx={4} fill={WOOD} />
            </g>
          ))}
        </>
      )}
    </>
  )
}

type ServiceProps = Omit<OrderProps, 'ticket'> & { id: 'desk' | 'till'; name: string }

function Service({ id, name, shop, layout: { size, narrow } }: ServiceProps) {
  const status = statusOf(shop, id)
  return (
    <Server id={id} label={describeInShop(shop, id)}>
      {id === 'desk' ? (
        <Machine y={size * 0.1} size={size * 0.8} color={paint('teal')} />
      ) : (
        <g transform={`translate(0 ${size / 2}) scale(${size / 146})`} opacity={status === 'down' ? 0.35 : 1}>
          <Till hasDisplay />
          {shop.books.drawer > 0 && <Coins x={-84} />}
        </g>
      )}
      {id === 'till' && <StatusBadge x={size / 2} y={-size / 3} />}
      <Label text={name} y={size / 2 + (narrow ? 16 : 26)} size={20} weight={700} color={narrow ? undefined : CHALK} />
    </Server>
  )
}

interface OrderProps {
  shop: ShopView
  ticket: TicketView
  layout: TillLayout
}

function Records({ shop, ticket: { order, state }, layout: { log, notes } }: OrderProps) {
  const name = `order ${numberOf(order)}`
  const isOff = state === 'failed' || state === 'undoing'
  const isPaid = shop.books.drawer > 0
  const note = isPaid ? `${name}: paid` : shop.cancelled.includes(order) ? `${name}: cancelled` : null
  const logged = state === 'undoing' ? 'refund pending' : `${name}: ${isOff ? 'cancelled' : 'open'}`
  const disk = note && !isPaid ? 'Tombstone on disk' : 'Till’s disk'
  const cards = [
    { box: log, title: 'Desk’s disk', text: logged, tone: isOff ? 'violet' : 'ink' },
    { box: notes, title: disk, text: note ?? 'no note', tone: isPaid ? 'bad' : note ? 'violet' : 'dim' },
  ]
  return cards.map(({ box, title, text, tone }) => {
    const place = { x: box.x + box.width / 2, width: box.width - 12 }
    return (
      <g key={title}>
        <Card {...box} rx={10} />
        <Label {...place} text={title} y={box.y + 19} color={paint('dim')} />
        <Label {...place} text={text} y={box.y + 48} size={22} weight={700} color={paint(tone)} />
      </g>
    )
  })
}

function Guest({ shop, ticket: { customer: id, state }, layout: { guest, narrow } }: OrderProps) {
  const { x, y, size } = guest
  const coins = shop.customers.find((one) => one.id === id)?.coins ?? 0
  const isWronged = state === 'failed' && shop.books.drawer > 0
  const place = narrow ? { x, width: 104 } : ({ x: x + size * 0.3 + 8, anchor: 'start' } as const)
  const top = narrow ? y + 14 : y - size * 0.62
  const loss = { text: `paid ${PRICE}, no latte`, size: narrow ? 14 : 22, weight: 700, color: paint('bad') }
  return (
    <>
      <Person who={id} {...guest} mood={isWronged ? 'worried' : 'calm'} />
      <Label {...place} text={`${nameOf(id)}: ${coins} coins`} y={top} size={narrow ? 15 : 22} weight={700} />
      {isWronged && <Label {...place} {...loss} y={top + (narrow ? 20 : 30)} />}
    </>
  )
}
