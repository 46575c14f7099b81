import { type ProcessId, seconds, type World } from '../../../kit/index.ts'
import { ancestor, contains, type Entry, entryOf, forkOf } from '../protocol/block.ts'
import { spendOf } from '../protocol/rules.ts'
import type { Chain } from '../types.ts'
import { heaviestTip, lastTip, nodeState, runningNodes, storedTip } from './states.ts'
import type { PaymentView } from './view-types.ts'

/** Two branches to draw, in an order that stays the same while they grow. */
export interface Sides {
  /** Why there are two. */
  kind: 'copy' | 'secret' | 'cut' | 'fork'
  heads: readonly [Entry, Entry]
  /** The nodes on the second branch. */
  second: readonly ProcessId[]
}

/** An abandoned branch stays in view until the chain has grown this far beyond it. */
const LINGERS = 4
/** The same for an edited copy that nobody mines on. */
const COPY_LINGERS = 12

export const sidesOf = (world: World<Chain>, best: Entry, payment: PaymentView | null): Sides | null =>
  copySides(world, best) ??
  secretSides(world, best) ??
  cutSides(world) ??
  ruleSides(world, best) ??
  forkSides(world, best, payment)

function copySides(world: World<Chain>, best: Entry): Sides | null {
  for (const id of world.ids('server')) {
    const self = nodeState(world, id)
    const first = self?.edited[0]
    const parent = first && !self.tree.has(first.id) ? self.tree.get(first.parent) : undefined
    if (!self || parent === undefined) continue
    const head = self.edited.reduce((entry, block) => entryOf(block, entry, null), parent)
    if (self.rework !== null || best.block.height - head.block.height <= COPY_LINGERS)
      return { kind: 'copy', heads: [best, head], second: [id] }
  }
  return null
}

function secretSides(world: World<Chain>, best: Entry): Sides | null {
  for (const id of world.ids('server')) {
    const secret = nodeState(world, id)?.secret
    if (!secret) continue
    const others = world.ids('server').filter((other) => other !== id)
    return { kind: 'secret', heads: [heaviestTip(world, others) ?? best, secret], second: [id] }
  }
  return null
}

/** The nodes that this one can talk to, directly or through others. */
function reachOf(world: World<Chain>, from: ProcessId): Set<ProcessId> {
  const reached = new Set([from])
  for (const a of reached)
    for (const b of world.ids('server')) if (!world.isCut(a, b) || !world.isCut(b, a)) reached.add(b)
  return reached
}

function cutSides(world: World<Chain>): Sides | null {
  if (world.cuts().length === 0) return null
  const ids = world.ids('server')
  const near = reachOf(world, ids[0] ?? '')
  const second = ids.filter((id) => !near.has(id))
  if (second[0] === undefined || reachOf(world, second[0]).size < second.length) return null
  const [own, other] = [[...near], second].map((side) => heaviestTip(world, side) ?? storedTip(world, side))
  return own && other ? { kind: 'cut', heads: [own, other], second } : null
}

/** The nodes that reject the heaviest tip mine on an earlier block, or on a branch of their own. */
function ruleSides(world: World<Chain>, best: Entry): Sides | null {
  const second = world
    .ids('server')
    .filter((id) => typeof nodeState(world, id)?.tree.get(best.block.id)?.problem === 'string')
  const other = heaviestTip(world, second)
  return other && { kind: 'fork', heads: [best, other], second }
}

/** The heaviest tip and its strongest rival. Among abandoned branches, that of a double-spent payment comes first. */
function forkSides(world: World<Chain>, best: Entry, payment: PaymentView | null): Sides | null {
  const nodes = runningNodes(world)
  const isRival = (entry: Entry): boolean => !contains(best, entry)
  // The small side of a healed cut is far behind, but was mined on a moment ago.
  const isRecent = ({ block }: Entry): boolean =>
    best.block.height - block.height <= LINGERS || world.now - block.time * 1000 < 3 * LINGERS * world.config.spacing
  const live = nodes.map(({ tip }) => tip).filter(isRival)
  const left = nodes.flatMap((self) => self.left ?? []).filter((entry) => isRival(entry) && isRecent(entry))
  const stored = storedTip(world)
  const offline = stored && stored.work > best.work ? [stored] : []
  const undone = left.filter(
    (entry) =>
      payment?.isConflicted && nodes.some((self) => spendOf(self, payment.coin, entry)?.payment.id === payment.id),
  )
  const abandoned = undone.length > 0 ? undone : left
  const [rival] = (live.length > 0 ? live : [...abandoned, ...offline]).toSorted((a, b) => b.work - a.work)
  if (rival === undefined) return null
  const { height } = forkOf(best, rival).block
  const order = (head: Entry): string => {
    if (head.block.height === height) return ''
    const { id, miner } = ancestor(head, height + 1).block
    return nodes.some(({ edited }) => edited[0]?.id === id) ? 'z' : miner.padStart(4, '0')
  }
  const heads = order(best) <= order(rival) ? ([best, rival] as const) : ([rival, best] as const)
  const isSecond = (tip: Entry | undefined): boolean =>
    tip === undefined || tip.block.height <= height ? heads[1] === best : contains(heads[1], ancestor(tip, height + 1))
  return { kind: 'fork', heads, second: world.ids('server').filter((id) => isSecond(lastTip(world, id))) }
}

/** A younger block may still be on its way. */
const RELAY_TIME = seconds(2)

/** The nodes that do not mine on the end of their branch, heaviest first, each with the last block that it shares. */
export function straysOf(world: World<Chain>, sides: Sides | null, best: Entry) {
  return world
    .ids('server')
    .flatMap((id) => {
      const lane = Number(sides?.second.includes(id) ?? false)
      const tip = nodeState(world, id)?.tip
      const head = sides?.heads[lane] ?? best
      const isCheat = lane === 1 && (sides?.kind === 'copy' || sides?.kind === 'secret')
      if (tip === undefined || isCheat || tip.block.id === head.block.id) return []
      const fork = forkOf(tip, head).block.height
      return world.now - ancestor(head, fork + 1).block.time * 1000 < RELAY_TIME ? [] : { id, tip, lane, fork }
    })
    .toSorted((a, b) => b.tip.work - a.tip.work)
}
