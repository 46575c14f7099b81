import {
  type Holding,
  type Inquiry,
  type Noted,
  plural,
  type ProcessId,
  who,
  type World,
} from '../../../../kit/index.ts'
import { coinOf, type Payment } from '../../protocol/block.ts'
import { spendOf } from '../../protocol/rules.ts'
import type { Chain } from '../../types.ts'
import { nodeState } from '../../view-model/states.ts'
import { blocksText } from './draw-fork.ts'

const HUES = { paid: 1, stolen: 7 }

/** A double spend: the payment for which the merchant shipped, and the block that gives its coin back to the payer. */
export function drawTheft({ trace, sketch }: Inquiry<Chain>, robbed: Noted<Chain, 'robbed'>): void {
  const { payment: id, by: thief } = robbed.note
  const merchant = robbed.process
  const coin = coinOf(id)
  const shipped = trace.lastNote('shipped', { note: { payment: id } })
  const news = trace.broughtBy(robbed)
  const node = news && nodeState(trace.worldAfter(news.sent), news.from)
  const spend = node && spendOf(node, coin, node.tip)
  const mined = trace.lastNote('mined', { note: { block: spend?.entry.block.id } })
  const payments = (wanted?: string) => trace.trips('tx', { message: { payment: { id: wanted } } })
  const [first] = payments(id)
  if (!shipped || !news || !spend || !mined || !first) return
  const paidTo = ({ to }: Payment) => ({ text: `coin to ${who(to)}`, hue: to === merchant ? HUES.paid : HUES.stolen })
  const { secret } = mined.note
  sketch.ask(`Why is ${who(merchant)} not paid, although the goods are shipped?`)
  sketch.cast(merchant, { role: 'merchant' })
  sketch.cast(news.from, { role: `${who(merchant)}’s node` })
  sketch.bars((world, process) => holdingOf(world, process, coin, paidTo))
  const drawPayment = (payment: Payment, to: ProcessId) => {
    const { text, hue } = paidTo(payment)
    sketch.arrow(trace.way(payments(payment.id), thief, to), secret ? text : `${text}, fee ${payment.fee}`, { hue })
  }
  drawPayment(first.message.payment, news.from)
  sketch.mark(first.sent, `pays ${who(merchant)}`, { tell: `${who(thief)} pays ${who(merchant)} with a coin.` })
  const { confirmations } = shipped.note
  const depth = confirmations === 0 ? 'in no block yet' : plural(confirmations, 'confirmation')
  const report = trace.trips('status').find(({ to, message, arrival }) => {
    const isIt = message.payments.some((one) => one.payment.id === id && one.confirmations === confirmations)
    return isIt && to === merchant && arrival < shipped.seq
  })
  sketch.arrow(report, `paid, ${depth}`, { hue: HUES.paid })
  sketch.mark(shipped, 'ships', {
    tell: `${who(merchant)} ships, with the payment ${confirmations === 0 ? depth : `at ${depth}`}.`,
  })
  const [again] = secret ? [] : payments(spend.payment.id)
  if (again) drawPayment(spend.payment, mined.process)
  const rival = `${who(thief)} spends the same coin again, and ${who(mined.process)} mines that payment.`
  const hidden = `${who(thief)} secretly mines a branch in which it keeps the coin.`
  sketch.mark(again?.sent, 'spends the same coin again', { tell: rival })
  sketch.mark(mined, secret ? 'secret block keeps the coin' : 'mines the second payment', { tell: secret && hidden })
  const blocks = trace.trips('block').filter(({ message }) => message.blocks.some((one) => one.id === mined.note.block))
  for (const trip of trace.way(blocks, mined.process, news.from))
    sketch.arrow(trip, `${secret ? 'publishes ' : ''}${blocksText(trip.message.blocks)}`, { hue: HUES.stolen })
  sketch.arrow(news, `the coin went to ${who(thief)}`, { hue: HUES.stolen })
  const winner = secret ? 'That branch has more work, and replaces the public one' : 'The chain has the second payment'
  sketch.mark(robbed, 'not paid', { verdict: 'allowed', tell: `${winner}. ${who(merchant)} gets nothing.` })
}

/** Where a node sees the coin going. */
function holdingOf(
  world: World<Chain>,
  id: ProcessId,
  coin: string,
  paidTo: (payment: Payment) => { text: string; hue: number },
): Holding | null {
  const self = nodeState(world, id)
  if (self === null) return null
  if (self.secret !== null) return { label: 'mines in secret', hue: HUES.stolen, kind: 'lacks' }
  const spent = spendOf(self, coin, self.tip)?.payment
  const payment = spent ?? self.mempool.get(coin)
  if (payment === undefined) return null
  const { hue } = paidTo(payment)
  return { label: `${spent ? 'chain' : 'mempool'}: to ${who(payment.to)}`, hue, kind: spent ? 'holds' : 'lacks' }
}
