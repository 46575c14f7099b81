import {
  type Headline,
  headlines,
  idsOf,
  listOf,
  names,
  percent,
  plural,
  repairs,
  sidesOf,
  type Situate,
  subjects,
  type SuggestionContext,
  timerOf,
  verb,
  who,
} from '../../../../kit/index.ts'
import { GIVES_UP_AT } from '../../protocol/strategies.ts'
import { lagOf, nextAnnouncement } from '../../view-model/announcement.ts'
import { chaseOf, powerOf, rivalsOf, runningShare } from '../../view-model/running-share.ts'
import type { BranchView, ChainView, NodeView } from '../../view-model/view-types.ts'
import { ofForgotten, ofPayment, ofSettled, ofUnseenRival } from './payment.ts'
import { chainPhases, publicationOf } from './phases.ts'
import { suggest } from './suggestions.ts'

const HEAVIEST = 'Nobody votes. Each node mines on the valid branch with the most work that it knows.'

export const situate: Situate<ChainView> = (view, context) => {
  const attacker = view.nodes.find(({ strategy }) => strategy !== 'honest' && strategy !== 'warp')
  const told =
    ofNobodyMining(view, context) ??
    ofCopy(view, context) ??
    ofUnseenRival(view, context) ??
    (attacker && ofAttack(view, attacker, context)) ??
    ofSettled(view, context) ??
    ofPublished(view, context) ??
    ofHealing(view, context) ??
    ofForgotten(view) ??
    ofPayment(view, context) ??
    ofStored(view, context) ??
    ofBranches(view, context)
  return {
    suggestions: suggest(view, context),
    phases: chainPhases(view, context),
    ...told,
    served: standingOf(view),
    servedSubject: view.payment === null && isForked(view) ? subjects.headline('fork') : null,
    why: told.why && told.why + ofAbsentAttacker(view, context),
  }
}

/** The sides of a cut share their blocks until one of them mines another. */
export const isForked = ({ nodes, branches }: ChainView): boolean =>
  branches.some(({ length }) => length > 0) &&
  new Set(nodes.flatMap(({ status, branch }) => (status === 'up' ? branch : []))).size > 1

function standingOf(view: ChainView): string {
  const { payment, height } = view
  if (payment !== null)
    return `Ben has ${payment.isShipped ? '' : 'not '}shipped, and sees ${plural(payment.atMerchant, 'confirmation')}.`
  return isForked(view) ? 'The nodes are on different branches.' : `The chain is at block ${height}.`
}

/** What the risk on the stage means while the attacker is down. */
function ofAbsentAttacker(view: ChainView, { world }: SuggestionContext): string {
  const attacker = view.nodes.at(-1)
  if (view.config.topic !== 'attacks' || view.payment?.from === 'c1' || attacker?.status !== 'down') return ''
  return `\n${attacker.id} cannot attack while it is down. The risk applies if it returns for a new attack: against the miners that run now, it would find ${percent(runningShare(view, attacker, world))} of the new blocks.`
}

const FEW = { max: 3 }

/** The running nodes on each side of the cuts. */
export const campsOf = (nodes: readonly NodeView[], { world }: SuggestionContext): NodeView[][] =>
  sidesOf(world)
    .map((side) => nodes.filter(({ id, status }) => status === 'up' && side.includes(id)))
    .filter((camp) => camp.length > 0)

/** `n1 and n2 have 50 % of the power`. */
const strengthOf = (camp: readonly NodeView[]): string =>
  `${verb(idsOf(camp), 'has', 'have', FEW)} ${percent(powerOf(camp))} of the power`

function ofNobodyMining({ nodes, height }: ChainView, { world }: SuggestionContext): Headline | null {
  if (powerOf(nodes) > 0) return null
  const miners = idsOf(nodes.filter(({ share }) => share > 0))
  const text = `No miner is running, so the chain stays at block ${height}.`
  const why =
    'The blocks are safe on the nodes’ disks, but only a new block confirms a payment. One running miner is enough: a blockchain needs no majority.'
  return headlines.stuck(text, why, { isCertain: true, suggestions: repairs(world, miners) })
}

const stoppedCheat = ({ id, status }: NodeView, { world }: SuggestionContext): Headline =>
  headlines.stuck(
    `${id} is ${status}, so its own branch cannot grow.`,
    'The other miners do not wait for it. It falls further behind with each public block.',
    { suggestions: repairs(world, [id]) },
  )

function ofCopy(
  { edited, nodes, config, branches: [own, copy] }: ChainView,
  context: SuggestionContext,
): Headline | null {
  if (config.topic !== 'work' || !own || !copy) return null
  const why =
    'Each block holds its parent’s hash, so a change breaks that block and all after it. Each needs new work, while the others keep mining. The nodes follow the copy only if it gets ahead.'
  if (copy.isAttackers && own.state === 'abandoned') {
    const text = `${copy.founder}’s copy has more work, so the nodes follow it. The past is rewritten.`
    return headlines.warning(text, why)
  }
  const cheat = nodes.find(({ id }) => id === edited?.by)
  if (edited === null || cheat === undefined) return null
  if (cheat.status !== 'up') return stoppedCheat(cheat, context)
  const camps = campsOf(nodes, context)
  if (camps.length > 1)
    return headlines.calm(
      `${cheat.id} has a changed copy. The network is cut, and ${camps.length} sides mine on their own.`,
      `${camps.map(strengthOf).join('. ')}. After healing, the copy must beat the heaviest public branch of any side.\n${why}`,
    )
  const text =
    edited.tries === null
      ? `${cheat.id} ${changeOf(copy)}. That breaks ${plural(edited.broken, 'block')}, so nobody takes the copy.`
      : `${cheat.id} mines its copy again. The nodes take it only if it gets ahead.`
  return headlines.calm(text, why)
}

function changeOf({ blocks: [block], founder }: BranchView): string {
  if (block === undefined) return 'changed a block'
  return block.payment === null
    ? `named ${block.miner === founder ? 'itself' : who(block.miner)} as the miner of block ${block.height}`
    : `changed the payment in block ${block.height} to ${block.payment.amount}`
}

const PLANS: Partial<Record<NodeView['strategy'], string>> = {
  doubleSpend: `In its secret branch, it pays the same coin to itself. It publishes once it has the goods and is ahead, and gives up ${GIVES_UP_AT} blocks behind.`,
  selfish: 'It publishes just enough to make the others’ blocks stale.',
}

/** A smaller gap, in blocks, comes and goes in any race. */
const FAR_BEHIND = 4

function ofAttack(view: ChainView, attacker: NodeView, context: SuggestionContext): Headline | null {
  const { id, strategy, status, share } = attacker
  if (status !== 'up') return stoppedCheat(attacker, context)
  const blocked = ofPayment(view, context)
  const plan = PLANS[strategy] ?? 'You decide when it publishes its secret blocks.'
  const rivals = rivalsOf(view, attacker, context.world)
  const absent = view.nodes.flatMap((node) => (node === attacker || rivals.includes(node) ? [] : node.id))
  const gain =
    absent.length > 0
      ? `. Without ${names(absent, FEW)}, Ben’s side has ${percent(powerOf(rivals))}, so ${id} finds ${percent(runningShare(view, attacker, context.world))} of the blocks in this race`
      : ''
  const why = `${id} has ${percent(share)} of the hash power${gain}. ${plan}`
  if (blocked?.state === 'stuck') return { ...blocked, why: `${blocked.why}\n${why}` }
  const behind = chaseOf(view, attacker, context.world)?.behind ?? 0
  if (behind >= FAR_BEHIND)
    return headlines.calm(`Ben has shipped, and is paid so far: ${id}’s branch is ${behind} blocks behind.`, why)
  const { payment } = view
  const isPaid = payment?.from === id && payment.isShipped && payment.atMerchant > 0
  if (isPaid && campsOf(view.nodes, context).length > 1)
    return headlines.calm(`Ben has shipped, and is paid so far on his side of the cut.`, why)
  if (strategy === 'doubleSpend' || strategy === 'byHand') return headlines.calm(doubleSpending(id), why)
  const text = `${id} holds back the blocks that it finds. It has ${attacker.hidden} in secret.`
  return headlines.calm(text, why, { isRoutine: true })
}

/** It holds before and after Ben ships, so the headline need not change in the middle of the race. */
const doubleSpending = (id: string): string => `${id} tries to undo its payment to Ben with a branch of its own.`

/** A double spend whose heavier branch is on its way to Ben. */
function ofPublished({ payment, branches: [own, rival] }: ChainView, context: SuggestionContext): Headline | null {
  const { cuts, processes } = context.world
  if (!payment || !own || !rival?.isAttackers || rival.work <= own.work || !publicationOf(context, payment.from))
    return null
  const isWhole = cuts.length === 0 && processes.every(({ status }) => status === 'up')
  const spends = rival.blocks.some((block) => block.payment !== null && block.payment.id !== payment.id)
  return isWhole && spends ? headlines.calm(doubleSpending(payment.from), HEAVIEST) : null
}

function ofHealing(view: ChainView, { world }: SuggestionContext): Headline | null {
  const lag = lagOf(view, world)
  if (lag === null) return null
  const { heavier, lighter, ahead, behind } = lag
  const timer = nextAnnouncement(view, world)
  const holds = ({ blocks }: BranchView) => blocks.some(({ payment }) => payment && payment.id === view.payment?.id)
  const isDoomed = view.config.topic !== 'work' && holds(lighter) && !holds(heavier)
  // A fork of one block comes and goes by itself.
  if (!isDoomed && lighter.length <= 1 && heavier.length <= 2) return null
  const lead = view.payment?.isShipped ? 'Ben has shipped, but the heavier branch' : 'The heavier branch'
  const late = behind.length > 3 ? `${behind.length} nodes have` : verb(behind, 'has', 'have')
  const process = ahead.find((id) => timerOf(world, id, 'announce'))
  return {
    state: timer ? 'waiting' : 'busy',
    tone: isDoomed ? 'allowed' : undefined,
    text: isDoomed
      ? `${lead} lacks the payment. Not all nodes have that branch yet.`
      : 'Not all nodes have the heavier branch yet.',
    subject: null,
    why: `${late} not got it. It has ${plural(heavier.length, 'block')} since the fork, against ${lighter.length}. ${timer ? 'Nobody tells a node that it is behind. It learns that from the next block, or when a node announces its tip, every 30 s.' : 'Blocks are on their way.'} Then it changes branch${isDoomed ? ', and the payment loses its confirmations' : ''}.`,
    waitsUntil: timer?.dueAt,
    ...(process && {
      suggestions: [
        { label: `Let ${process} announce its tip`, commands: [{ type: 'fire', process, timer: 'announce' }] },
        ...repairs(world),
      ],
    }),
  }
}

function ofStored({ nodes, branches, height }: ChainView, { world }: SuggestionContext): Headline | null {
  const lane = branches.findIndex(({ state }) => state === 'stored')
  const stored = branches[lane]
  if (stored === undefined) return null
  const holders = nodes.flatMap(({ id, branch }) => (branch === lane ? id : []))
  const text = `The running nodes are at block ${height}. Block ${stored.height} is safe on disk, but ${verb(holders, 'is', 'are', FEW)} down.`
  const why = `No running node has block ${stored.height}, so they mine without it. If its holders restart while their branch is still heavier, all take it. Otherwise its blocks become stale.`
  return headlines.warning(text, why, { suggestions: repairs(world, holders) })
}

function ofBranches({ nodes, branches: [upper, lower], height }: ChainView, context: SuggestionContext): Headline {
  const up = nodes.filter(({ status }) => status === 'up')
  const sides = campsOf(nodes, context)
  const calm = (text: string, why = '') => headlines.calm(text, `${HEAVIEST} ${why}`.trim(), { isRoutine: true })
  if (sides.length > 1) {
    const shares = sides.map((side) => percent(powerOf(side)))
    const text = `${sides.length} sides mine on their own, with ${sides.length > 3 ? 'parts' : listOf(shares)} of the power. Only one branch will last.`
    const why = `So no side stops.\n${sides.map(strengthOf).join('. ')}. After healing, all take the heaviest branch, and the other blocks become stale.`
    return calm(text, why)
  }
  const [lighter, heavier] = upper && lower ? [upper, lower].toSorted((a, b) => a.work - b.work) : []
  const stale = [lighter, heavier].find((one) => one?.state === 'abandoned')
  const fork = (text: string, why?: string) => ({ ...calm(text, why), subject: subjects.headline('fork') })
  if (stale)
    return fork(`The nodes follow one branch. The other’s ${plural(stale.length, 'block is', 'blocks are')} stale.`)
  if (lighter && lighter.work === heavier?.work)
    return fork('Two branches are tied. The next block decides.', 'In a tie, it keeps the one that it saw first.')
  if (lighter) return fork('The nodes are on two branches. The one with more work wins, if its blocks are valid.')
  if (up.length < nodes.length) {
    const text = `${up.length} of ${nodes.length} nodes still ${up.length === 1 ? 'mines' : 'mine'}, with ${percent(powerOf(up))} of the power. The chain is at block ${height}.`
    return calm(text, 'With less hash power, blocks take longer until the difficulty is adjusted.')
  }
  return calm(`All ${nodes.length} nodes race to find block ${height + 1}.`)
}
