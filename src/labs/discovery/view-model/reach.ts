import { obstacle, type ProcessId, type WorldView } from '../../../kit/index.ts'
import type { DiscoveryView } from './view-types.ts'

/** The registry servers that can talk to a majority. */
export const quorate = ({ servers }: DiscoveryView, world: WorldView): ProcessId[] =>
  servers.flatMap(({ id }) =>
    2 * servers.filter((other) => obstacle(world, id, other.id) === null).length > servers.length ? id : [],
  )

/** The instances, load balancers and registry servers that a cut separates from the first caller. */
export function apart(
  { callers, instances, balancers, servers, lookup }: DiscoveryView,
  { cuts }: WorldView,
): ProcessId[] {
  const far = new Set(cuts.flatMap(({ from, to }) => (from === callers[0]?.id ? to : [])))
  const registry = lookup === 'hardcoded' || lookup === 'balancer' ? [] : servers
  return [...instances, ...balancers, ...registry].flatMap(({ id }) => (far.has(id) ? id : []))
}
