import { obstacle, resultsOf, type RunResult, who } from '../../../../kit/index.ts'
import { BARISTAS, SERVICES } from '../../protocol/shop/config.ts'
import { isTorn } from '../../view-model/shop/focus.ts'
import { nounOf } from '../names.ts'
import { isOwed, sagaOrder } from '../situation/saga.ts'
import { twoPhaseOrder } from '../situation/two-phase.ts'
import { claim, type Now } from '../situation/waits.ts'

export const shopResults = (now: Now): RunResult[] =>
  [atomicity(now), blockedOrders(now), newOrders(now)].map((one) => ({
    ...one,
    says: one.says.replaceAll(/\w+/g, (word) => nounOf(word) ?? word),
  }))

function atomicity({ shop }: Now): RunResult {
  const result = resultsOf({ id: 'atomicity', topic: 'whether an order ends half done', weight: 106 })
  const torn = shop.commit === 'twoPhase' && shop.tickets.find((one) => isTorn(one))
  if (torn) {
    const says = `${who(torn.customer)}’s order is committed in one database and aborted in another`
    return result.broken('torn', says, {
      subject: claim('torn', torn.order),
      generally: 'an order is only partly committed',
    })
  }
  const left = shop.tickets.find(({ state }) => state === 'writtenOff')
  if (left === undefined) return result.fine('whole', 'no order ends half done', { weight: 10 })
  const says = `${who(left.customer)} paid, but did not fetch the drink`
  return result.allowed('written off', says, {
    isPast: true,
    weight: 55,
    subject: claim('written off', left.order),
    generally: 'a drink is written off',
  })
}

function blockedOrders(now: Now): RunResult {
  const result = resultsOf({ id: 'blocked orders', topic: 'whether an order is blocked', weight: 20 })
  const isSaga = now.shop.commit === 'saga'
  const [blocked] = now.shop.tickets.flatMap((ticket) => {
    const told = (isSaga ? sagaOrder : twoPhaseOrder)(now, ticket)
    return told?.state === 'stuck' ? { ticket, subject: told.subject } : []
  })
  if (blocked === undefined) return result.fine('none', 'no order is blocked')
  const { ticket, subject } = blocked
  const name = who(ticket.customer)
  const harm = { weight: 68, subject }
  if (!isSaga && ticket.cells.some(({ second }) => second === 'due')) {
    const says = `${name}’s order is blocked, because a service cannot find out whether to commit it`
    return result.stuck('in doubt', says, harm)
  }
  if (isSaga && isOwed(ticket))
    return result.stuck('owed', `${name} has paid, but gets neither a drink nor a refund`, harm)
  return result.stuck('waiting', `${name}’s order is blocked`, harm)
}

function newOrders({ shop, world }: Now): RunResult {
  const result = resultsOf({ id: 'new orders', topic: 'whether the shop can serve', weight: 16 })
  const cause = ['desk', ...SERVICES].map((id) => obstacle(world, 'desk', id)).find((one) => one !== null)
  if (cause !== undefined)
    return result.stuck('closed', `the shop cannot serve new orders, because ${cause}`, { weight: 50 })
  const absent = BARISTAS.map((id) => obstacle(world, 'bar', id)).find((one) => one !== null)
  if (absent !== undefined) return result.setback('short', `a drink may be late, because ${absent}`)
  return shop.machines.every(({ works }) => !works)
    ? result.setback('broken', 'no machine can make a latte')
    : result.fine('open', 'the shop can serve new orders')
}
