import { castOf } from '../../../../kit/index.ts'
import { Bubble, Label, type Mood, Person, Server, StatusBadge, useSpeeches } from '../../../../ui/index.ts'
import { nameOf } from '../../narration/shop/labels.ts'
import type { CustomerView, TicketView } from '../../view-model/shop/view-types.ts'
import { Coins, Cup, toneOf } from './art.tsx'
import type { PartProps } from './Counter.tsx'
import { describeInShop } from './describe.ts'
import { isTorn } from '../../view-model/shop/focus.ts'
import { paint } from '../marks.tsx'

interface Remark {
  says: string
  mood: Mood
  isRefunded?: true
}

/** What a customer says about their order. */
function remarkOf(ticket: TicketView, isSaga: boolean, { order, place, cups }: CustomerView, isFree: boolean): Remark {
  const { state, cells, drink, blockedSince } = ticket
  const till = cells.find(({ service }) => service === 'till')
  const hasPaid = isSaga && till?.first === 'done'
  const wish = drink ?? 'drink'
  const hasDrink = cups > 0 && place === 'away'
  const isUntold = isFree && !isSaga && order === ticket.order && place === 'line'
  if (isUntold && (state === 'failed' || state === 'done')) return { says: `Is my ${wish}\ncoming?`, mood: 'worried' }
  if (isTorn(ticket) && till?.second === 'undone') return { says: 'A drink,\nfor free?', mood: 'worried' }
  if (state === 'writtenOff') return { says: 'I no longer\nwant it.', mood: 'calm' }
  if (hasDrink && (blockedSince !== null || till?.second === 'committed')) return { says: 'Thank you!', mood: 'happy' }
  if (blockedSince !== null) return { says: 'What is taking\nso long?', mood: 'worried' }
  if (hasPaid && till.second === 'undone') return { says: 'I have my\ncoins back.', mood: 'happy', isRefunded: true }
  if (state === 'done') return { says: 'Thank you!', mood: 'happy' }
  if (hasPaid && (state === 'undoing' || state === 'failed' || cells.some(({ first }) => first === 'failed')))
    return { says: `No ${wish}?\nBut I have paid!`, mood: 'worried' }
  if (state === 'failed') return { says: `No ${wish}, but\nno charge.`, mood: 'calm' }
  return { says: hasPaid ? 'I have paid.' : `One ${wish},\nplease.`, mood: 'calm' }
}

type CustomerProps = PartProps & { customer: CustomerView; isFree: boolean }

export function Customer({ customer, shop, ticket, layout, isFree }: CustomerProps) {
  const { id, status, place, coins, cups } = customer
  const { size, narrow, small, person, queue } = layout
  // Only the customer whose order the stage follows has words.
  const remark =
    ticket?.customer === id && status === 'up' ? remarkOf(ticket, shop.commit === 'saga', customer, isFree) : null
  const speech = useSpeeches<CustomerView, Remark>({
    request: ({ order }) => (order === null ? null : remark),
    answer: () => remark,
  }).speechOf(customer)
  const spot = layout.spots.get(id)
  if (spot === undefined) return null
  const isRoomy = person.pitch >= 84 && !narrow
  const isAside = id === layout.aside
  const whileBlocked = place === 'line' ? 'worried' : 'calm'
  const mood = ticket?.blockedSince != null ? whileBlocked : (speech?.mood ?? (isAside ? 'happy' : 'calm'))
  // Things are in the hand that waves, or else in the one that hangs.
  const way = isAside ? -1 : 1
  const hand = { ...(mood === 'happy' ? { x: 41 * way, y: -86 } : { x: 30 * way, y: -34 }), scale: 0.42 }
  const head = queue.ground - 140 * person.scale * 1.06 - size(8, 6)
  const top = head - (isRoomy ? size(24, 19) : 0)
  const font = isRoomy ? size(22, 18) : small
  const name = { y: (narrow ? queue.ground + 16 : top) - spot.y - font * 0.35, size: font, color: paint(toneOf(id)) }
  const purse = { y: head - spot.y - 6, size: person.pitch < 110 ? small : size(19, small) }
  const width = Math.max(queue.right + 30, spot.x + 90) - queue.left
  const bubble = { to: { x: spot.x, y: top - size(26, 21) }, within: { x: queue.left, y: 0, width, height: top } }
  return (
    <>
      <Server id={id} label={describeInShop(shop, id)}>
        <g
          transform={`translate(0 ${queue.ground - spot.y}) scale(${person.scale})`}
          opacity={status === 'down' ? 0.3 : 1}
        >
          <Person who={id} facing={isAside ? 'left' : 'right'} mood={mood} />
          {speech?.isRefunded ? (
            <Coins {...hand} />
          ) : (
            cups > 0 && place === 'away' && <Cup {...hand} tone={toneOf(id)} />
          )}
        </g>
        <Label text={nameOf(id)} {...name} weight={700} />
        {isRoomy && <Label text={`${coins} coins`} {...purse} weight={600} />}
        <StatusBadge x={0} y={0} />
      </Server>
      {speech && isRoomy && top > 110 && (
        <Bubble {...bubble} text={speech.says} hue={castOf(id).hue} size={size(18, small)} />
      )}
    </>
  )
}
