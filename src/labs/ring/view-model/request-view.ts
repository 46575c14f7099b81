import type { Micros, ProcessId, World } from '../../../kit/index.ts'
import { distinct, heardBy } from '../protocol/quorum.ts'
import type { Request, Search } from '../protocol/state.ts'
import { lookUp } from '../protocol/store/shelf.ts'
import { covers } from '../protocol/store/versions.ts'
import type { RingView } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'
import { clientStates } from './client-view.ts'
import { serverState } from './cluster.ts'
import { viewKey } from './key-view.ts'
import type { KeyView, RequestView } from './view-types.ts'

const MAX_REQUESTS = 8

/**
 * A request as the page counts it. A coordinator counts its own copy at once, because its messages wait for its disk.
 * Until that copy is on disk, nothing is confirmed, and no reply has left.
 */
export function asSaved(world: World<Ring>, coordinator: ProcessId, request: Request): Request {
  if (request.type === 'get' || world.unsynced(coordinator) === 0) return request
  const disk = world.durable(coordinator)
  const shelves = disk === null ? [] : [disk.shelf, ...Object.values(disk.hints)]
  const isSaved = shelves.some((shelf) => covers(lookUp(shelf, request.key, request.place)?.clock ?? {}, request.dot))
  const acks = request.acks.filter(({ server }) => isSaved || server !== coordinator)
  return { ...request, acks, replied: request.replied && acks.length > 0 }
}

export function viewRequests(world: World<Ring>, view: RingView, keys: readonly KeyView[]): RequestView[] {
  const open: (Omit<RequestView, 'key'> & { key: string })[] = []
  for (const coordinator of world.ids('server')) {
    // The newest first: an older request may still wait for a replica that is down.
    for (const counted of [...(serverState(world, coordinator)?.open.values() ?? [])].toReversed()) {
      const request = asSaved(world, coordinator, counted)
      open.push({
        type: request.type === 'get' ? 'read' : 'write',
        key: request.key,
        client: request.client,
        coordinator,
        answered: heardBy(request),
        replied: request.replied,
      })
    }
  }
  for (const id of world.ids('client')) {
    const state = world.state(id)
    for (const { what } of state?.kind === 'client' ? state.open.values() : [])
      if (what.type !== 'find')
        open.push({
          type: what.type === 'get' ? 'read' : 'write',
          key: what.key,
          client: id,
          coordinator: null,
          answered: [],
          replied: false,
        })
  }
  return open.slice(0, MAX_REQUESTS).map((request) => ({
    ...request,
    key: keys.find(({ key }) => key === request.key) ?? viewKey(world, view, request.key, []),
  }))
}

export function unstoredKeys(world: World<Ring>, view: RingView, keys: readonly KeyView[]): KeyView[] {
  const asked = distinct(clientStates(world).flatMap(({ last }) => last?.key ?? []))
  return asked.filter((name) => !keys.some(({ key }) => key === name)).map((name) => viewKey(world, view, name, []))
}

export function latestSearch(world: World<Ring>): Search | null {
  const [latest] = clientStates(world).toSorted((a, b) => b.sentAt - a.sentAt)
  return latest?.searches.at(-1) ?? null
}

/** Writes closer together than this count as one batch. */
const BATCH: Micros = 500

/** The key with the newest version. Null if it was written in a batch with others. */
export function latestKey(keys: readonly KeyView[]): string | null {
  let latest = null as string | null
  let newest = -Infinity
  let second = -Infinity
  for (const { key, copies } of keys) {
    let own = -Infinity
    for (const { versions } of copies) for (const { stamp } of versions.siblings) own = Math.max(own, stamp)
    second = Math.max(second, Math.min(own, newest))
    if (own <= newest) continue
    newest = own
    latest = key
  }
  return newest - second < BATCH ? null : latest
}
