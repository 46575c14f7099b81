import { obstacle, type ProcessId, siteOf, type WorldView } from '../../../kit/index.ts'
import type { KeyView, Leg, RequestRoute, RingLabView } from './view-types.ts'
import { type Quota, unmet, type Use, within } from '../protocol/levels.ts'

/** What the running servers of one side of a cut can do with a key. */
export function quorumOn(side: readonly ProcessId[], key: KeyView, view: RingLabView) {
  const { servers, sloppy, needs, layout, sites } = view
  const up = servers.filter(({ id, status }) => side.includes(id) && status === 'up')
  const copies = up.filter(({ id }) => key.owners.includes(id)).length
  const spare = up.filter(({ id, member }) => member === 'normal' && !key.owners.includes(id)).length
  const answers = sloppy && layout === 'ring' ? Math.min(key.owners.length, copies + spare) : copies
  const ids = up.map(({ id }) => id)
  const can = (use: Use) => (sites ? ids.some((id) => !shortfallAt(id, use, ids, key, view)) : answers >= needs[use])
  return { copies, canRead: can('r'), canWrite: can('w') }
}

/** The quota of its level that a coordinator cannot meet with these servers. */
function shortfallAt(
  coordinator: ProcessId,
  use: Use,
  ids: readonly ProcessId[],
  key: KeyView,
  { sites }: RingLabView,
) {
  const siteOfServer = (id: ProcessId) => sites?.findIndex(({ servers }) => servers.includes(id)) ?? 0
  const answering = key.owners.filter((id) => ids.includes(id))
  return unmet(sites?.[siteOfServer(coordinator)]?.[use] ?? [], answering, siteOfServer)
}

/** Each site with a running server, and what it lacks if none of them reaches enough of the key's owners. */
export function reachOfSites(key: KeyView, use: Use, view: RingLabView, world: WorldView) {
  const up = view.servers.flatMap(({ id, status, member }) => (status === 'up' && member !== 'left' ? id : []))
  const isCut = (a: ProcessId, b: ProcessId) => world.cuts.some(({ from, to }) => from === a && to === b)
  const reachedBy = (id: ProcessId) => up.filter((other) => !isCut(id, other) && !isCut(other, id))
  return (view.sites ?? []).flatMap(({ servers }, site) => {
    const shortfalls = up
      .filter((id) => servers.includes(id))
      .map((id) => shortfallAt(id, use, reachedBy(id), key, view))
    return shortfalls.length === 0 ? [] : { site, lacks: shortfalls.every(Boolean) ? shortfalls[0] : undefined }
  })
}

/** For each quota of a request, the servers whose answers have counted towards it. */
export const countedBy = (
  { quotas, heard }: RequestRoute,
  world: WorldView,
): (Quota & { servers: readonly ProcessId[] })[] =>
  quotas.map((quota) => ({ ...quota, servers: within(quota, heard, (id) => siteOf(world, id)) }))

/** Where each key has one copy: the servers whose keys the first client cannot get. */
export const unreachableShards = ({ servers, clients, layout, n }: RingLabView, world: WorldView): ProcessId[] =>
  layout === 'replicas' || (layout === 'ring' && n > 1)
    ? []
    : servers
        .slice(0, layout === 'single' ? 1 : undefined)
        .flatMap(({ id, member }) => (member !== 'left' && obstacle(world, clients[0]?.id ?? id, id) ? id : []))

/** A blocked message leaves the stage with the fault that blocked it. */
export const legsOnStage = ({ legs }: RequestRoute, { cuts, processes }: WorldView): Leg[] =>
  legs.filter(({ from, to, blocker }) =>
    blocker === 'cut'
      ? cuts.some((cut) => cut.from === from && cut.to === to)
      : blocker === null || processes.some(({ id, status }) => id === to && status === 'down'),
  )

/** The cut links whose ends are on the same side. A client is on its server's side. */
export function cutsWithin(
  sides: readonly (readonly ProcessId[])[],
  { cuts, processes }: WorldView,
): WorldView['cuts'] {
  if (cuts.length === 0) return cuts
  const sideOf = new Map(processes.map(({ id, beside }) => [id, sides.find((side) => side.includes(beside ?? id))]))
  return cuts.filter(({ from, to }) => sideOf.get(from) === sideOf.get(to))
}
