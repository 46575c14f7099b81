import { type ProcessId, siteOf, type World } from '../../../../kit/index.ts'
import { durableCopies } from '../../../../labs/ring/checks/monitors/copies.ts'
import type { PutRequest } from '../../../../labs/ring/protocol/state.ts'
import { items } from '../../../../labs/ring/protocol/store/shelf.ts'
import { covers, valuesOf } from '../../../../labs/ring/protocol/store/versions.ts'
import { isChanging } from '../../../../labs/ring/protocol/store/view.ts'
import type { Ring } from '../../../../labs/ring/types.ts'
import {
  allKnowOneRing,
  commonView,
  copyOn,
  diskOf,
  serverState,
  syncedDiskOf,
} from '../../../../labs/ring/view-model/cluster.ts'
import { followedOf, isChangeNews } from '../../../../labs/ring/view-model/focus.ts'
import { viewKey } from '../../../../labs/ring/view-model/key-view.ts'
import { countedBy, legsOnStage } from '../../../../labs/ring/view-model/sides.ts'
import { counterOf } from '../../../../labs/ring/view-model/table/counter.ts'
import type { RingLabView } from '../../../../labs/ring/view-model/view-types.ts'
import type { Player, Screen } from '../player.testing.ts'
import type { Outcome } from '../../../../labs/ring/protocol/operations.ts'

type Now = Screen<RingLabView>

const worldOf = ({ timeline }: Player) => timeline.world as unknown as World<Ring>
const ownersOf = (world: World<Ring>, key: string) => viewKey(world, commonView(world), key, []).owners
const isMoving = (world: World<Ring>) => world.ids('server').some((id) => serverState(world, id)?.moving)
const isSettled = (world: World<Ring>) => allKnowOneRing(world) && !isChanging(commonView(world))

function itemsOn(world: World<Ring>, id: ProcessId) {
  const disk = diskOf(world, id)
  return disk ? [disk.shelf, ...Object.values(disk.hints)].flatMap((shelf) => [...items(shelf)]) : []
}

/** The numbers and marks of the ring's stage that the servers' disks and the network contradict. */
export const stageFindings = (player: Player, now: Now) => [
  ...subjectFindings(now),
  ...moveFindings(player, now),
  ...lossFindings(player, now),
  ...quorumFindings(worldOf(player), now),
  ...markFindings(worldOf(player), now),
]

const ANSWERS = ['asking', 'saved', 'read', 'stale-read', 'failed', 'too-few-answered', 'no-answer']

function subjectFindings({ view, context, situation: { id = '' } }: Now) {
  const { world, request, inputs, actedAt } = context
  const isNews = isChangeNews(view, world, actedAt)
  const { key } = (request?.operation ?? {}) as { key?: string }
  const isAnswer = ANSWERS.includes(id) && view.activity.workloadSetAt === 0 && key !== undefined
  return [
    id === 'changed' && !isNews && 'the change of the headline is not drawn',
    isAnswer && (isNews || followedOf(view, inputs) !== key) && `the headline is about ${key}, and the ring is not`,
  ]
}

/** The world before the latest change that began while no other was under way. */
function worldBefore(player: Player, { context }: Now): World<Ring> {
  const copy = player.copy()
  for (const { at, details } of context.events.toReversed()) {
    if (!['joining', 'leaving', 'movedToken'].includes(`${details?.type}`)) continue
    copy.timeline.seek(at - 1)
    if (!isMoving(worldOf(copy))) break
  }
  return worldOf(copy)
}

/** Each change is replayed once. */
const replayedAt = new WeakMap<object, number>()

function moveFindings(player: Player, now: Now) {
  const { view, situation, context } = now
  const world = worldOf(player)
  const counter = view.change && counterOf(view)
  if (!counter) return []
  const chip = situation.phases?.find(({ id }) => id === 'transfer')?.text ?? ''
  const told = [/(\d+) of \d+ \w+ (must move|moved)/.exec(situation.text), /\b(\d+) (key|cop)/.exec(chip)]
  const arrived = view.change?.transfers.filter(({ key, to }) => copyOn(world, to, key)).length ?? 0
  const findings = [
    ...told.map(
      (match) => match && Number(match[1]) !== counter.counted.length && `“${match[0]}” is not the counter’s`,
    ),
    counter.state === 'moved' && arrived < counter.counted.length && 'a counted copy has not arrived',
    counter.state === 'restored' &&
      Number(/\d+/.exec(counter.count)) !== arrived &&
      `${arrived} copies are restored, not “${counter.count}”`,
  ]
  if (situation.id !== 'changed' || !isSettled(world) || context.wiped || view.removed[0]) return findings
  if (replayedAt.get(player.timeline) === view.activity.settledAt) return findings
  replayedAt.set(player.timeline, view.activity.settledAt)
  const before = worldBefore(player, now)
  if (!isSettled(before) || before.config.n !== view.n) return findings
  const copies = view.keys.flatMap(({ key }) => ownersOf(world, key).map((id) => !ownersOf(before, key).includes(id)))
  const real = `${copies.filter(Boolean).length} of ${copies.length}`
  const shown = counter.count
  return [...findings, real !== shown && `${real} moved, not ${shown}`]
}

/** A confirmation counts once the write is on that server's disk. */
const confirmers = (world: World<Ring>, { acks, key, dot }: PutRequest): ProcessId[] =>
  acks.flatMap(({ server }) => {
    const isOnDisk = durableCopies(world, key).some((one) => one.server === server && covers(one.versions.clock, dot))
    return isOnDisk || world.unsynced(server) === 0 ? server : []
  })

/** The quorum's chip and ticks, against the client's answer or the coordinator's open request. */
function quorumFindings(world: World<Ring>, { view, situation, context }: Now) {
  const chip = situation.phases?.find(({ id }) => id === 'quorum')?.text ?? ''
  const [, got, name, need] = /^(\d+) \w+(?: in (.+))?, (\d+) needed/.exec(chip) ?? []
  const outcome = context.request?.outcome as Outcome | undefined
  const open = world
    .ids('server')
    .flatMap((id) => [...(serverState(world, id)?.open.values() ?? [])])
    .find(({ operation, replied }) => operation === context.request?.id && !replied)
  const told = outcome?.type === 'written' ? outcome.acks : outcome?.type === 'read' ? outcome.from : undefined
  const heard = told ?? (open?.type === 'get' ? [...open.answers.keys()] : open && confirmers(world, open))
  if (got === undefined || heard === undefined || view.lastRoute === null) return []
  const here = new Set(heard.filter((id) => !name || world.sites?.[siteOf(world, id) ?? 0]?.name === name))
  const ticks = countedBy(view.lastRoute, context.world).flatMap(({ servers }) => servers)
  // While the ring changes or servers stand in, an answer may not count.
  const isExact = told !== undefined || (isSettled(world) && !view.sloppy)
  return [
    (isExact ? Number(got) !== here.size : Number(got) > here.size) && `“${chip}”, but ${here.size} did`,
    context.last?.type !== 'configure' &&
      Number(got) >= Number(need) !== (told !== undefined) &&
      `“${chip}” does not fit the answer`,
    ticks.some((id) => !heard.includes(id)) && 'a silent server has a tick',
  ]
}

/** The keys that had a value at the previous look. */
const valued = new WeakMap<object, string[]>()

function lossFindings(player: Player, { view, context }: Now) {
  const world = worldOf(player)
  const members = world.ids('server').filter((id) => !view.removed.includes(id))
  const stored = members.flatMap((id) => itemsOn(world, id).map((item) => ({ ...item, id })))
  const holders = (key: string) => stored.flatMap((one) => (one.key === key ? one.id : []))
  const isDisaster = context.last?.type === 'wipe' || context.last?.type === 'act'
  const gone = isDisaster ? (valued.get(player.timeline) ?? []).filter((key) => holders(key).length === 0) : []
  valued.set(
    player.timeline,
    stored.flatMap(({ key, versions }) => (valuesOf(versions)[0] ? key : [])),
  )
  const { state, counted = [] } = counterOf({ ...view, change: null }) ?? {}
  const isServed = (key: string) =>
    holders(key).some((id) => world.status(id) === 'up' && ownersOf(world, key).includes(id))
  return [
    ...gone.map((key) => !counted.some((one) => one.key === key) && `the loss of ${key} is not counted`),
    ...counted.map(({ key }) => (state === 'lost' ? holders(key)[0] : isServed(key)) && `${key} is not ${state}`),
  ]
}

function markFindings(world: World<Ring>, { view: { route, servers, repairs }, context }: Now) {
  const crosses = route ? legsOnStage(route, context.world).filter(({ blocker }) => blocker) : []
  const hintsOn = (id: ProcessId) => Object.keys(syncedDiskOf(world, id)?.hints ?? {}).join()
  return [
    ...crosses.map(({ from, to }) => !world.isCut(from, to) && world.status(to) !== 'down' && `nothing blocks ${to}`),
    ...servers.map(({ id, hints }) => hints.map((hint) => hint.for).join() !== hintsOn(id) && `${id} has other hints`),
    ...repairs.flatMap(({ to, keys }) =>
      keys.map(
        (key) =>
          world.status(to) === 'up' &&
          ownersOf(world, key).includes(to) &&
          !copyOn(world, to, key) &&
          `${key} has not reached ${to}`,
      ),
    ),
  ]
}
