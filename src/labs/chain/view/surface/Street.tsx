import { clientName, listOf, plural } from '../../../../kit/index.ts'
import {
  Label,
  Move,
  Person,
  type Point,
  Server,
  type Speech,
  SpeechBubble,
  StagePart,
  StatusBadge,
  Stroke,
  useScene,
  useSpeeches,
} from '../../../../ui/index.ts'
import { MERCHANT } from '../../protocol/config.ts'
import type { BlockView, ChainView, PaymentView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { Coin, Parcel, Shop } from '../marks.tsx'
import { depthsOf } from '../mine/branches.ts'
import type { MineLayout } from '../mine/layout.ts'

interface Props {
  view: ChainView
  layout: MineLayout
}

/** In Attacks, the buyer is on stage only with a payment of her own. */
export const hasBuyer = ({ config, payment }: ChainView): boolean => config.topic === 'forks' || payment?.from === 'c1'

/** Above the mine: the buyer, the mempool, and the merchant with his shop and the goods. */
export function Street({ view, layout }: Props) {
  const { payment } = view
  const { ground, person, width, narrow } = layout
  const shop = { x: width - (narrow ? 38 : person * 0.62 + 24), y: ground }
  const buyer = layout.spots.get(payment?.isShipped === true ? payment.from : '')
  const goods = buyer && {
    x: Math.min(width - 20, buyer.x + ('r' in buyer ? buyer.r + 7 : narrow ? 22 : 30)),
    y: buyer.y + (payment?.from === 'c1' ? person * 0.24 : 20),
  }
  // The ledger speaks only of a loss. The other words follow the payment's confirmations, which go on after the answer.
  const { speechOf } = useSpeeches({
    answer: ({ verdict }) => (verdict === 'lost' && payment?.loss === 'lost' ? {} : null),
  })
  return (
    <>
      <StagePart name="payment">
        <Mempool view={view} layout={layout} />
        {hasBuyer(view) && <Wallet {...{ view, layout }} id="c1" speech={speechOf({ id: 'c1' }) ?? buyerWords(view)} />}
      </StagePart>
      <StagePart name="merchant">
        <Shop {...shop} size={person / (narrow ? 96 : 88)} />
        <Wallet {...{ view, layout }} id={MERCHANT} speech={merchantWords(view)} />
        <Move {...(goods ?? { x: shop.x, y: ground - person * 0.44 })}>
          <g transform={`scale(${narrow ? 0.62 : Math.min(1, person / 110)})`}>
            <Parcel />
          </g>
        </Move>
      </StagePart>
    </>
  )
}

/** The line from the merchant to the only node that he hears from. */
export function MerchantLink({ layout: { spots, ground } }: Pick<Props, 'layout'>) {
  const ben = spots.get(MERCHANT)
  const node = spots.get('n2')
  if (!ben || !node) return null
  return <Stroke d={`M${ben.x} ${ground}v6H${node.x}V${node.y}`} color="var(--orange)" />
}

const LOOKS = {
  plain: { mood: 'calm' },
  safe: { mood: 'calm', color: 'var(--ok)' },
  good: { mood: 'happy', color: 'var(--ok)' },
  bad: { mood: 'worried', color: 'var(--warn)' },
} as const

const says = (title: string, text: string, look: keyof typeof LOOKS = 'plain'): Speech => ({
  title: [title],
  text: [text],
  ...LOOKS[look],
})

function buyerWords({ payment, config }: ChainView): Speech | null {
  if (payment?.from !== 'c1') return null
  const { amount, confirmations, undone } = payment
  const seen = plural(confirmations, 'confirmation')
  if (payment.isConflicted) return says('Coin spent twice', 'I have it back')
  if (undone > 0 && confirmations > 0 && confirmations < config.confirmations) return says('Mined again', seen)
  if (confirmations < Math.max(1, config.confirmations)) return says(`I pay ${amount}`, `to ${clientName(MERCHANT)}`)
  return says(`✓ Paid ${amount}`, seen, 'good')
}

/** With more confirmations than anybody would wait for, the merchant ships by hand. */
const BY_HAND = 100

function merchantWords({ payment, config }: ChainView): Speech {
  const seen = plural(payment?.atMerchant ?? 0, 'confirmation')
  if (payment?.isShipped !== true) {
    if (payment?.isConflicted === true) return says('✓ Nothing lost', 'I had not shipped', 'safe')
    if (config.confirmations >= BY_HAND) return says('Shall I ship?', seen)
    return config.confirmations === 0
      ? says('I ship at once', 'without a block')
      : says('I ship after', plural(config.confirmations, 'confirmation'))
  }
  if (payment.atMerchant > 0) return says('✓ Shipped, paid', seen, 'good')
  const text = payment.isConflicted ? `${clientName(payment.from)} has the coin back` : seen
  return says('⚠\uFE0E Shipped, unpaid', text, 'bad')
}

function Wallet({ view, layout, id, speech }: Props & { id: string; speech: Speech | null }) {
  const { person, narrow, width, ground } = layout
  const { stopped } = useScene()
  const spot = layout.spots.get(id)
  if (spot === undefined) return null
  const [way, inwards] = id === MERCHANT ? ([-1, 'left'] as const) : ([1, 'right'] as const)
  const size = narrow ? 13 : ground > 125 && width > 900 ? 16 : 14
  const to: Point = narrow
    ? { x: spot.x, y: ground - person }
    : { x: spot.x + way * person * 0.26, y: ground - person * 0.76 }
  return (
    <>
      <Server id={id} label={describe(view, id)}>
        <Person who={id} y={person / 2} size={person} mood={speech?.mood ?? 'calm'} facing={inwards} />
        <StatusBadge x={person * 0.25} y={-person * 0.4} />
      </Server>
      <Label
        text={id === MERCHANT && width >= 760 ? `${clientName(id)} asks n2` : clientName(id)}
        x={spot.x - person * (id === MERCHANT ? 0.32 : 0.25)}
        y={ground - 11}
        anchor="end"
        size={narrow ? 13 : 17}
        weight={700}
      />
      {speech !== null && !stopped.has(id) && (
        <SpeechBubble
          {...{ speech, to, size }}
          side={narrow ? 'above' : inwards}
          tail={narrow ? 6 : 12}
          within={{ x: 2, y: 3, width: width - 4, height: ground - (narrow ? 0 : width < 760 ? 44 : 26) }}
        />
      )}
    </>
  )
}

const waits = ({ isWaiting, atMerchant }: PaymentView): boolean => isWaiting && atMerchant === 0

/** The followed payment on its way: in the mempool, or behind the block that holds it, which shows it itself. */
export function MovingCoin({ view, layout }: Props) {
  const { payment } = view
  const depth = depthsOf(view).find(({ isUndone }) => !isUndone)
  if (payment === null || view.config.topic === 'work') return null
  const lane = view.trunk.includes(depth?.holder as BlockView) ? undefined : layout.lanes[depth?.lane ?? 0]
  const at = waits(payment)
    ? { x: layout.mempool.x, y: layout.mempool.y - 30 }
    : depth && { x: layout.xOf(depth.holder.height), y: lane?.y ?? layout.middle }
  return (
    at && (
      <Move key={payment.id} {...at}>
        <Coin r={waits(payment) ? 17 : 7} amount={payment.amount} />
      </Move>
    )
  )
}

/** A cart for the payments that wait for a block. Without a buyer, it is there only while it holds one. */
function Mempool({ view, layout: { mempool, narrow } }: Props) {
  const { payment, nodes } = view
  const isWaiting = payment !== null && waits(payment)
  const others = (nodes[1]?.mempool ?? 0) - Number(isWaiting)
  if (!hasBuyer(view) && !isWaiting && others <= 0) return null
  const half = narrow ? 38 : 50
  const text = isWaiting && !payment.isAtMerchant ? [`at ${listOf(payment.holders)}`, 'not at n2'] : 'mempool'
  return (
    <g transform={`translate(${mempool.x} ${mempool.y})`} data-mempool={isWaiting ? payment.id : 'empty'}>
      {Array.from({ length: Math.min(5, others) }, (_, i) => (
        <Coin key={i} x={(i - 2) * half * 0.36} y={-19} r={8} amount={0} />
      ))}
      <path d={`M${-half} -17H${half}l-6 28H${6 - half}z`} fill="var(--panel)" stroke="var(--dim)" strokeWidth={2} />
      <Stroke d={`M${20 - half} 14h0M${half - 20} 14h0`} width={12} />
      <Label text={text} width={2 * half - 6} y={-4} size={narrow ? 13 : 15} weight={640} />
    </g>
  )
}
