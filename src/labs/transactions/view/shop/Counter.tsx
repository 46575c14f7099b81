import { capitalize } from '../../../../kit/index.ts'
import {
  Appear,
  Bubble,
  Label,
  pathOf,
  Presence,
  Server,
  StatusBadge,
  Stroke,
  textWidth,
} from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import { PRICE, type Service } from '../../protocol/shop/config.ts'
import type { MachineView, ShopView, TicketView } from '../../view-model/shop/view-types.ts'
import { CHALK, Padlock, paint, Sign } from '../marks.tsx'
import { Bean, Brewer, Coins, Cup, Cylinder, Sack, Shelf, Spill, Till, toneOf } from './art.tsx'
import { describeInShop } from './describe.ts'
import type { FloorLayout } from './floor-layout.ts'
import { holdingOf, numberOf } from './words.ts'

export interface PartProps {
  shop: ShopView
  /** The order that the stage follows. */
  ticket: TicketView | undefined
  layout: FloorLayout
}

export const statusOf = ({ services }: ShopView, id: string) => services.find((one) => one.id === id)?.status ?? 'up'

/** The till's answer to a refund, which has found the desk down. */
export function LostReply({ layout }: Pick<PartProps, 'layout'>) {
  const route = layout.route?.('desk', 'till')
  if (!route) return null
  const at = route(0.22)
  const color = paint('fault')
  const words = { x: at.x + layout.size(26, 16), y: at.y, size: layout.size(18, 14), weight: 700, color }
  return (
    <g aria-hidden="true">
      <Stroke d={pathOf(route, 0.22)} color={color} width={3} />
      <circle cx={at.x} cy={at.y} r={layout.size(17, 11)} fill={color} />
      <Sign name="cross" tone="on-strong" {...at} scale={layout.size(10, 7) / 10} />
      {!layout.narrow && <Label text="The reply is lost." {...words} anchor="start" />}
    </g>
  )
}

const hasReceipt = ({ isSaga, narrow, art }: FloorLayout): boolean => isSaga && !narrow && art > 0.42

function receiptOf({ cancelled }: ShopView, { cells, customer, order }: TicketView): string[] {
  const cell = cells.find(({ service }) => service === 'till')
  const title = `${nameOf(customer)}’s order ${numberOf(order)}`
  if (cell?.first !== 'done') return cancelled.includes(order) ? [title, 'cancelled'] : []
  return [title, `paid ${PRICE} coins`, ...(cell.second === 'undone' ? [`refunded ${PRICE} coins`] : [])]
}

/** The till's record of a saga's order. It marks the refund when it is asked for that a second time. */
export function Receipt({ shop, ticket, layout }: PartProps) {
  const { narrow, size, small, services, foot, art } = layout
  const { x, y } = foot(services.indexOf('till'))
  const isRepeated = ticket !== undefined && ticket.order === shop.repeatedRefund
  const width = size(146, 128)
  const lead = size(20, 16)
  const lines = ticket === undefined ? [] : receiptOf(shop, ticket)
  const isLate = ticket !== undefined && ticket.order === shop.lateCharge
  const height = (Math.max(0.3, lines.length) + 0.6) * lead
  const slot = y - 96 * art
  const paper = `M${-width / 2},${height}V0${`l${width / 16},5l${width / 16},-5`.repeat(8)}V${height}z`
  const label = `The till’s record: ${lines.join(', ')}`
  const refundInk = paint(isRepeated ? 'on-strong' : 'violet')
  const lookOf = (i: number) => ({ weight: i === 0 ? 700 : 520, color: i < 2 ? undefined : refundInk })
  const bubble = narrow
    ? ({ to: { x, y: y - 146 * art }, tail: 7, shift: 20 } as const)
    : ({
        to: { x: x + width / 2 + 5, y: slot - lead * 0.8 },
        side: 'right',
        tail: 12,
        shift: layout.pitch < 240 ? -18 : 0,
      } as const)
  const answer = (isLate ? ['Too late:', 'cancelled!'] : ['Already', 'refunded!']).join(narrow ? ' ' : '\n')
  return (
    <>
      {hasReceipt(layout) && lines.length > 0 && (
        <g className="tx-row" transform={`translate(${x} ${slot - height})`} role="img" aria-label={label}>
          <path d={paper} fill={paint('panel')} stroke={paint('line-strong')} />
          {isRepeated && (
            <rect x={5 - width / 2} y={2.42 * lead} width={width - 10} height={lead} rx={4} fill={paint('violet')} />
          )}
          {lines.map((line, i) => (
            <Label key={line} text={line} y={(i + 0.9) * lead} size={size(15, small)} {...lookOf(i)} />
          ))}
          <rect x={-width / 2 - 6} y={height - 2} width={width + 12} height={7} rx={3.5} fill="#39425a" />
        </g>
      )}
      {(isRepeated || isLate) && <Bubble {...bubble} text={answer} size={size(16, small)} hue={7} />}
    </>
  )
}

export function Station({ id, ...props }: PartProps & { id: Service }) {
  const { shop, layout } = props
  const { size, narrow, art } = layout
  const foot = layout.foot(layout.services.indexOf(id))
  const status = statusOf(shop, id)
  const badgeY = (id === 'till' && hasReceipt(layout) ? -48 : -100) * art
  return (
    <>
      <Server id={id} label={describeInShop(shop, id)}>
        <g transform={`translate(0 ${foot.y - (layout.spots.get(id)?.y ?? 0)})`}>
          <g transform={`translate(0 -1) scale(${art})`} opacity={status === 'down' && id !== 'stock' ? 0.35 : 1}>
            <ellipse rx={id === 'bar' ? 0 : 84} ry={5} opacity={0.12} />
            {id === 'till' && (
              <Till hasDisplay={!hasReceipt(layout) || !props.ticket || receiptOf(shop, props.ticket).length === 0} />
            )}
            {id === 'stock' && (status === 'down' ? <Spill /> : <Sack isEmpty={shop.books.beans === 0} />)}
            {id === 'shelf' && <Shelf />}
          </g>
          {narrow ? <StatusBadge x={42} y={17} r={10} /> : <StatusBadge x={0} y={badgeY} r={size(16, 11)} />}
          <Name {...{ id, shop, layout }} />
        </g>
      </Server>
      {id === 'bar' &&
        shop.machines.map((machine) => <Barista key={machine.id} machine={machine} shop={shop} art={art} />)}
      <g className="tx-row" transform={`translate(${foot.x} ${foot.y - 1}) scale(${art})`} aria-hidden="true">
        <Belongings id={id} {...props} />
      </g>
    </>
  )
}

/** A service's name, and on the front of the counter what it holds. */
function Name({ id, shop, layout: { narrow, size, names } }: Omit<PartProps, 'ticket'> & { id: Service }) {
  const name = { text: capitalize(id), size: size(23, 18), weight: 700 }
  if (narrow) return <Label {...name} y={17} color={statusOf(shop, id) === 'down' ? paint('fault') : undefined} />
  const { text, isBad } = holdingOf(id, shop)
  const y = names * 0.56 - size(8, 7)
  const look = isBad ? { color: paint('tx-lit'), weight: 680 } : { color: CHALK }
  return (
    <>
      <Cylinder x={-textWidth(name.text, name.size, 700) / 2 - 6} y={y} />
      <Label {...name} x={14} y={y} color={CHALK} />
      <Label text={text} y={names * 0.85 - 5} size={size(16, 14)} {...look} />
    </>
  )
}

function Barista({ machine, shop, art }: { machine: MachineView; shop: ShopView; art: number }) {
  const { id, status, works, makes, isOnDuty } = machine
  return (
    <Server id={id} label={`${describeInShop(shop, id)}${isOnDuty ? '' : ', off duty'}`}>
      <g transform={`translate(0 ${70 * art - 1}) scale(${art})`} opacity={status === 'down' || !isOnDuty ? 0.22 : 1}>
        <Brewer isBroken={!works} makes={makes === null ? null : toneOf(makes)} />
      </g>
      <StatusBadge x={0} y={0} />
    </Server>
  )
}

const THINGS = { stock: { x: 96, y: -3, Thing: Bean }, shelf: { x: 0, y: -14, Thing: Cup } }

/** The coins, beans and cups that are committed, and on a phone the padlock of the order that holds the service. */
function Belongings({ id, shop, ticket, layout }: PartProps & { id: Service }) {
  const lockedFor = shop.services.find((one) => one.id === id)?.lockedFor ?? null
  const cell = ticket?.cells.find(({ service }) => service === id)
  const isKept =
    shop.commit === 'saga' && cell?.first === (id === 'shelf' ? 'works' : 'done') && cell.second !== 'undone'
  const fetcher = id === 'shelf' ? shop.customers.find(({ place }) => place === 'shelf')?.order : undefined
  const owner = fetcher ?? (isKept && ticket?.state !== 'done' ? ticket?.order : undefined)
  const thing = id === 'stock' || id === 'shelf' ? THINGS[id] : null
  return (
    <Presence>
      {thing !== null && owner !== undefined && (
        <Appear key={owner} x={thing.x} y={thing.y}>
          <thing.Thing tone={toneOf(owner)} />
        </Appear>
      )}
      {id === 'till' && shop.books.drawer > 0 && (
        <Appear key="drawer" x={102} y={1}>
          <Coins />
        </Appear>
      )}
      {id === 'bar' && shop.books.poured > 0 && (
        <Appear key="poured" x={106} y={0}>
          <ellipse cx={48} rx={24} ry={5} fill="#7a4a2b" />
          <g transform="translate(0 -14) rotate(98) scale(0.7)">
            <Cup tone="bad" />
          </g>
        </Appear>
      )}
      {(id === 'bar' ? shop.queue.slice(0, 5) : []).map((order, i) => (
        <Appear key={order} x={-20 - i * 34} y={-139}>
          <Cup tone={toneOf(order)} scale={0.62} />
        </Appear>
      ))}
      {lockedFor !== null && layout.narrow && (
        <Appear key={`lock ${lockedFor}`} x={-50} y={-24}>
          <Padlock tone={toneOf(lockedFor)} />
        </Appear>
      )}
    </Presence>
  )
}
