import {
  type Event,
  type Explainer,
  type Inquiry,
  isNote,
  type Noted,
  percent,
  plural,
  type ProcessId,
  type Requested,
  who,
  type World,
} from '../../../kit/index.ts'
import { type Entry, firstBits, forkOf, workOf } from '../protocol/block.ts'
import { overtakes } from '../studies/odds.ts'
import type { Chain } from '../types.ts'
import { nodeState, receiptsOf } from '../view-model/states.ts'
import { drawFork } from './cause/draw-fork.ts'
import { drawTheft } from './cause/draw-theft.ts'

export const explainer: Explainer<Chain> = { draw }

function draw(inquiry: Inquiry<Chain>): void {
  const { trace, request, headline, event, violation, process, lost } = inquiry
  const change = trace.notes('reorganised').find((one) => violation !== null && trace.isSameStep(one, event))
  const robbed = trace
    .notes('robbed')
    .findLast(({ seq, note }) => seq === event?.seq || headline?.id === 'theft' || note.payment === lost?.key)
  if (request !== null) drawLoss(inquiry, request)
  else if (robbed !== undefined) drawTheft(inquiry, robbed)
  else if (headline?.id === 'fork') drawBranches(inquiry)
  else if (change !== undefined) drawNote(inquiry, change)
  else if (event?.type === 'noted') drawNote(inquiry, event)
  else if (process !== null && trace.world.has(process) && trace.world.status(process) === 'up')
    (nodeState(trace.world, process) ? sayNode : sayPayer)(inquiry, process)
}

/** A payment that Ben had accepted: its coin was spent again, or a heavier branch lacks it. */
function drawLoss(inquiry: Inquiry<Chain>, { wrong, client, invoked }: Requested<Chain>): void {
  const { trace, sketch } = inquiry
  const lost = wrong?.verdict === 'lost' ? trace.event(wrong.seq) : null
  if (lost === null) return
  const robbed = trace.firstNote('robbed', { after: invoked, note: { by: client } })
  if (robbed !== undefined && robbed.seq >= lost.seq) drawTheft(inquiry, robbed)
  if (sketch.question !== null) return
  const sentences = [
    'A payment counts only while its block is on the branch with the most work.',
    'A branch without the payment is now the heaviest. Miners can put the payment into a new block, unless that branch has spent its coin.',
  ]
  sketch.answer(`Why is ${who(client)}’s payment undone?`, sentences, lost)
}

/** The branches that the running nodes are on, or else the last one that a node gave up. */
function drawBranches(inquiry: Inquiry<Chain>): void {
  const { trace, sketch } = inquiry
  const { world } = trace
  const nodes = world.ids('server').flatMap((id) => {
    const tip = world.status(id) === 'up' && nodeState(world, id)?.tip
    return tip ? { id, tip } : []
  })
  const pairs = nodes.flatMap((a) => nodes.map((b) => [a, b] as const))
  const [a, b] = pairs.find(([x, y]) => isForked(x.tip, y.tip)) ?? []
  if (a && b) {
    drawFork(inquiry, [a.tip, b.tip])
    if (sketch.question === null) sayApart(inquiry, a.id, b.id)
    return
  }
  const [behind, ahead] = pairs.find(([x, y]) => x.tip.work < y.tip.work && world.isCut(y.id, x.id)) ?? []
  if (behind && ahead) return sayApart(inquiry, behind.id, ahead.id)
  const change = trace.lastNote('reorganised')
  const { left, tip } = (change && nodeState(trace.worldAfter(change), change.process)) ?? {}
  if (left && tip) drawFork(inquiry, [left, tip])
}

const isForked = (a: Entry, b: Entry): boolean => forkOf(a, b).block.height < Math.min(a.block.height, b.block.height)

function drawNote(inquiry: Inquiry<Chain>, event: Noted<Chain, Chain['note']['type']>): void {
  const { trace, sketch } = inquiry
  const { note, process } = event
  if (note.type === 'shipped') sayRisk(inquiry, event)
  if (note.type === 'edited') {
    const reason =
      'A header holds the hash of its payments and the hash of its parent. A change gives each later block a new hash, which almost never meets the target.'
    sketch.answer('Why do the later blocks break?', [reason], event)
  }
  if (note.type !== 'reorganised' && note.type !== 'undone') return
  const id = `n${process.slice(1)}`
  const world = trace.worldAfter(event)
  const { left, tip } = nodeState(world, id) ?? {}
  if (!left || !tip) return
  if (isNote(event, 'reorganised')) drawFork(inquiry, [left, tip], event)
  if (sketch.question === null) sketch.answer(`Why does ${id} change branch?`, comparison(world, tip, left), event)
}

function comparison({ config }: World<Chain>, own: Entry, other: Entry): string[] {
  const fork = forkOf(own, other)
  const words = ({ block, work }: Entry): string =>
    `${plural(block.height - fork.block.height, 'block')} and ${((work - fork.work) / workOf(firstBits(config))).toFixed(1)} units of work`
  return [
    `Since block ${fork.block.height}, the branch that it follows has ${words(own)}. The other has ${words(other)}.`,
    config.mistakes.countBlocks
      ? 'By mistake, nodes count blocks here.'
      : 'A node follows the branch with the most work, whatever its length. In a tie, it keeps the one that it saw first.',
  ]
}

function sayRisk({ trace, sketch }: Inquiry<Chain>, shipped: Event<Chain>): void {
  const { power, confirmations } = trace.world.config
  const odds = (share: number, depth: number): string => percent(overtakes(share, depth).ahead, 2)
  const share = (power || 30) / 100
  const sentences = [
    `With ${percent(share)} of the hash power, an attacker undoes ${plural(confirmations, 'confirmation')} in ${odds(share, confirmations)} of its tries.`,
    `Against 10 %, six confirmations leave ${odds(0.1, 6)}. Against half or more, no number is enough.`,
  ]
  sketch.answer('Why is shipping still a risk?', sentences, shipped)
}

/** Why a node does not follow the tip of a peer. */
function sayApart({ trace: { world }, sketch }: Inquiry<Chain>, id: ProcessId, peer: ProcessId): void {
  const self = nodeState(world, id)
  const { block } = nodeState(world, peer)?.tip ?? {}
  if (self === null || block === undefined) return
  const known = self.tree.get(block.id)
  const question = `Why does ${id} not follow ${peer}’s block ${block.height}?`
  if (known?.problem === null) return sketch.answer(question, comparison(world, self.tip, known))
  if (known) return sketch.answer(question, [`${id} has rejected that block: ${known.problem}.`])
  sketch.faultBetween(id, peer)
  sketch.answer(question, [`${id} has not received that block, so it mines on its own block ${self.tip.block.height}.`])
}

function sayNode(inquiry: Inquiry<Chain>, id: ProcessId): void {
  const { world } = inquiry.trace
  const { tip, left } = nodeState(world, id) ?? {}
  const peer = world.ids('server').find((one) => {
    const theirs = nodeState(world, one)?.tip
    return tip && theirs && forkOf(tip, theirs).block.id !== theirs.block.id
  })
  if (peer !== undefined) sayApart(inquiry, id, peer)
  else if (tip && left) inquiry.sketch.answer(`Why does ${id} follow this branch?`, comparison(world, tip, left))
}

function sayPayer({ trace: { world }, sketch }: Inquiry<Chain>, id: ProcessId): void {
  const open = receiptsOf(world, id).find(({ operation }) => operation !== null)
  if (open === undefined) return
  sketch.answer(`Why does ${who(id)} wait?`, [
    `The payment of ${open.payment.amount} has ${open.confirmations} of ${world.config.confirmations} confirmations at ${who(id)}’s node.`,
  ])
}
