import type { ProcessId, World } from '../../../kit/index.ts'
import { isLastWrite } from '../protocol/config.ts'
import { keyPlace, placement } from '../protocol/placement.ts'
import { distinct } from '../protocol/quorum.ts'
import { lookUp } from '../protocol/store/shelf.ts'
import { covers, isLater, sameDot, type Version, type Versions } from '../protocol/store/versions.ts'
import type { Ring } from '../types.ts'
import { commonView, diskOf } from '../view-model/cluster.ts'

/** A copy of a key that a server stores for an unreachable owner. */
export interface Hint {
  readonly keeper: ProcessId
  readonly owner: ProcessId
  readonly versions: Versions
}

/** All hints for this key, including those on the disks of crashed servers. */
export function hintsOf(world: World<Ring>, key: string): Hint[] {
  const place = keyPlace(world.config, key)
  return world.ids('server').flatMap((keeper) =>
    Object.entries(diskOf(world, keeper)?.hints ?? {}).flatMap(([owner, shelf]) => {
      const versions = lookUp(shelf, key, place)
      return versions === null ? [] : [{ keeper, owner, versions }]
    }),
  )
}

/** A version that a read missed because it is held as a hint. */
export interface Missed {
  readonly version: Version
  readonly keepers: readonly ProcessId[]
  readonly owners: readonly ProcessId[]
}

/** Finds a version that a read missed because a stand-in stored it. R + W > N covers only owners (Dynamo §4.6). */
export function missedBy(world: World<Ring>, key: string, read: Versions): Missed | null {
  const hints = hintsOf(world, key)
  const isNews = (version: Version): boolean =>
    !covers(read.clock, version.dot) &&
    !(isLastWrite(world.config) && read.siblings.some((other) => isLater(other, version, world)))
  const version = hints.flatMap(({ versions }) => versions.siblings).find(isNews)
  if (version === undefined) return null
  const its = hints.filter(({ versions }) => versions.siblings.some(({ dot }) => sameDot(dot, version.dot)))
  return { version, keepers: distinct(its.map((it) => it.keeper)), owners: distinct(its.map((it) => it.owner)) }
}

/** The owners for which a non-owner holds hints of this key. */
export function standsFor(world: World<Ring>, key: string, server: ProcessId): ProcessId[] {
  const hints = hintsOf(world, key).filter(({ keeper }) => keeper === server)
  if (hints.length === 0) return []
  const { owners } = placement(world, commonView(world), world.ids('server'), key, keyPlace(world.config, key))
  return owners.includes(server) ? [] : hints.map(({ owner }) => owner)
}
