import { sidesOf, type WorldView } from '../../../kit/index.ts'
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
  const [{ share }, rivals] = [attacker, rivalsOf(view, attacker, world)]
  if (share === 0 || rivals.length === view.nodes.length - 1) return share
  return Math.round((100 * share) / (share + powerOf(rivals))) / 100
}
