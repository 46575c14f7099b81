import { sidesOf, type WorldView } from '../../../kit/index.ts'
import { GIVES_UP_AT } from '../protocol/strategies.ts'
import type { ChainView, NodeView } from './view-types.ts'

export const powerOf = (nodes: readonly NodeView[]): number =>
  nodes.reduce((sum, { status, share }) => sum + (status === 'up' ? share : 0), 0)

export const bensSide = (world: WorldView): string[] => sidesOf(world).find((ids) => ids.includes('n2')) ?? []

/** The nodes that an attacker races against: those that run on the merchant's side of any cut. */
export function rivalsOf({ nodes }: ChainView, attacker: NodeView, world: WorldView): NodeView[] {
  const side = bensSide(world)
  return nodes.filter(({ id, status }) => id !== attacker.id && status === 'up' && side.includes(id))
}

/** An attacker's share of the hash power in that race. */
export function runningShare(view: ChainView, attacker: NodeView, world: WorldView): number {
  const { share } = attacker
  const rivals = rivalsOf(view, attacker, world)
  if (share === 0 || rivals.length === view.nodes.length - 1) return share
  return Math.round((100 * share) / (share + powerOf(rivals))) / 100
}

/** A double spender's gap in blocks once Ben has shipped, and its odds of getting ahead before it gives up. */
export function chaseOf(view: ChainView, attacker: NodeView, world: WorldView) {
  const [own, secret] = view.branches
  const isRacing = attacker.strategy === 'doubleSpend' && attacker.status === 'up' && world.cuts.length === 0
  if (!isRacing || !view.payment?.isShipped || view.payment.atMerchant === 0 || view.payment.from !== attacker.id)
    return null
  if (!own || secret?.state !== 'secret' || secret.length > own.length) return null
  const behind = own.length - secret.length
  const share = runningShare(view, attacker, world)
  // The gambler's ruin.
  const series = (terms: number): number => (terms <= 0 ? 0 : 1 + ((1 - share) / share) * series(terms - 1))
  return { behind, odds: share === 0 ? 0 : series(GIVES_UP_AT - behind) / series(GIVES_UP_AT + 1) }
}
