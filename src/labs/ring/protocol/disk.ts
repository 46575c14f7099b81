import type { Env, ProcessId, Versioned } from '../../../kit/index.ts'
import type { Ring } from '../types.ts'
import { isLastWrite } from './config.ts'
import { keyPlace } from './placement.ts'
import type { Durable, ServerState } from './state.ts'
import { EMPTY_SHELF, type Item, lookUp, put, remove, type Shelf } from './store/shelf.ts'
import {
  isLater,
  merge,
  mergeLast,
  NOTHING,
  sameDot,
  sameVersions,
  sameWrite,
  type Version,
  type Versions,
} from './store/versions.ts'
import type { Merge } from './rules.ts'

/** Changes the durable state and writes it to disk. */
export function save(self: ServerState, change: Partial<Durable>, env: Env<Ring>): void {
  self.disk = { ...self.disk, ...change }
  env.persist(self.disk)
}

/** A key's versions on this server: its own copy merged with its hints. */
export function localVersions(self: ServerState, key: string, place: number, env: Env<Ring>): Versions {
  let versions = lookUp(self.disk.shelf, key, place) ?? NOTHING
  for (const id in self.disk.hints) {
    const hint = lookUp(self.disk.hints[id] as Shelf, key, place)
    if (hint !== null) versions = reconcile(versions, hint, env)
  }
  return versions
}

/** Merges two states of an object with the configured conflict resolution. */
export const reconcile = (a: Versions, b: Versions, env: Env<Ring>): Versions =>
  isLastWrite(env.config) ? mergeLast(a, b, env) : merge(a, b)

/** Merges items into the server's own copies. Returns the changed keys. */
export function mergeItems(
  self: ServerState,
  items: readonly { key: string; versions: Versions }[],
  env: Env<Ring>,
): string[] {
  let { shelf } = self.disk
  const changed: string[] = []
  for (const { key, versions } of items) {
    const place = keyPlace(env.config, key)
    const before = lookUp(shelf, key, place) ?? NOTHING
    const after = reconcile(before, versions, env)
    const isKnown = sameVersions(before, after)
    if (env.trace && before !== versions) traceMerge({ key, mine: before, theirs: versions, after }, isKnown, env)
    if (isKnown) continue
    noteOverruled(self, key, before, versions, after, env)
    shelf = put(shelf, key, place, after)
    changed.push(key)
  }
  if (changed.length > 0) save(self, { shelf }, env)
  return changed
}

function traceMerge(merged: Merge, isKnown: boolean, env: Env<Ring>): void {
  const { mine, theirs, after } = merged
  const keepsMine = after.siblings.every(({ dot }) => mine.siblings.some((v) => sameDot(v.dot, dot)))
  if (isLastWrite(env.config)) return env.trace?.('merge.later', !keepsMine, merged)
  env.trace?.('merge.old', isKnown, merged)
  if (isKnown) return
  const isNewer = sameVersions(after, theirs)
  env.trace?.('merge.newer', isNewer, merged)
  if (!isNewer) env.trace?.('merge.concurrent', true, merged)
}

/** Keeps a copy for a server that could not be reached. */
export function keepHint(self: ServerState, server: ProcessId, key: string, versions: Versions, env: Env<Ring>): void {
  addHints(self, server, [{ key, versions }], env)
  env.note({ type: 'keepsHint', key, server })
}

export function addHints(
  self: ServerState,
  server: ProcessId,
  items: readonly { key: string; versions: Versions }[],
  env: Env<Ring>,
): void {
  let shelf = self.disk.hints[server] ?? EMPTY_SHELF
  for (const { key, versions } of items) {
    const place = keyPlace(env.config, key)
    shelf = put(shelf, key, place, reconcile(lookUp(shelf, key, place) ?? NOTHING, versions, env))
  }
  save(self, { hints: { ...self.disk.hints, [server]: shelf } }, env)
}

/** Drops delivered hints, unless they have changed in the meantime. */
export function dropHints(self: ServerState, server: ProcessId, items: readonly Item[], env: Env<Ring>): void {
  let shelf = self.disk.hints[server]
  if (shelf === undefined) return
  for (const { key, place, versions } of items) {
    const now = lookUp(shelf, key, place)
    if (now !== null && sameVersions(now, versions)) shelf = remove(shelf, key, place)
  }
  const { [server]: _, ...others } = self.disk.hints
  save(self, { hints: shelf.size === 0 ? others : { ...self.disk.hints, [server]: shelf } }, env)
}

/** Drops copies that other servers own and hold. */
export function dropCopies(self: ServerState, items: readonly Item[], env: Env<Ring>): void {
  const { disk } = self
  const shelf = items.reduce((rest, { key, place }) => remove(rest, key, place), disk.shelf)
  const written = items.filter(({ key, versions }) => actorFor(disk, key) in versions.clock)
  save(self, { shelf, forgotten: [...(disk.forgotten ?? []), ...written.map(({ key }) => key)] }, env)
  env.note({ type: 'droppedCopies', keys: items.map(({ key }) => key) })
}

/** A dropped copy takes the server's count of its writes with it. A new actor id keeps it from using a dot twice. */
export function actorFor({ actor, forgotten }: Durable, key: string): string {
  const times = forgotten?.filter((other) => other === key).length ?? 0
  return times === 0 ? actor : `${actor}.${times}`
}

/** Deliberate bug: deletes the key without a tombstone. */
export function erase(self: ServerState, key: string, env: Env<Ring>): void {
  save(self, { shelf: remove(self.disk.shelf, key, keyPlace(env.config, key)) }, env)
}

/** Deliberate bug: replaces the server's copy without comparing versions. */
export function overwrite(self: ServerState, key: string, versions: Versions, env: Env<Ring>): void {
  save(self, { shelf: put(self.disk.shelf, key, keyPlace(env.config, key), versions) }, env)
}

/** Emits a note when a version is discarded only because of its timestamp. */
function noteOverruled(
  self: ServerState,
  key: string,
  before: Versions,
  incoming: Versions,
  after: Versions,
  env: Env<Ring>,
): void {
  if (!isLastWrite(env.config)) return
  const winner = after.siblings[0]
  if (winner === undefined) return
  const losers = [...before.siblings, ...incoming.siblings].filter((v) => !sameWrite(v, winner, env))
  for (const lost of losers) {
    if (!isConcurrent(lost, before, incoming, env)) continue
    self.dropped = { key, lost, by: winner }
    env.note({ type: 'overruled', key, lost, by: winner })
  }
}

/** Whether `lost` and the version that beats it were written without either side having seen the other. */
function isConcurrent(lost: Version, a: Versions, b: Versions, at: Versioned): boolean {
  const inA = a.siblings.some((v) => sameDot(v.dot, lost.dot))
  const [holder, other] = inA ? [a, b] : [b, a]
  const unseen = (other.clock[lost.dot.by] ?? 0) < lost.dot.n
  const winner = other.siblings[0]
  return (
    unseen && winner !== undefined && (holder.clock[winner.dot.by] ?? 0) < winner.dot.n && isLater(winner, lost, at)
  )
}
