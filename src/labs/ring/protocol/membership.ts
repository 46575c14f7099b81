import { type Env, hasSites, type Place, type ProcessId } from '../../../kit/index.ts'
import { since4, since5, since8 } from '../legacy/versions.ts'
import type { Ring } from '../types.ts'
import { mayBeEvicted } from './cassandra/eviction.ts'
import { acksNeeded, isSloppy } from './config.ts'
import { save } from './disk.ts'
import { isSuspected, suspect } from './failure-detection.ts'
import { broadcastView } from './gossip.ts'
import { placementOf, siteRack } from './placement.ts'
import type { Moving, ServerState } from './state.ts'
import { type Item, items } from './store/shelf.ts'
import { afterMove, comingCircle, hasLostMember, type Member, type MemberStatus, tokensFor } from './store/view.ts'
import { sendParcel } from './rebalance/streaming.ts'

/**
 * Joining, leaving and moving a token take three phases: announce the change, so that writes go to current and future
 * owners; stream the ranges; switch owners.
 *
 * A joining server waits for every member, because any of them may have the only copy of an acknowledged write. A
 * leaving server waits until its successors have everything it held after the announcement. Later writes need W
 * acknowledgements from the future owners anyway. Last, it passes its hints on.
 */

/** The circumstances of a change of the ring. */
const momentOf = (env: Env<Ring>) => ({
  at: env.elapsed(),
  n: env.config.n,
  servers: env.peers('server').length,
})

/** Starts joining an existing ring with an empty disk. */
export function beginJoin(self: ServerState, env: Env<Ring>): void {
  self.changed = { type: 'join', server: env.self, ...momentOf(env) }
  env.note({ type: 'joining' })
  announce(self, 'join', env)
}

export const UNDER_WAY = { join: 'joining', leave: 'leaving', move: 'moving' } as const

/** Aims a token at another place. A join or move that is under way starts again. */
export function moveToken(self: ServerState, token: number, to: number, env: Env<Ring>): void {
  const member = self.disk.view[env.self] as Member
  const moved = afterMove(member)
    .tokens.map((t) => (t === token ? to >>> 0 : t))
    .toSorted((a, b) => a - b)
  const change = { type: 'move', server: env.self, tokens: member.tokens } as const
  const streams = since5.streamsOnMove(env)
  const isMember = member.status === 'normal'
  setMember(self, env.self, streams && isMember ? { movingTo: moved } : { tokens: moved }, env)
  self.changed = { ...(self.changed?.type === 'join' && !isMember ? self.changed : change), ...momentOf(env) }
  env.note({ type: 'movedToken', from: token, to: to >>> 0 })
  if (streams) announce(self, isMember ? 'move' : 'join', env)
}

/** The first phase of a change. */
export function announce(self: ServerState, type: Moving['type'], env: Env<Ring>): void {
  self.moving = newMove(type)
  broadcastView(self, env)
  env.setTimer('settle', announcementDelay(env))
}

/** Why this server cannot leave, or null. */
export function leaveRefusal({ moving, disk: { view } }: ServerState, id: ProcessId): string | null {
  if (moving !== null) return `it is already ${UNDER_WAY[moving.type]}`
  if (view[id]?.status === 'left') return 'it has left'
  return Object.values(view).filter(({ status }) => status === 'normal').length < 2 ? 'it is the last server' : null
}

export function beginLeave(self: ServerState, env: Env<Ring>): void {
  setStatus(self, 'leaving', env)
  self.changed = { type: 'leave', server: env.self, ...momentOf(env) }
  env.note({ type: 'leaving' })
  announce(self, 'leave', env)
}

/** Starts streaming after the announcement has had time to spread. Retries for servers that have not answered. */
export function onSettle(self: ServerState, env: Env<Ring>): void {
  const { moving } = self
  if (moving === null) return
  env.setTimer('settle', announcementDelay(env))
  if (!moving.sends) return askForRanges(self, moving, env)
  if (moving.passesHints) for (const id of moving.waitsFor) suspect(self, id, env)
  if (!moving.settled) moving.leaves = new Set(Array.from(items(self.disk.shelf), ({ key }) => key))
  moving.settled = true
  sendRanges(self, env)
}

/** Streams the keys that this server cedes to the newcomer. If none cedes a key, or a member was lost, all owners do. */
export function onStreamRequest(self: ServerState, from: ProcessId, env: Env<Ring>): void {
  const member = self.disk.view[from]
  if (member?.status !== 'joining' && member?.movingTo === undefined) return
  sendParcel(
    self,
    from,
    [...items(self.disk.shelf)].filter((item) => cedes(self, item, from, env)),
    { why: 'join' },
    env,
  )
}

/** Records a parcel that a joining server has received. */
export function onRangeReceived(self: ServerState, from: ProcessId, keys: number, last: boolean, env: Env<Ring>): void {
  const { moving } = self
  if (moving === null || moving.sends || !moving.settled) return
  if (mayBeEvicted(moving, env)) return announce(self, 'join', env)
  moving.fetchedAt = env.elapsed()
  moving.keys += keys
  if (!last) return
  moving.waitsFor = moving.waitsFor.filter((id) => id !== from)
  if (moving.waitsFor.length === 0) endFetching(self, moving, env)
}

function endFetching(self: ServerState, moving: Moving, env: Env<Ring>): void {
  if (moving.type === 'join') return finish(self, 'normal', env)
  moving.sends = true
  moving.leaves = new Set(Array.from(items(self.disk.shelf), ({ key }) => key))
  sendRanges(self, env)
}

/** Records that `to` has stored these keys from a leaving server. `last` marks its final parcel. */
export function onRangeStored(
  self: ServerState,
  to: ProcessId,
  keys: readonly string[],
  last: boolean,
  env: Env<Ring>,
): void {
  const { moving } = self
  if (moving?.sends !== true) return
  moving.kept.set(to, new Set([...(moving.kept.get(to) ?? []), ...keys]))
  if (!last) return
  moving.waitsFor = moving.waitsFor.filter((id) => id !== to)
  // The ring, and therefore the successors, may have changed in the meantime.
  if (moving.waitsFor.length === 0) sendRanges(self, env)
}

/** Whether it has left the ring. Data stored on it would be unreachable. */
export const hasLeft = ({ disk }: ServerState, { self, config }: Env<Ring>): boolean =>
  config.layout === 'ring' && disk.view[self]?.status === 'left'

/** Whether it has left or has fixed the list of keys to hand off. New data would be lost with it. */
export const refusesData = (self: ServerState, env: Env<Ring>): boolean =>
  hasLeft(self, env) || (self.moving?.type === 'leave' && self.moving.settled)

/** Whether it may not take a hint on itself, because it is leaving or has left. */
export const isDeparting = ({ disk }: ServerState, env: Env<Ring>): boolean =>
  since8.passesHintsOn(env) && ['leaving', 'left'].includes(disk.view[env.self]?.status ?? '')

/** Takes another server out of the ring, as an operator does. */
export function remove(self: ServerState, server: ProcessId, env: Env<Ring>): void {
  setMember(self, server, { status: 'left', ...(since8.shutsOutRemoved(env) && { removed: true }) }, env)
  self.changed = { type: 'leave', server, ...momentOf(env) }
  env.note({ type: 'removed', server })
}

function setMember(self: ServerState, id: ProcessId, change: Partial<Member>, env: Env<Ring>): void {
  const member = self.disk.view[id]
  if (member === undefined) return
  save(self, { view: { ...self.disk.view, [id]: { ...member, ...change, version: member.version + 1 } } }, env)
}

/** This server's ring entry when it joins. */
export const newcomer = (host: string, env: Env<Ring>): Member => ({
  tokens: tokensFor(env.self, env.config),
  status: 'joining',
  rack: rackOf(env.peers('server').indexOf(env.self), env),
  version: 1,
  ...(since8.shutsOutRemoved(env) && { host }),
})

/** Without sites, racks are assigned round-robin. */
export function rackOf(index: number, env: Place<Ring>): string | null {
  if (hasSites(env)) return siteRack(env.siteOf?.(env.peers('server')[index] ?? '') ?? 0)
  return env.config.racks > 0 ? `rack ${(index % env.config.racks) + 1}` : null
}

function finish(self: ServerState, status: MemberStatus, env: Env<Ring>): void {
  const keys = since4.reportsAllKeysOnJoin(env) ? self.disk.shelf.size : (self.moving?.keys ?? 0)
  self.moving = null
  env.cancelTimer('settle')
  setStatus(self, status, env)
  env.note(status === 'normal' ? { type: 'joined', keys } : { type: 'left' })
  broadcastView(self, env)
}

function finishMove(self: ServerState, env: Env<Ring>): void {
  const member = afterMove(self.disk.view[env.self] as Member)
  self.moving = null
  env.cancelTimer('settle')
  save(self, { view: { ...self.disk.view, [env.self]: { ...member, version: member.version + 1 } } }, env)
  env.note({ type: 'moved' })
  broadcastView(self, env)
}

const setStatus = (self: ServerState, status: MemberStatus, env: Env<Ring>): void =>
  setMember(self, env.self, { status }, env)

function askForRanges(self: ServerState, moving: Moving, env: Env<Ring>): void {
  if (!moving.settled) {
    moving.waitsFor = presentMembers(self, env)
    moving.fetchedAt = env.elapsed()
  }
  const remaining = moving.waitsFor.filter((id) => self.disk.view[id]?.status !== 'left')
  // The keys of a departed server have gone to others, which may have answered already.
  if (remaining.length < moving.waitsFor.length && since8.skipsDeparted(env))
    moving.waitsFor = presentMembers(self, env)
  else if (moving.type === 'move') moving.waitsFor = remaining
  if (moving.type === 'move' && moving.waitsFor.length === 0) return endFetching(self, moving, env)
  // It knows no other member yet.
  if (moving.waitsFor.length === 0) return broadcastView(self, env)
  if (moving.settled) env.note({ type: 'waitsFor', servers: moving.waitsFor.slice() })
  const news = hasLostMember(self.disk.view) && { view: self.disk.view }
  for (const id of moving.waitsFor)
    env.send(id, { type: 'StreamRequest', request: `${self.life}-${++self.requests}`, ...news })
  moving.settled = true
}

const newMove = (type: Moving['type']): Moving => ({
  type,
  sends: type === 'leave',
  waitsFor: [],
  settled: false,
  fetchedAt: 0,
  passesHints: false,
  keys: 0,
  leaves: new Set(),
  kept: new Map(),
})

/** A leaving server sends the items that its successors have not acknowledged. */
export function sendRanges(self: ServerState, env: Env<Ring>): void {
  const { moving } = self
  // The last server cannot leave.
  if (moving === null || comingCircle(self.disk.view).servers.length === 0) return
  const parcels = new Map<ProcessId, Item[]>()
  for (const item of items(self.disk.shelf)) {
    if (!moving.leaves.has(item.key)) continue
    for (const id of successorsOf(self, moving, item, env)) parcels.set(id, [...(parcels.get(id) ?? []), item])
  }
  moving.waitsFor = [...parcels.keys()]
  moving.passesHints = false
  for (const [id, part] of parcels) sendParcel(self, id, part, { why: 'leave' }, env)
  if (parcels.size > 0) return
  if (moving.type === 'move') finishMove(self, env)
  else passHintsOn(self, moving, env)
}

/**
 * Passes one parcel of hints to another member, or ends the leave if none is left (Cassandra, `UnbootstrapStreams`). A
 * stand-in's hint counted towards W, so it goes to W members: any of them may hold another of the counted copies.
 */
function passHintsOn(self: ServerState, moving: Moving, env: Env<Ring>): void {
  const [pending] = Object.entries(self.disk.hints)
  if (pending === undefined || !since8.passesHintsOn(env)) return finish(self, 'left', env)
  const [hintFor, shelf] = pending
  const isDoubtful = (id: ProcessId): number => Number(id === hintFor || isSuspected(self, id, env))
  const [first, ...keepers] = comingCircle(self.disk.view)
    .servers.map(({ name }) => name)
    .toSorted((a, b) => isDoubtful(a) - isDoubtful(b))
    .slice(0, isSloppy(env.config) ? acksNeeded(env.config) : 1) as [ProcessId, ...ProcessId[]]
  moving.waitsFor = [first]
  moving.passesHints = true
  sendParcel(self, first, [...items(shelf)].slice(0, env.config.streamBatch), { why: 'hint', hintFor, keepers }, env)
}

/**
 * The servers that must store an item before this one leaves: normally its new owners. If there are none, because the
 * ring has at most N servers, all remaining owners must, as the leaver may have the only copy. If the leaver does not
 * own the item (after a token move or join), one owner is enough. Excludes servers that have acknowledged it.
 */
function successorsOf(self: ServerState, { type, kept }: Moving, { key, place }: Item, env: Env<Ring>): ProcessId[] {
  const { owners, coming } = placementOf(env, self.disk.view, key, place)
  const next = coming ?? owners
  const keeps = (id: ProcessId): boolean => kept.get(id)?.has(key) === true
  if (type === 'move') return next.includes(env.self) ? [] : next.filter((id) => !keeps(id))
  const fresh = next.filter((id) => !owners.includes(id))
  if (fresh.length > 0) return fresh.filter((id) => !keeps(id))
  if (owners.includes(env.self)) return next.filter((id) => !keeps(id))
  if (next.some(keeps)) return []
  return [next.find((id) => !isSuspected(self, id, env)) ?? (next[0] as ProcessId)]
}

function cedes(self: ServerState, item: Item, to: ProcessId, env: Env<Ring>): boolean {
  const { owners, coming } = placementOf(env, self.disk.view, item.key, item.place)
  if (coming === null || !coming.includes(to)) return false
  // After two changes at once, a former owner may have the only copy.
  if (!owners.includes(env.self)) return since5.streamsStrayCopies(env)
  // The owner that gives the key up may have inherited it from a lost disk, and hold nothing.
  if (hasLostMember(self.disk.view)) return true
  const givenUp = owners.filter((id) => !coming.includes(id))
  return givenUp.length > 0 ? givenUp.includes(env.self) : true
}

function presentMembers(self: ServerState, env: Env<Ring>): ProcessId[] {
  const ids = Object.keys(self.disk.view).toSorted()
  return ids.filter((id) => id !== env.self && ['normal', 'leaving'].includes(self.disk.view[id]?.status ?? ''))
}

/** Long enough for gossip to reach everybody in a small ring: four rounds. */
const announcementDelay = ({ config }: Env<Ring>): number => 4 * config.gossipInterval
