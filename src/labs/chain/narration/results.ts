import { type LabResults, type Played, resultsOf, type RunResult, subjects, who } from '../../../kit/index.ts'
import type { Chain } from '../types.ts'
import { lagOf } from '../view-model/announcement.ts'
import { powerOf } from '../view-model/running-share.ts'
import { campsOf, isForked } from './situation/index.ts'
import { blockage, ofUnseenRival } from './situation/payment.ts'

type Run = Played<Chain>

export const results: LabResults<Chain> = (run) => [
  run.view.config.topic === 'work' ? rewrite(run) : payment(run),
  branches(run),
  mining(run),
  staleBlocks(run),
]

function rewrite({ view }: Run): RunResult {
  const result = resultsOf({ id: 'past', topic: 'whether old blocks are rewritten', weight: 10 })
  const [own, copy] = view.branches
  if (!copy?.isAttackers || own?.state !== 'abandoned') return result.fine('kept', 'no old block is rewritten')
  const says = `the nodes follow ${copy.founder}’s changed copy, so the past is rewritten`
  return result.allowed('rewritten', says, { weight: 102 })
}

function payment({ view, context }: Run): RunResult | false {
  if (view.payment === null) return false
  const { from, isShipped, isConflicted, atMerchant, undone, loss } = view.payment
  const result = resultsOf({ id: 'payment', topic: 'whether Ben is paid', weight: 62, otherwise: 'nobody pays Ben' })
  const harm = { weight: 106 }
  if (isConflicted && isShipped)
    return result.allowed('robbed', `Ben ships the goods, but ${who(from)} gets the coin back`, {
      ...harm,
      subject: subjects.headline('theft'),
    })
  if (isConflicted) return result.fine('spared', 'the payment fails, but Ben has not shipped')
  if (ofUnseenRival(view, context))
    return result.allowed('unseen', `${who(from)}’s double spend is ahead, but Ben cannot see it`, harm)
  if (isShipped && atMerchant === 0 && undone > 0)
    return result.allowed('undone', 'Ben has shipped, but a heavier branch has undone the payment', harm)
  const isDone = isShipped && atMerchant >= view.config.confirmations
  const blocked = isDone ? null : blockage(view, context)
  if (blocked !== null) {
    const says = `Ben waits for ${atMerchant > 0 ? 'more confirmations' : 'the payment'}, because ${blocked.cause}`
    return result.stuck('blocked', says, { generally: 'Ben cannot get his confirmations' })
  }
  if (undone > 0) {
    const says = `a heavier branch undid the payment, which ${atMerchant > 0 ? 'was mined again' : 'waits for a new block'}`
    return result.setback('mined again', says, { isPast: atMerchant > 0 })
  }
  if (loss === 'lost') return result.setback('gone', 'the heaviest chain lacks the payment')
  if (isDone) return result.fine('paid', 'Ben ships the goods, and the payment still stands')
  const says = `Ben has ${isShipped ? 'shipped, with too few confirmations so far' : 'not shipped yet'}`
  return result.setback(isShipped ? 'early' : 'open', says, { weight: 25 })
}

function branches({ view, context }: Run): RunResult | false {
  const result = resultsOf({ id: 'branches', topic: 'how many branches there are', weight: 45 })
  const camps = campsOf(view.nodes, context)
  if (camps.length === 0) return false
  if (camps.length > 1) {
    const says = `${camps.length} groups of nodes mine separate branches`
    return result.allowed(`${camps.length} sides`, says, { subject: isForked(view) ? subjects.headline('fork') : null })
  }
  if (view.branches.some(({ state }) => state === 'stored'))
    return result.allowed('stored', 'the heaviest branch exists only on nodes that are down')
  const lag = lagOf(view, context.world)
  if (lag !== null && lag.lighter.length > 1)
    return result.setback('lagging', 'some nodes still mine on a branch that has fallen behind')
  // A short fork comes and goes by chance, so it is the same state.
  const honest = camps.flat().filter(({ strategy }) => strategy === 'honest')
  const isSplit = new Set(honest.map(({ branch }) => branch)).size > 1
  const says = isSplit ? 'the nodes stay connected, so no fork lasts' : 'all honest nodes mine on the same branch'
  return result.fine('one', says, { generally: 'no fork lasts' })
}

function mining({ view: { nodes } }: Run): RunResult {
  const result = resultsOf({ id: 'mining', topic: 'who mines', weight: 24 })
  const stopped = nodes.filter(({ status }) => status !== 'up')
  if (powerOf(nodes) === 0) {
    return result.stuck('none', 'no node keeps mining, so the chain stops growing', { weight: 66 })
  }
  if (stopped.length === 0) return result.fine('all', `all ${nodes.length} nodes keep mining`)
  const running = nodes.length - stopped.length
  const says = `${running} of ${nodes.length} nodes ${running > 1 ? 'keep' : 'keeps'} mining`
  return result.setback(`${running} nodes`, says)
}

function staleBlocks({ view: { stale } }: Run): RunResult {
  const result = resultsOf({ id: 'stale blocks', topic: 'how many blocks are stale', weight: 26 })
  const says = `${stale || 'no'} mined ${stale > 1 ? 'blocks end' : 'block ends'} up outside the main chain`
  const amount = { title: 'Stale blocks', value: stale, unit: '', margin: Math.max(2, stale / 2) }
  return result.measured({ says, amount })
}
