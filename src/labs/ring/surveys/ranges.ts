import { type ProcessId, sample, siteOf, type World } from '../../../kit/index.ts'
import { isSloppy } from '../protocol/config.ts'
import { quotasOf, unmet } from '../protocol/levels.ts'
import { type Placement, placement, standIns } from '../protocol/placement.ts'
import { distinct } from '../protocol/quorum.ts'
import type { Ring } from '../types.ts'
import { commonView } from '../view-model/cluster.ts'

interface Range extends Placement {
  readonly place: number
}

/** The owners of every range of the ring. A range ends at a token; under modulo placement, each remainder is one. */
export function rangesOf(world: World<Ring>): Range[] {
  const view = commonView(world)
  const servers = world.ids('server')
  const places = world.config.mistakes.moduloPlacement
    ? [...servers.keys()]
    : Object.values(view).flatMap(({ tokens, movingTo = [] }) => [...tokens, ...movingTo])
  return places.map((place) => ({ place, ...placement(world, view, servers, '', place) }))
}

/**
 * Whether these servers alone can confirm a write of some key. The other owners get that write only later, so it is lost
 * if these fail first. Unless owners are so far away that others stand in, the distances change only how likely that is.
 */
export function confirmAlone(world: World<Ring>, servers: readonly ProcessId[]): boolean {
  const ranges = rangesOf(world)
  return servers.some((coordinator) => {
    const quotas = quotasOf(world.config, 'w', siteOf(world, coordinator))
    return ranges.some(({ place, owners, coming }) =>
      [owners, coming ?? owners].every((ring) => {
        const asked = [...distinct(ring), ...standInsFor(world, coordinator, place, ring, servers)]
        const confirming = asked.filter((id) => servers.includes(id))
        return unmet(quotas, confirming, (id) => siteOf(world, id)) === undefined
      }),
    )
  })
}

/**
 * Under a sloppy quorum: the servers that replace the owners which are out of reach or answer late. A late answer still
 * counts, so one of the `confirming` servers needs no replacement for that.
 */
function standInsFor(
  world: World<Ring>,
  coordinator: ProcessId,
  place: number,
  owners: readonly ProcessId[],
  confirming: readonly ProcessId[],
) {
  if (!isSloppy(world.config)) return []
  const isInReach = (id: ProcessId) =>
    world.status(id) === 'up' && !world.isCut(coordinator, id) && !world.isCut(id, coordinator)
  const stays = (id: ProcessId) => isInReach(id) && (confirming.includes(id) || !mayBeLate(world, coordinator, id))
  const missing = owners.filter((id) => !stays(id)).length
  return standIns(commonView(world), place, owners, world).filter(stays).slice(0, missing)
}

/** Some distributions have no upper limit, so this quantile stands for a long delay. */
const LONG_DELAY = 0.999

/** Whether a write's round trip, with the replica's sync, can outlast the coordinator's wait. */
function mayBeLate(world: World<Ring>, coordinator: ProcessId, replica: ProcessId): boolean {
  const { sync } = world.ownDisk(replica) ?? world.disk
  const delays = [world.link(coordinator, replica).latency, sync, world.link(replica, coordinator).latency]
  return delays.reduce((sum, delay) => sum + sample(delay, LONG_DELAY), 0) >= world.configOf(coordinator).replicaTimeout
}
