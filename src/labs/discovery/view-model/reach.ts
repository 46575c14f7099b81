import { obstacle, type ProcessId, type WorldView } from '../../../kit/index.ts'
import type { DiscoveryView } from './view-types.ts'

/** The registry servers that can talk to a majority. */
export const quorate = ({ servers }: DiscoveryView, world: WorldView): ProcessId[] =>
  servers.flatMap(({ id }) =>
    2 * servers.filter((other) => obstacle(world, id, other.id) === null).length > servers.length ? id : [],
  )
