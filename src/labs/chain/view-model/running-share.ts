import type { ChainView, NodeView } from './view-types.ts'

export const powerOf = (nodes: readonly NodeView[]): number =>
  nodes.reduce((sum, { status, share }) => sum + (status === 'up' ? share : 0), 0)

/** A node's share of the hash power that it races against now. Each crash of another node raises it. */
export function runningShare({ nodes }: ChainView, { id, share }: NodeView): number {
  const others = nodes.filter((node) => node.id !== id)
  if (share === 0 || others.every(({ status }) => status === 'up')) return share
  return Math.round((100 * share) / (share + powerOf(others))) / 100
}
