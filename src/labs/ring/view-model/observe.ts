import {
  elapsed,
  hasSites,
  processFields,
  type ProcessId,
  type Seen,
  shownBy,
  siteOf,
  type Window,
  type World,
} from '../../../kit/index.ts'
import { rootOf } from '../protocol/anti-entropy.ts'
import { acksNeeded, answersNeeded, hasLevel, isLastWrite, isSloppy } from '../protocol/config.ts'
import { EMPTY_SHELF, items } from '../protocol/store/shelf.ts'
import {
  comingCircle,
  isRemoved,
  type Member,
  presentCircle,
  type RingView,
  viewDigest,
} from '../protocol/store/view.ts'
import type { Ring } from '../types.ts'
import { CUSTOMERS } from '../scripting/workload.ts'
import { newestView, viewChange } from './change-view.ts'
import { sentByLetter, viewClient } from './client-view.ts'
import { sharesOf, viewCircle, viewRanges } from './circle-view.ts'
import { allKnowOneRing, commonView, diskOf, serverState, syncedDiskOf } from './cluster.ts'
import { behind, lostKeys, viewKey, viewKeys, withNextOwners } from './key-view.ts'
import { recentRequests } from './shards/load.ts'
import { latestKey, latestSearch, unstoredKeys, viewRequests } from './request-view.ts'
import { viewTrees } from './trees-view.ts'
import type { CircleView, KeyView, RingLabView, ServerView } from './view-types.ts'
import { unconfirmedWrites } from './table/unconfirmed.ts'
import { withWrites } from './writes-view.ts'
import { NO_ACTIVITY } from '../checks/monitors/activity.ts'
import { NO_DELIVERIES } from '../checks/monitors/deliveries.ts'
import { siblingsAreConcurrent } from '../checks/monitors/versions.ts'
import { givenRing, ringSize } from '../protocol/store/positions.ts'
import { levelOf, quotasOf } from '../protocol/levels.ts'

const KEYS_SHOWN = 200

export function observe(world: World<Ring>, window: Window, past?: Pick<Seen, 'shown' | 'history'>): RingLabView {
  const ids = world.ids('server')
  const view = commonView(world)
  const newest = newestView(world, view)
  const views = viewKeys(world, view)
  const firstKey = Math.max(0, Math.min(window['firstKey'] ?? 0, views.length - KEYS_SHOWN))
  const shown = views.slice(firstKey, firstKey + KEYS_SHOWN)
  const { config } = world
  const { layout } = config
  const onCircle = layout === 'ring' && !config.mistakes.moduloPlacement
  const circle = onCircle ? viewCircle(presentCircle(view), ids) : null
  const servers = viewServers(world, view, views, circle)
  const selected = newest[ids[window['server'] ?? -1] ?? '']
  const customers = config.sampleData === 'customers' ? CUSTOMERS : []
  const made = shownBy(past, siblingsAreConcurrent)
  const { route = null, lastRoute = null, activity = NO_ACTIVITY, deliveries = NO_DELIVERIES } = made ?? {}
  const lost = lostKeys(world, newest, views, deliveries.wiped)
  const kept = shown.filter((key) => !lost.includes(key))
  return {
    layout,
    size: ringSize(config),
    givenSize: givenRing(config)?.size,
    ...viewQuorums(world),
    lastWrite: isLastWrite(config),
    labVersion: world.labVersion,
    sloppy: isSloppy(config),
    servers,
    circle,
    coming: onCircle ? viewCircle(comingCircle(newest), ids) : null,
    change: layout === 'ring' ? viewChange(world, newest, onCircle, kept, activity, deliveries) : null,
    removed: ids.filter((id) => isRemoved(newest, id)),
    ranges: viewRanges(config, ids.length),
    agreed: allKnowOneRing(world),
    keys: withNextOwners(world, view, servers, shown).map((key) =>
      isLastWrite(config) ? key : withWrites(key, made?.writes, config),
    ),
    unstored: unstoredKeys(world, view, views),
    lost,
    keyCount: views.length,
    firstKey,
    disputed: views.filter(({ agreed }) => !agreed).length,
    stranded: views.filter(({ owners, copies }) => !copies.some(({ server }) => owners.includes(server))).length,
    requests: viewRequests(world, view, views),
    route,
    lastRoute,
    repairs: deliveries.repairs,
    activity,
    customers,
    customerOwners: layout === 'ring' ? customers.map((key) => viewKey(world, view, key, []).owners[0]) : [],
    sent: sentByLetter(world),
    recent: recentRequests(world, past?.history, views),
    unconfirmed: unconfirmedWrites(past?.history, world.now),
    search: latestSearch(world),
    latest: latestKey(views),
    clients: world.ids('client').map((id) => viewClient(world, id)),
    trees: viewTrees(world, window, (id) => diskOf(world, id)),
    tokens: selected?.movingTo ?? selected?.tokens ?? [],
  }
}

function viewQuorums(world: World<Ring>) {
  const { config, sites = [] } = world
  const { n, r, w } = config
  const viewSite = (site: number) => ({
    servers: world.ids('server').filter((id) => siteOf(world, id) === site),
    r: quotasOf(config, 'r', site),
    w: quotasOf(config, 'w', site),
  })
  return {
    n,
    r,
    w,
    needs: { r: answersNeeded(config), w: acksNeeded(config) },
    levels: { r: levelOf(config, 'r'), w: levelOf(config, 'w') },
    sites: hasSites(world) && config.copies && hasLevel(config) ? [...sites.keys()].map(viewSite) : null,
  }
}

function viewServers(
  world: World<Ring>,
  common: RingView,
  keys: readonly KeyView[],
  circle: CircleView | null,
): ServerView[] {
  const ids = world.ids('server')
  const digest = viewDigest(common)
  const shares = circle === null ? null : sharesOf(circle, ids.length)
  const first = new Map<ProcessId, number>()
  for (const { owners } of keys) if (owners[0] !== undefined) first.set(owners[0], (first.get(owners[0]) ?? 0) + 1)
  return ids.map((id, i) => ({
    ...viewServer(world, id, common, digest),
    share: shares?.[i] ?? null,
    first: first.get(id) ?? 0,
    behind: world.config.layout === 'replicas' && i > 0 ? behind(keys, ids[0] as ProcessId, id) : null,
  }))
}

function viewServer(
  world: World<Ring>,
  id: ProcessId,
  common: RingView,
  digest: number,
): Omit<ServerView, 'share' | 'first' | 'behind'> {
  const self = serverState(world, id)
  const disk = diskOf(world, id)
  const synced = syncedDiskOf(world, id)
  const member: Member | undefined = common[id] ?? disk?.view[id]
  const clock = world.clock(id)
  const ring = disk === null ? 0 : viewDigest(disk.view)
  return {
    ...processFields(world, id),
    member: member?.status ?? null,
    rack: member?.rack ?? null,
    token: member?.tokens[0],
    keys: synced?.shelf.size ?? 0,
    hints: Object.entries(synced?.hints ?? {}).map(([server, shelf]) => ({
      for: server,
      keys: [...items(shelf)].map(({ key }) => key),
    })),
    suspects: self === null ? [] : Array.from(self.suspects, ([server, until]) => ({ server, until })),
    coordinating: self?.open.size ?? 0,
    isRepairing: Boolean(self?.repairing),
    dropped: self?.dropped ?? null,
    reads: self?.reads ?? 0,
    writes: self?.writes ?? 0,
    clockOffset: clock.offset,
    clockError: clock.offset + elapsed(clock, world.now) - world.now,
    moving: self?.moving
      ? {
          type: self.moving.type,
          waitsFor: self.moving.waitsFor.slice(),
          keys: self.disk.shelf.size,
          passesHints: self.moving.passesHints,
        }
      : null,
    copiesTo: self?.copying?.waitsFor ?? [],
    differs: disk !== null && ring !== digest,
    ring,
    root: rootOf(disk?.shelf ?? EMPTY_SHELF),
  }
}
