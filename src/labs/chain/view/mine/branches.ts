import type { BlockView, BranchView, ChainView } from '../../view-model/view-types.ts'
import { ATTACKER, SHARED, SIDES } from '../marks.tsx'

/** The colour of a branch, its blocks and its miners. Against an attacker, the honest branch keeps the shared one. */
export function colorOf({ branches }: ChainView, lane: number): string {
  if (branches.length === 0) return SHARED
  if (branches.some(({ state }) => state === 'stored'))
    return branches[lane]?.state === 'stored' ? 'var(--grey)' : SHARED
  if (branches[1]?.isAttackers === true) return lane === 0 ? SHARED : ATTACKER
  return SIDES[lane] ?? SHARED
}

/** In an attack a block has its miner's colour, and otherwise its branch's. The trunk's lane is -1. */
export function blockColorOf(view: ChainView, { isAttackers }: BlockView, lane: number): string {
  if (isAttackers) return ATTACKER
  const isAttack = view.config.topic === 'attacks' && view.branches[1]?.isAttackers === true
  return lane < 0 || isAttack ? SHARED : colorOf(view, lane)
}

export const forkHeight = ({ trunk }: ChainView): number => trunk.at(-1)?.height ?? 0

/** Whether length and work tell the same. */
export const isEven = ({ branches }: ChainView): boolean =>
  branches.every(({ work, length }) => Math.abs(work - length) <= length * 0.1)

/** Nodes without hash power mine on no branch, so they may stand with the cheat that started them. */
export const withSybils = (view: ChainView): ChainView =>
  view.edited === null
    ? view
    : { ...view, nodes: view.nodes.map((node) => (node.share === 0 ? { ...node, branch: 1 } : node)) }

/** A story draws no more than its two branches. */
export const withoutStrays = (view: ChainView): ChainView => ({
  ...view,
  strays: null,
  nodes: view.nodes.map((node) => ({ ...node, isStray: false })),
})

/** The view as the merchant has it: without the attacker's secret blocks. */
export function withoutSecret(view: ChainView): ChainView {
  const hide = (branch: BranchView): BranchView =>
    branch.state === 'secret' ? { ...branch, blocks: [], length: 0, work: 0, height: forkHeight(view) } : branch
  return { ...view, branches: view.branches.map(hide) }
}

/** The blocks from one that pays the merchant to the end of its branch. */
export interface Depth {
  lane: number
  holder: BlockView
  tip: number
  isUndone: boolean
  /** The height at which the merchant will ship, if it has not yet. */
  flag: number | null
}

/** A flag further ahead than this would squeeze the blocks. */
const FURTHEST_FLAG = 10

const paysMerchant = ({ payment }: BlockView): boolean => payment !== null && payment.to !== payment.from

export function depthsOf(view: ChainView): Depth[] {
  const { trunk, branches, payment, config } = view
  if (config.topic === 'work') return []
  const depth = (lane: number, holder: BlockView, tip: number, isUndone: boolean): Depth => {
    const flag = holder.height + config.confirmations - 1
    const isAhead = payment?.isShipped === false && !isUndone && flag >= tip && flag - tip <= FURTHEST_FLAG
    return { lane, holder, tip, isUndone, flag: isAhead ? flag : null }
  }
  const shared = trunk.find(paysMerchant)
  const lane = branches[0] === undefined || branches[0].state === 'followed' ? 0 : 1
  if (shared !== undefined) return [depth(lane, shared, branches[lane]?.height ?? forkHeight(view), false)]
  return branches.flatMap(({ blocks, height, state }, i) => {
    const holder = blocks.find(paysMerchant)
    return holder === undefined || state === 'secret' || state === 'stored'
      ? []
      : [depth(i, holder, height, state === 'abandoned')]
  })
}
