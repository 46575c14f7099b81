import type { Env, ProcessId } from '../../../kit/index.ts'
import * as v7 from '../legacy/v7.ts'
import { since7, since8 } from '../legacy/versions.ts'
import type { Ring } from '../types.ts'
import { addHints, dropHints, mergeItems } from './disk.ts'
import { mayRepair } from './failure-detection.ts'
import { sendView } from './gossip.ts'
import { onRangeReceived, onRangeStored, refusesData, sendRanges } from './membership.ts'
import type { ReplicaMessage } from './messages.ts'
import { placementOf } from './placement.ts'
import { distinct } from './quorum.ts'
import { endCheckOf } from './rebalance/cleanup.ts'
import { onCopiesStored } from './rebalance/new-copies.ts'
import type { ParcelPurpose, ServerState } from './state.ts'
import { type Item, items } from './store/shelf.ts'
import { sendParcel } from './rebalance/streaming.ts'

/** Data transfer for hinted handoff and range streaming. */
type HandOff = Extract<ReplicaMessage, { type: 'HandOff' }>

/** Hands hints back to servers that can be reached again (Dynamo §4.6). */
export function handHintsBack(self: ServerState, env: Env<Ring>): void {
  expireParcels(self, env)
  for (const id in self.disk.hints) {
    const shelf = self.disk.hints[id]
    const underWay = [...self.parcels.values()].some(({ errand }) => isHintFor(errand, id))
    if (shelf === undefined || underWay) continue
    if (self.disk.view[id]?.status === 'left') readdressHints(self, id, [...items(shelf)], env)
    else {
      const isDue = mayRepair(self, id, env)
      env.trace?.('hint.handOff', isDue, { owner: id, count: shelf.size })
      if (isDue) sendParcel(self, id, [...items(shelf)], { why: 'hint', hintFor: id }, env)
    }
  }
}

/** Expires unacknowledged parcels, so that their contents are sent again. */
function expireParcels(self: ServerState, env: Env<Ring>): void {
  for (const [request, { sentAt }] of self.parcels) {
    if (env.elapsed() - sentAt > env.config.requestTimeout) self.parcels.delete(request)
  }
}

/** Turns the hints for a departed server into hints for the present and future owners of their keys. */
function readdressHints(self: ServerState, id: ProcessId, all: readonly Item[], env: Env<Ring>): void {
  if (!since8.readdressesHints(env)) return v7.forwardHints(self, id, all, env)
  for (const item of all) {
    const { owners, coming } = placementOf(env, self.disk.view, item.key, item.place)
    const heirs = [...owners, ...(coming ?? [])]
    keepFor(self, heirs, item, env)
    if (heirs.length > 0) dropHints(self, id, [item], env)
  }
}

/**
 * Passes on a delivered hint whose key this server does not own or is giving up. A present owner tells only the future
 * ones, or two that give the key up would send it back and forth.
 */
function forwardStrayHint(self: ServerState, item: Item, env: Env<Ring>): void {
  const { owners, coming } = placementOf(env, self.disk.view, item.key, item.place)
  const next = coming ?? owners
  if (!next.includes(env.self)) keepFor(self, owners.includes(env.self) ? next : [...owners, ...next], item, env)
}

function keepFor(self: ServerState, heirs: readonly ProcessId[], item: Item, env: Env<Ring>): void {
  for (const heir of distinct(heirs)) {
    if (heir === env.self) mergeItems(self, [item], env)
    else addHints(self, heir, [item], env)
  }
}

export function onHandOff(self: ServerState, from: ProcessId, message: HandOff, env: Env<Ring>): void {
  if (refusesData(self, env)) return sendView(self, from, env)
  if (message.hintFor !== undefined) {
    addHints(self, message.hintFor, message.items, env)
    return env.send(from, { type: 'HandOffStored', request: message.request }, { channel: 'stream' })
  }
  // It stores a stray hint too, or two servers with different rings could each drop it on the other's word.
  const changed = mergeItems(self, message.items, env)
  if (message.why === 'hint' && since8.forwardsStrayHints(env))
    for (const item of message.items) forwardStrayHint(self, item, env)
  endCheckOf(
    self,
    message.items.map(({ key }) => key),
  )
  env.send(from, { type: 'HandOffStored', request: message.request }, { channel: 'stream' })
  if (message.why === 'join') onRangeReceived(self, from, changed.length, message.last, env)
}

export function onHandOffStored(self: ServerState, request: string, env: Env<Ring>): void {
  const parcel = self.parcels.get(request)
  if (parcel === undefined) return
  self.parcels.delete(request)
  const { to, rest, errand } = parcel
  const keys = parcel.items.map(({ key }) => key)
  if (errand.why === 'hint' && errand.keepers !== undefined) {
    const {
      hintFor: server,
      keepers: [next, ...keepers],
    } = errand
    env.note(to === server ? { type: 'handedBack', to, keys } : { type: 'passedHints', to, server, keys })
    if (next !== undefined) {
      if (self.moving !== null) self.moving.waitsFor = [next]
      return sendParcel(self, next, parcel.items, { ...errand, keepers }, env)
    }
    dropHints(self, server, parcel.items, env)
    return sendRanges(self, env)
  }
  if (errand.why === 'hint') {
    dropHints(self, errand.hintFor, parcel.items, env)
    env.note({ type: 'handedBack', to, keys })
  } else if (keys.length > 0) {
    env.note({ type: 'streamed', to, keys, ...(since7.notesWhyStreamed(env) && { why: errand.why }) })
  }
  if (rest.length > 0) sendParcel(self, to, rest, errand, env)
  if (errand.why === 'copies' && rest.length === 0) onCopiesStored(self, to, env)
  if (errand.why === 'leave') onRangeStored(self, to, keys, rest.length === 0, env)
}

/** Drops the pending parcels of a broken stream, so that they are sent again later. */
export function loseParcels(self: ServerState, peer: ProcessId): void {
  for (const [request, { to }] of self.parcels) if (to === peer) self.parcels.delete(request)
}

const isHintFor = (errand: ParcelPurpose, id: ProcessId): boolean => errand.why === 'hint' && errand.hintFor === id
