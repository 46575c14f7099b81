import { type ProcessId, sample, siteOf, type World } from '../../../kit/index.ts'
import { isSloppy, type Use } from '../protocol/config.ts'
import { levelOf, quotasOf, unmet } from '../protocol/levels.ts'
import { type Placement, placement, standIns } from '../protocol/placement.ts'
import { distinct, pendingOwners, withPending } from '../protocol/quorum.ts'
import { presentCircle } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'
import { commonView } from '../view-model/cluster.ts'

export interface Range extends Placement {
  readonly place: number
  /** Its part of the circle. Hashes spread evenly, so this is also its share of the keys. */
  readonly share: number
}

const CIRCLE = 2 ** 32

/** The owners of every range of the ring. A range ends at a token; under modulo placement, each remainder is one. */
export function rangesOf(world: World<Ring>): Range[] {
  const view = commonView(world)
  const servers = world.ids('server')
  const rangeAt = (place: number, share: number) => ({ place, share, ...placement(world, view, servers, '', place) })
  if (world.config.mistakes.moduloPlacement) {
    const { length } = presentCircle(view).servers
    return servers.map((_, place) => rangeAt(place, place < length ? 1 / length : 0))
  }
  const tokens = Object.values(view).flatMap(({ tokens: present, movingTo = [] }) => [...present, ...movingTo])
  const ends = tokens.toSorted((a, b) => a - b)
  return ends.map((end, i) => rangeAt(end, (end - (ends[i - 1] ?? Number(ends.at(-1)) - CIRCLE)) / CIRCLE))
}

const reaches = (world: World<Ring>, from: ProcessId, to: ProcessId): boolean =>
  world.status(to) === 'up' && !world.isCut(from, to) && !world.isCut(to, from)

/** Tells whether a site's client can write or read the keys of a range, through any server of its site. */
export function servedAt(world: World<Ring>, site: number, use: Use): (range: Omit<Range, 'share'>) => boolean {
  const servers = world.ids('server')
  const siteOfServer = (id: ProcessId) => siteOf(world, id)
  const entries = servers.filter((id) => siteOfServer(id) === site && reaches(world, `c${site + 1}`, id))
  const inReach = new Map(servers.map((from) => [from, servers.filter((to) => reaches(world, from, to))]))
  const hasLevel = levelOf(world.config, use) !== ''
  const quotas = quotasOf(world.config, use, site)
  const distanceTo = (id: ProcessId) => world.sites?.[site]?.roundTrips[siteOfServer(id) ?? site] ?? 0

  return (range) => {
    const rings = use === 'w' && range.coming ? [range.owners, range.coming] : [range.owners]
    const pending = use === 'w' && hasLevel ? pendingOwners(range, world) : []
    const needed = quotas.map((quota) => withPending(quota, pending, siteOfServer))
    /** Without a level, a server passes a write that it does not own to the nearest owner. */
    function coordinatorFor(entry: ProcessId): ProcessId {
      const owners = rings.flat().filter((id) => inReach.get(entry)?.includes(id))
      if (use === 'r' || hasLevel || owners.includes(entry)) return entry
      return owners.toSorted((a, b) => distanceTo(a) - distanceTo(b))[0] ?? entry
    }
    return entries.map(coordinatorFor).some((coordinator) =>
      rings.every((owners) => {
        const spares = standInsFor(world, coordinator, range.place, owners, servers)
        const asked = distinct([...owners, ...pending, ...spares])
        const answering = asked.filter((id) => inReach.get(coordinator)?.includes(id))
        return unmet(needed, answering, siteOfServer) === undefined
      }),
    )
  }
}

/** The share of all keys that a site's client cannot write, or cannot read. */
export function failingShare(world: World<Ring>, site: number, use: Use): number {
  const isServed = servedAt(world, site, use)
  const ranges = rangesOf(world)
  const total = (some: Range[]) => some.reduce((sum, { share }) => sum + share, 0)
  // The division makes the share of all ranges exactly 1.
  return total(ranges.filter((range) => !isServed(range))) / total(ranges)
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
  const stays = (id: ProcessId) =>
    reaches(world, coordinator, id) && (confirming.includes(id) || !mayBeLate(world, coordinator, id))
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
