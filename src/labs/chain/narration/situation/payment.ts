import {
  type Headline,
  headlines,
  listOf,
  obstacle,
  percent,
  plural,
  repairs,
  sidesOf,
  subjects,
  type SuggestionContext,
  timerOf,
  who,
} from '../../../../kit/index.ts'
import { MERCHANT } from '../../protocol/config.ts'
import { bensSide, powerOf } from '../../view-model/running-share.ts'
import type { BranchView, ChainView } from '../../view-model/view-types.ts'

const NEVER_FINAL =
  'The block that holds a payment is its first confirmation, and each later block is one more. A heavier branch can undo them all, so no number is final.'

const lossOf = ({ answers }: SuggestionContext) => answers.findLast(({ verdict }) => verdict === 'lost')

/** A payment whose coin the chain spends otherwise. */
export function ofSettled({ payment }: ChainView, context: SuggestionContext): Headline | null {
  if (payment?.isConflicted !== true || context.world.cuts.length > 0) return null
  const why =
    'The heavier branch spends the same coin otherwise, and a coin can be spent only once. No rule was broken.'
  if (!payment.isShipped) return headlines.calm('The coin is spent otherwise, but Ben had not shipped.', why)
  const text = `Ben has shipped, and ${who(payment.from)} has the coin back.`
  return headlines.warning(text, subjects.headline('theft'), { why, tells: lossOf(context) })
}

/** A published double spend that leads, where Ben cannot hear of it. */
export function ofUnseenRival(
  { payment, branches, nodes, config }: ChainView,
  { world }: SuggestionContext,
): Headline | null {
  if (payment === null || config.topic !== 'attacks') return null
  const lane = branches.findIndex(({ blocks }) => blocks.some((one) => one.payment && one.payment.id !== payment.id))
  const rival = branches[lane]
  const other = branches[1 - lane]
  if (rival?.state !== 'followed' || !other || rival.work <= other.work || nodes[1]?.branch === lane) return null
  const followers = nodes.flatMap(({ id, status, branch }) => (status === 'up' && branch === lane ? id : []))
  const side = bensSide(world)
  const own = obstacle(world, MERCHANT, 'n2', withOwner) ?? undefined
  if (followers.length === 0 || (own === undefined && followers.some((id) => side.includes(id)))) return null
  return {
    state: own === undefined ? 'calm' : 'stuck',
    tone: 'allowed',
    text: `${who(payment.from)}’s double spend is public and ahead, but Ben cannot see it: ${own ?? 'it is beyond the cut'}.`,
    subject: null,
    why: `The branch of ${listOf(followers, { max: 3 })} spends Ben’s coin otherwise. It has ${plural(rival.length, 'block')} since the fork, against ${other.length}. If it is still heavier when n2 hears of it, n2 takes it, and the payment is undone.`,
    suggestions: repairs(world, [MERCHANT, 'n2']),
  }
}

/** A payment of an attacker who has stopped, which Ben’s node lacks. */
export function ofForgotten({ payment, nodes }: ChainView): Headline | null {
  const payer = nodes.find(({ id }) => id === payment?.from)
  if (payer?.strategy !== 'honest' || payment?.isAtMerchant !== false || nodes[1]?.status !== 'up') return null
  const text = `${payer.id}’s attack is over, and Ben’s node does not have the payment. Nobody repeats it.`
  const why = `${payer.id} repeats its payment only while it attacks, and a crash ends an attack. The payment can still arrive in another miner’s block.`
  return headlines.calm(text, why)
}

const withOwner = (id: string): string => ({ n1: 'Ada’s node n1', n2: 'his node n2' })[id] ?? who(id)

/** Whether a running node on Ben’s side has the payment, or is about to get it. */
function isComing({ payment, nodes }: ChainView, { world }: SuggestionContext): boolean {
  const side = bensSide(world)
  const gets = (id: string) =>
    world.flights.some(
      ({ type, from, to }) =>
        type === 'tx' && to === id && !world.cuts.some((cut) => cut.from === from && cut.to === to),
    )
  return nodes.some(
    ({ id, status }) => status === 'up' && side.includes(id) && (payment?.holders.includes(id) || gets(id)),
  )
}

/** Why Ben cannot learn of the payment or its confirmations, and whose repair helps; null if he can. */
export function blockage(view: ChainView, context: SuggestionContext) {
  const { payment, nodes } = view
  const { world } = context
  const own = obstacle(world, MERCHANT, 'n2', withOwner)
  if (own !== null) {
    const why = 'Ben knows only what his node n2 reports. However many blocks the others mine, he sees none of them.'
    return { cause: own, why, ids: [MERCHANT, 'n2'] }
  }
  const side = bensSide(world)
  if (powerOf(nodes.filter(({ id }) => side.includes(id))) === 0) {
    const why = 'Each confirmation is a new block, and no node that n2 can reach is mining.'
    return { cause: 'no miner is on his side', why, ids: [] }
  }
  if (payment === null || isComing(view, context)) return null
  const payer = who(payment.from)
  const home = payment.from === 'c1' ? 'n1' : payment.from
  const sender = obstacle(world, payment.from, home, withOwner)
  const why = `The payment enters the network at ${home}, and has not reached Ben’s node n2. ${payer} repeats it every 30 s, so it gets through once the way is open.`
  if (sender !== null) return { cause: sender, why, ids: [payment.from, home] }
  const place = payment.holders.length > 0 ? `it is only at ${listOf(payment.holders, { max: 3 })},` : `${payer} is`
  return side.includes(home) ? null : { cause: `${place} beyond the cut`, why, ids: [] }
}

/** Whether both sides of a cut have the payment: from before their fork, or each in a block of its own. */
function isOnBothSides({ isSplit, branches, nodes, payment }: ChainView): boolean {
  const own = branches[nodes[1]?.branch ?? 0]
  if (!isSplit || payment === null || own === undefined) return false
  const holds = ({ blocks }: BranchView) => blocks.some((block) => block.payment?.id === payment.id)
  return payment.atMerchant > own.length || branches.every(holds)
}

/** What threatens the payment while Ben’s side of a cut mines alone. */
function riskOf(view: ChainView, { world }: SuggestionContext): string {
  const { nodes } = view
  const fate = isOnBothSides(view)
    ? 'Both branches have the payment, so healing can change only its number of confirmations.'
    : 'If another branch is heavier after healing and lacks the payment, these confirmations are undone.'
  const side = bensSide(world)
  const near = nodes.filter(({ id, status }) => status === 'up' && side.includes(id))
  const far = powerOf(nodes.filter((node) => !near.includes(node)))
  const ids = near.map(({ id }) => id)
  return `Ben counts only the blocks of ${listOf(ids, { max: 3 })}, with ${percent(powerOf(near))} of the hash power. Beyond the cut, ${percent(far)} is mining. ${fate}`
}

export function ofPayment(view: ChainView, context: SuggestionContext): Headline | null {
  const { payment, config } = view
  const { world } = context
  if (payment === null || payment.isConflicted || config.topic === 'work') return null
  const { atMerchant, undone, loss, isShipped } = payment
  const seen = `${atMerchant} of ${plural(config.confirmations, 'confirmation')}`
  const isDone = isShipped && atMerchant >= config.confirmations
  const blocked = isDone ? null : blockage(view, context)
  if (blocked !== null)
    return headlines.stuck(
      `Ben ${atMerchant > 0 ? `has seen ${seen}, and waits` : 'waits for the payment'}: ${blocked.cause}.`,
      blocked.why,
      { suggestions: repairs(world, blocked.ids) },
    )
  const isCut = sidesOf(world).length > 1
  const finality = isCut ? riskOf(view, context) : NEVER_FINAL
  if (undone > 0 && !(isDone && isCut)) {
    const now = atMerchant > 0 ? `It is mined again, and has ${atMerchant}` : 'It waits for a new block'
    return {
      state: isDone ? 'calm' : 'busy',
      tone: loss === null ? 'plain' : 'allowed',
      text: `The payment had ${plural(undone, 'confirmation')}, and a heavier branch undid it. ${now}.`,
      subject: subjects.headline('fork'),
      why: 'Branches never merge. The payments of the lighter one return to the mempool, and miners put them into a new block. That fails only if the heavier branch has spent the coin.',
      tells: loss === 'lost' ? lossOf(context) : undefined,
    }
  }
  if (loss === 'lost')
    return headlines.busy('The payment was accepted, but the heaviest chain does not have it any more.', finality, {
      tone: 'allowed',
      isCertain: true,
      tells: lossOf(context),
    })
  if (isDone) {
    const where = `${isOnBothSides(view) ? '' : ', but only'} on his side of the cut`
    const text = `Ben has shipped. The payment has ${plural(atMerchant, 'confirmation')}${isCut ? where : ''}.`
    return headlines.calm(text, finality, { tone: isCut ? 'allowed' : 'good' })
  }
  const resend = payment.from === 'c1' ? timerOf(world, 'c1', 'resend') : timerOf(world, payment.from, 'announce')
  const isSaving = world.processes.some(({ id, unsynced }) => id === payment.from && unsynced > 0)
  if (resend && !isComing(view, context) && !isSaving)
    return headlines.waiting(
      `The payment has not reached Ben’s node. ${who(payment.from)} will send it again.`,
      'A mempool is kept only in memory, and a cut loses messages. So the payer repeats a payment every 30 s until it is in a block.',
      { waitsUntil: resend.dueAt },
    )
  const text = isShipped
    ? `Ben has shipped early. The payment has ${seen}`
    : `${who(payment.from)} pays Ben, who ships after ${plural(config.confirmations, 'confirmation')}`
  const why = `${finality}\nNo timer decides this wait: each try of a miner is a lottery.`
  return headlines.busy(`${text}${isCut ? ' on his side of the cut' : ''}.`, why)
}
