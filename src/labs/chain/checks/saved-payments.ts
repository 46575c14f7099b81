import { plural, type ProcessId, store, type World } from '../../../kit/index.ts'
import { above, type Payment } from '../protocol/block.ts'
import { spendOf } from '../protocol/rules.ts'
import type { Chain } from '../types.ts'
import { lastTip, nodeState, receiptsOf, walletState } from '../view-model/states.ts'

/** An accepted payment is lost if its wallet sees it undone, or if no node's chain has it. It is back if it is mined again. */
export const savedPayments = store<Chain, Payment>({
  on: ['started'],
  learns({ event, world }) {
    if (event.type !== 'invoked') return null
    const { operation, process } = event
    const data = receiptsOf(world, process).findLast((one) => one.operation === operation)?.payment
    return data ? { operation, write: { key: data.id, value: data.id, isAdded: true, data } } : null
  },
  confirms({ event, world }, answer) {
    if (answer?.outcome.type === 'ok') return answer.made
    if (event.type !== 'noted' || event.note.type !== 'shipped' || event.note.confirmations === 0) return null
    // An attacker's node pays without a request, so only the merchant accepts that payment.
    const data = walletState(world, event.process)?.receipts.get(event.note.payment)?.payment
    if (data === undefined || world.ids('client').includes(data.from)) return null
    return { key: data.id, value: data.id, name: `payment of ${plural(data.amount, 'coin')}`, isOnce: true, data }
  },
  endangers({ event, world, hasLosses }) {
    if (event.type === 'started') return event.restarted ? 'all' : null
    if (event.type !== 'noted') return event.type === 'crashed' || event.type === 'wiped' ? 'all' : null
    const { note, process } = event
    if (note.type === 'undone') return [note.payment]
    if (note.type === 'reorganised') return 'all'
    if (note.type !== 'accepted' || !hasLosses) return null
    return (
      nodeState(world, process)
        ?.tree.get(note.block)
        ?.block.payments.map(({ id }) => id) ?? null
    )
  },
  inspect({ event, world }) {
    const nodes = world.ids('server')
    const note = event.type === 'noted' ? event.note : null
    const workOf = (id: ProcessId) => lastTip(world, id)?.work ?? 0
    const most = Math.max(...nodes.map(workOf))
    const heaviest = nodes.filter((id) => workOf(id) === most)
    return ({ data: payment, operation }) => {
      const wallet = operation === null ? payment.to : payment.from
      const isAt = (id: ProcessId) => hasPayment(world, id, payment)
      if (heaviest.every(isAt)) return 'held'
      const isUndone = note?.type === 'undone' && event.type === 'noted' && event.process === wallet
      if (!isUndone && nodes.some(isAt)) return 'unchanged'
      if (note?.type !== 'undone' && note?.type !== 'reorganised') return { promised: false }
      const depth = isUndone ? note.had : walletState(world, wallet)?.receipts.get(payment.id)?.confirmations
      const had = depth ? plural(depth, 'confirmation') : 'been accepted'
      const text = `The payment had ${had}, and a heavier branch has undone it.`
      return { promised: false, title: 'Payment undone', note: `It had ${had}`, text }
    }
  },
})

/** Whether the payment is in the branch that a node follows, or will load from its disk. */
function hasPayment(world: World<Chain>, node: ProcessId, { id, coin, amount, to }: Payment): boolean {
  const isIt = (other?: Payment) => other?.id === id && other.amount === amount && other.to === to
  const self = nodeState(world, node)
  if (self !== null) return isIt(spendOf(self, coin, self.tip)?.payment)
  const tip = lastTip(world, node)
  return tip !== undefined && above(tip, 0).some(({ block }) => block.payments.some(isIt))
}
