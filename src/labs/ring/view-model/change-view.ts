import type { ProcessId, World } from '../../../kit/index.ts'
import type { Deliveries } from '../checks/monitors/deliveries.ts'
import type { RingChange } from '../protocol/state.ts'
import { afterMove, comingCircle, isRemoved, mergeViews, type RingView } from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'
import { viewCircle } from './circle-view.ts'
import { clientStates } from './client-view.ts'
import { serverState } from './cluster.ts'
import { copiesToRestore, transfersBetween } from './table/transfers.ts'
import type { Activity, ChangeView, KeyView } from './view-types.ts'

/** The common view with the changes that gossip has yet to spread, so that the picture shows an action at once. */
export function newestView(world: World<Ring>, common: RingView): RingView {
  return world.ids('server').reduce((view, id) => {
    const self = serverState(world, id)
    return self?.changed ? mergeViews(view, self.disk.view, world) : view
  }, common)
}

/** The latest change of the ring. A client's own request ends it, and a workload does not. */
export function viewChange(
  world: World<Ring>,
  view: RingView,
  onCircle: boolean,
  keys: readonly KeyView[],
  { copiesSetAt, workloadSetAt }: Activity,
  deliveries: Deliveries,
): ChangeView | null {
  const ids = world.ids('server')
  const [change] = ids
    .toReversed()
    .flatMap((id) => serverState(world, id)?.changed ?? [])
    .toSorted((a, b) => b.at - a.at)
  const member = change && view[change.server]
  if (change === undefined || member === undefined) return null
  // With another N or further servers, its counts would no longer be those of what happened.
  if (change.n !== world.config.n || change.servers !== ids.length) return null
  if (copiesSetAt !== null && copiesSetAt >= change.at) return null
  // A token that moves together with the first writes only shapes the first ring.
  const endsIt = (at: number) => at > change.at || (at === change.at && change.type === 'move')
  const isOwn = (at: number) => world.workload === null && at >= workloadSetAt
  if (clientStates(world).some(({ sentAt }) => isOwn(sentAt) && endsIt(sentAt))) return null
  const { type, server } = change
  const parts = [...deliveries.changes.filter((one) => one.server !== server && goesOn(view, one)), change]
  const rings = [parts.reduce(undone, view), view] as const
  const before = comingCircle(rings[0])
  const after = comingCircle(view)
  const modulo = { ...world.config, mistakes: { ...world.config.mistakes, moduloPlacement: true } }
  const held = type === 'leave' ? deliveries.held : null
  const transfers = held ? copiesToRestore(world, view, keys, held) : transfersBetween(world, rings, ids, keys)
  const isDead = (id: ProcessId) => view[id]?.status === 'normal' && world.status(id) === 'down'
  const isReplacement =
    type === 'join' && ids.some((id) => isRemoved(view, id) || (member.status === 'joining' && isDead(id)))
  return {
    isRemoval: held !== null,
    type,
    server,
    parts: parts.map((one) => ({ type: one.type, server: one.server })),
    before: before.servers.map(({ name }) => name),
    after: after.servers.map(({ name }) => name),
    circle: onCircle ? viewCircle(before, ids) : null,
    transfers,
    total: keys.length * Math.min(change.n, after.servers.length),
    byModulo:
      parts.some((one) => one.type === 'move') || held || isReplacement
        ? null
        : transfersBetween({ labVersion: world.labVersion, config: modulo }, rings, ids, keys),
  }
}

/** A departure is lost if the only server that knew of it has crashed. */
const goesOn = (view: RingView, { type, server }: RingChange): boolean =>
  !isRemoved(view, server) && (type !== 'leave' || view[server]?.status !== 'normal')

function undone(view: RingView, { type, server, tokens }: RingChange): RingView {
  const member = view[server]
  const status = type === 'join' ? 'left' : 'normal'
  return member ? { ...view, [server]: { ...afterMove(member), tokens: tokens ?? member.tokens, status } } : view
}
