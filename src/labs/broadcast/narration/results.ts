import {
  amountOf,
  castName,
  isUnderWay,
  type LabResults,
  listOf,
  obstacle,
  type Played,
  resultsOf,
  type RunResult,
  subjects,
} from '../../../kit/index.ts'
import { SEQUENCER } from '../protocol/config.ts'
import type { Broadcast } from '../types.ts'
import type { BankView, ChatView } from '../view-model/view-types.ts'
import { coins, shortQuote } from './labels.ts'
import { blockOf } from './situation/links.ts'
import { asks, asksAnomaly, asksOwed, asksValues } from './subjects.ts'

type Run = Played<Broadcast>

export const results: LabResults<Broadcast> = (run) => {
  const { view } = run
  const own = view.topic === 'order' ? [delivery(view, run), order(view)] : [snapshot(view, run), payments(view, run)]
  return [...own, reach(run)]
}

function delivery({ servers, posted, owed, mistakes }: ChatView, { context, ownHeadline }: Run): RunResult {
  const result = resultsOf({ id: 'delivery', topic: 'who delivers the messages', weight: 45 })
  const behind = servers.filter(({ delivered }) => delivered < posted).map(({ id }) => id)
  const [process] = behind
  if (process === undefined) return result.fine('all', 'everyone gets every message')
  const lack = `${listOf(behind.map(castName), { max: 3 })} ${behind.length > 1 ? 'are' : 'is'} missing a message`
  const lacking = { generally: 'somebody is missing a message', subject: subjects.process(process) }
  const blocked = owed.filter((one) => blockOf(one, context.world) !== null)
  const first = blocked.find(({ type }) => type === 'Submit') ?? blocked[0]
  if (first !== undefined) {
    const cause = blockOf(first, context.world)
    const isOnlyCause = blocked.every((one) => blockOf(one, context.world) === cause)
    const says =
      first.type === 'Submit'
        ? `nobody can deliver ${shortQuote(first)} while ${cause}`
        : `${lack}${isOnlyCause ? ` while ${cause}` : ''}`
    return result.stuck('blocked', says, {
      weight: 52,
      ...lacking,
      which: first.type === 'Submit' ? 'all' : behind.join(),
      subject: asksOwed(first),
    })
  }
  const isLost = mistakes.neverResend ? ownHeadline.isHopeless : owed.length === 0 && ownHeadline.tone === 'allowed'
  return isLost
    ? result.stuck('lost', `${lack} that nobody sends again`, { weight: 52, ...lacking })
    : result.setback('coming', `${lack} that is still on its way`, { ...lacking, weight: 19 })
}

function order(view: ChatView): RunResult {
  const { anomalySoFar: anomaly, valuesDiffer } = view
  const result = resultsOf({
    id: 'order',
    topic: 'the order of delivery',
    weight: 95,
    subject: asksAnomaly({ ...view, anomaly }),
  })
  if (anomaly?.tone !== 'bad' && valuesDiffer) {
    const says = 'the servers end with different values, because they run the commands in different orders'
    return result.allowed('values', says, { subject: asksValues(view) })
  }
  if (anomaly === null) return result.fine('kept', 'all messages are delivered in the right order', { weight: 12 })
  const says = {
    twice: 'a message was delivered twice',
    total: 'two servers delivered messages in different orders',
    fifo: 'a message overtook an earlier one from the same sender',
    causal: 'a message was delivered before an earlier one that it depends on',
    none: 'a message was delivered out of order',
  }[anomaly.cure ?? 'twice']
  const state = anomaly.cure ?? 'twice'
  if (anomaly.tone === 'bad') return result.broken(state, says, { isPast: true })
  // Chance decides the order of concurrent messages, so that says less than a message that is held up.
  return result.allowed(state, says, { isPast: true, ...(state === 'total' && { weight: 40 }) })
}

function snapshot({ photo, coins: all, owed }: BankView, { context, ownHeadline }: Run): RunResult {
  const result = resultsOf({
    id: 'snapshot',
    topic: 'what the snapshot counts',
    weight: 45,
    subject: photo && asks('snapshot', [], photo.snapshot),
  })
  if (photo === null) return result.fine('none', 'no snapshot is taken', { weight: 5 })
  if (photo.problem !== null) {
    const says =
      photo.isComplete && photo.total !== all
        ? `the snapshot counts ${coins(photo.total)}, but there are ${all}`
        : photo.problem
    return result.broken('wrong', says, { weight: 95, generally: 'the snapshot is wrong' })
  }
  if (photo.isComplete) return result.fine('right', `the snapshot counts all ${coins(all)}`)
  if (isUnderWay(ownHeadline)) return result.setback('open', 'the snapshot is still under way', { subject: null })
  const cause = owed.map((one) => blockOf(one, context.world)).find((one) => one !== null)
  const generally = 'the snapshot cannot finish'
  return result.stuck('stuck', cause ? `${generally} while ${cause}` : generally, {
    weight: 52,
    generally,
    subject: ownHeadline.subject,
  })
}

function payments({ owed }: BankView, { context }: Run): RunResult {
  const result = resultsOf({ id: 'payments', topic: 'whether payments get through', weight: 10 })
  const blocked = owed.filter((one) => one.type === 'Payment' && blockOf(one, context.world) !== null)
  const [first] = blocked
  if (first === undefined) return result.fine('moving', 'no payment is stuck')
  const amount = { title: 'Links with a stuck payment', value: blocked.length, unit: 'links', margin: 1 }
  const { says } = amountOf('payments are stuck on', amount)
  return result.stuck('blocked', says, {
    weight: 46,
    amount,
    generally: 'a payment is stuck',
    subject: asksOwed(first),
  })
}

/** What a new message or snapshot would meet. */
function reach({ view, context: { world } }: Run): RunResult {
  const result = resultsOf({ id: 'reach', topic: 'which servers can talk', weight: 15 })
  const ids = view.servers.map(({ id }) => id)
  if (view.servers.every(({ status }) => status !== 'up')) {
    const isRepeat = view.servers.every(({ status }) => status === 'down')
    return result.stuck('none', 'no server is running', { weight: 52, isRepeat })
  }
  if (view.topic === 'order' && view.order === 'total') {
    const stopped = obstacle(world, SEQUENCER, SEQUENCER)
    const apart = view.servers.flatMap(({ id, status }) =>
      status === 'up' && obstacle(world, id, SEQUENCER) ? id : [],
    )
    const says = stopped
      ? `no new message can be delivered, because the sequencer ${stopped}`
      : `${listOf(apart, { max: 3 })} cannot reach the sequencer, and can deliver no new message`
    if (stopped || apart.length > 0)
      return result.stuck(stopped ? 'no sequencer' : 'beyond the cut', says, { weight: 50 })
  }
  const counts = ids.map((a) => ids.filter((b) => obstacle(world, a, b) === null).length)
  if (counts.every((count) => count === ids.length)) return result.fine('all', 'all servers can reach each other')
  const most = Math.max(1, ...counts)
  const some = most < ids.length ? `only ${most} of ${ids.length}` : 'not all'
  const [running, second] = view.servers.filter(({ status }) => status === 'up')
  const alone = second ? 'no server can reach another' : `only ${running?.id} is running`
  const says = most === 1 ? alone : `${some} servers can reach each other`
  return result.setback(`${most} together`, says)
}
