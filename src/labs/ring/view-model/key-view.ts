import { getOrInsert, type ProcessId, type World } from '../../../kit/index.ts'
import { keyPlace, placement } from '../protocol/placement.ts'
import { EMPTY_SHELF, lookUp, type Shelf } from '../protocol/store/shelf.ts'
import { valuesOf, type Versions } from '../protocol/store/versions.ts'
import { isRemoved, mergeViews, type RingView } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'
import { commonView, diskOf, syncedDiskOf } from './cluster.ts'
import type { KeyView, ServerView } from './view-types.ts'
import { copyOf } from './standing.ts'

/** One key's position, owners and copies. */
export function viewKey(
  world: World<Ring>,
  view: RingView,
  key: string,
  copies: readonly Copy[] = copiesByKey(world).get(key) ?? [],
): KeyView {
  const place = keyPlace(world.config, key)
  const servers = world.ids('server')
  const { owners, coming } = placement(world, view, servers, key, place)
  const own = new Map(copies.filter((copy) => copy.hintFor === null).map((copy) => [copy.server, copy.versions]))
  const states = owners.filter((id) => world.status(id) !== 'down').map((id) => stateText(own.get(id)))
  return { key, place, owners, coming, copies, agreed: new Set(states).size <= 1 }
}

/** All stored keys, sorted by name. */
export function viewKeys(world: World<Ring>, view: RingView): KeyView[] {
  const copies = copiesByKey(world)
  return [...copies.keys()].toSorted().map((key) => viewKey(world, view, key, copies.get(key)))
}

/** Behind a cut, a few servers may hand keys over in a change that is not in the `common` ring yet. */
export function withNextOwners(
  world: World<Ring>,
  common: RingView,
  servers: readonly ServerView[],
  keys: KeyView[],
): KeyView[] {
  const others = new Map(
    servers.filter(({ differs, status }) => differs && status !== 'down').map(({ ring, id }) => [ring, id]),
  )
  if (others.size === 0) return keys
  const merged = [...others.values()].reduce(
    (view, id) => mergeViews(view, diskOf(world, id)?.view ?? view, world),
    common,
  )
  return keys.map((key) => {
    const { owners, coming } = placement(world, merged, world.ids('server'), key.key, key.place)
    return { ...key, nextOwners: coming ?? owners }
  })
}

/** All stored keys, sorted by name. */
export const allKeys = (world: World<Ring>): string[] => [...copiesByKey(world).keys()].toSorted()

export function lostKeys(world: World<Ring>, view: RingView, stored: readonly KeyView[], wiped: readonly string[]) {
  const isTaken = ({ server, versions }: Copy) => isRemoved(view, server) && valuesOf(versions).length > 0
  const names = new Set(wiped[0] === undefined ? [] : stored.map(({ key }) => key))
  return [
    ...stored.filter(({ copies }) => copies.every(isTaken)),
    ...wiped.toSorted().flatMap((key) => (names.has(key) ? [] : viewKey(world, view, key, []))),
  ]
}

/** Whether every key's running owners have the same versions, and no hints remain. A removed server's do not count. */
export function allAgree(world: World<Ring>): boolean {
  const view = commonView(world)
  const hints = world
    .ids('server')
    .some((id) => !isRemoved(view, id) && Object.keys(diskOf(world, id)?.hints ?? {}).length > 0)
  return !hints && viewKeys(world, view).every(({ agreed }) => agreed)
}

/** Whether all owners of all keys hold a copy. */
export const ownersHoldAllKeys = (world: World<Ring>): boolean =>
  viewKeys(world, commonView(world)).every((key) => key.owners.every((id) => copyOf(key, id)))

/** The number of keys that differ between the leader and a replica. */
export const behind = (keys: readonly KeyView[], leader: ProcessId, replica: ProcessId): number =>
  keys.filter((key) => stateText(copyOf(key, leader)) !== stateText(copyOf(key, replica))).length

type Copy = KeyView['copies'][number]

function copiesByKey(world: World<Ring>): Map<string, Copy[]> {
  const copies = new Map<string, Copy[]>()
  const add = (key: string, copy: Copy) => getOrInsert(copies, key, () => []).push(copy)
  for (const server of world.ids('server')) {
    const disk = diskOf(world, server)
    if (disk === null) continue
    const synced = syncedDiskOf(world, server)
    const addShelf = (shelf: Shelf, hintFor: ProcessId | null, saved = EMPTY_SHELF): void => {
      // Avoid the generator: this runs every frame, and most segments of a large ring are empty.
      for (const segment of shelf.segments)
        for (const { key, place, versions } of segment) {
          const copy = { server, versions, hintFor }
          add(key, saved === shelf || lookUp(saved, key, place) === versions ? copy : { ...copy, isSaving: true })
        }
    }
    addShelf(disk.shelf, null, synced?.shelf)
    for (const [hintFor, shelf] of Object.entries(disk.hints)) addShelf(shelf, hintFor, synced?.hints[hintFor])
  }
  return copies
}

/** Equal for copies that hold the same versions. After a lying disk, a server may use one dot for two values. */
const stateText = (versions?: Versions | null): string =>
  versions?.siblings.map(({ dot, value }) => `${dot.by}:${dot.n}=${JSON.stringify(value)}`).join() ?? ''
