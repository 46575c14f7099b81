import type { Env, ProcessId } from '../../../../kit/index.ts'
import type { Ring } from '../../types.ts'
import { dropCopies } from '../disk.ts'
import { isSuspected } from '../failure-detection.ts'
import type { RingMessage } from '../messages.ts'
import { keyPlace, placementOf } from '../placement.ts'
import { distinct } from '../quorum.ts'
import type { Leftover, ServerState } from '../state.ts'
import { items, lookUp } from '../store/shelf.ts'
import { descends } from '../store/versions.ts'
import { isChanging } from '../store/view.ts'
import { isStreamingTo, sendParcel } from './streaming.ts'

/**
 * With `dropMoved`, a server drops a copy that it does not own once every owner has confirmed that it holds all of it.
 * The question carries only version vectors, so a key that a join has streamed does not travel again.
 */
type CheckCopies = Extract<RingMessage, { type: 'CheckCopies' }>
type CopiesChecked = Extract<RingMessage, { type: 'CopiesChecked' }>

/** Asks the owners about each left-over copy, unless the ring is changing or answers are still due. */
export function checkLeftovers(self: ServerState, env: Env<Ring>): void {
  const { view, shelf } = self.disk
  if (env.config.layout !== 'ring' || !env.config.dropMoved || isChanging(view)) return
  if (self.cleanup?.leftovers.length && env.elapsed() - self.cleanup.sentAt <= env.config.requestTimeout) return
  const leftovers = [...items(shelf)].flatMap((item): Leftover[] => {
    const owners = ownersOf(self, item.key, env)
    const isKept = owners.length === 0 || owners.some((id) => id === env.self || isSuspected(self, id, env))
    return isKept ? [] : [{ item, owners, confirmed: [] }]
  })
  if (leftovers.length === 0) return
  const request = `${self.life}-${++self.requests}`
  self.cleanup = { request, sentAt: env.elapsed(), leftovers }
  for (const to of distinct(leftovers.flatMap(({ owners }) => owners))) {
    const copies = leftovers
      .filter(({ owners }) => owners.includes(to))
      .map(({ item }) => ({ key: item.key, clock: item.versions.clock }))
    env.send(to, { type: 'CheckCopies', request, copies })
  }
}

/** Answers for the keys that it owns by its own ring. The answer waits for its disk. */
export function onCheckCopies(self: ServerState, from: ProcessId, message: CheckCopies, env: Env<Ring>): void {
  const held: string[] = []
  const missing: string[] = []
  for (const { key, clock } of message.copies) {
    if (!ownersOf(self, key, env).includes(env.self)) continue
    const own = lookUp(self.disk.shelf, key, keyPlace(env.config, key))
    if (own !== null && descends(own.clock, clock)) held.push(key)
    else missing.push(key)
  }
  endCheckOf(self, held)
  env.send(from, { type: 'CopiesChecked', request: message.request, held, missing })
}

/** Drops what all owners have confirmed, and sends this owner what it lacks. The next check asks about that again. */
export function onCopiesChecked(self: ServerState, from: ProcessId, message: CopiesChecked, env: Env<Ring>): void {
  const { cleanup } = self
  if (cleanup?.request !== message.request) return
  const leftovers = cleanup.leftovers.map((one) =>
    message.held.includes(one.item.key) ? { ...one, confirmed: [...one.confirmed, from] } : one,
  )
  const lacking = leftovers.map(({ item }) => item).filter(({ key }) => message.missing.includes(key))
  const spare = leftovers.filter((one) => isSpare(self, one, env)).map(({ item }) => item)
  self.cleanup = { ...cleanup, leftovers }
  endCheckOf(
    self,
    [...lacking, ...spare].map(({ key }) => key),
  )
  if (lacking.length > 0 && !isStreamingTo(self, from, 'leftover'))
    sendParcel(self, from, lacking, { why: 'leftover' }, env)
  if (spare.length > 0) dropCopies(self, spare, env)
}

/**
 * Forgets the confirmations for these keys. A server must do so whenever it tells another that it holds them, or two
 * servers with different rings could each drop a key on the other's word.
 */
export function endCheckOf(self: ServerState, keys: readonly string[]): void {
  const { cleanup } = self
  if (cleanup !== null)
    self.cleanup = { ...cleanup, leftovers: cleanup.leftovers.filter(({ item }) => !keys.includes(item.key)) }
}

/** The copy and the ring may both have changed since the question. */
function isSpare(self: ServerState, { item, confirmed }: Leftover, env: Env<Ring>): boolean {
  const { shelf, view } = self.disk
  if (isChanging(view) || lookUp(shelf, item.key, item.place) !== item.versions) return false
  const owners = ownersOf(self, item.key, env)
  return owners.length > 0 && owners.every((id) => confirmed.includes(id))
}

const ownersOf = (self: ServerState, key: string, env: Env<Ring>): readonly ProcessId[] =>
  placementOf(env, self.disk.view, key, keyPlace(env.config, key)).owners
