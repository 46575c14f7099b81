import {
  type Event,
  type Finding,
  Log,
  type Monitor,
  monitor,
  type ProcessId,
  who,
  type World,
} from '../../../kit/index.ts'
import { idText, quote } from '../narration/words.ts'
import type { CrdtConfig } from '../protocol/config.ts'
import { countOf } from '../protocol/counter.ts'
import { hasSeen, type Id, isSameId } from '../protocol/ids.ts'
import type { Saved } from '../protocol/state.ts'
import type { Crdt } from '../types.ts'
import { trackIds, type UsedIds } from './used-ids.ts'
import { hasSameUpdates, prematureWrite, replicaState, savedBy, valueOf } from './values.ts'

/** The replica that this event has changed, if any. */
function changed(event: Event<Crdt>, world: World<Crdt>): { id: ProcessId; saved: Saved } | null {
  if (event.type !== 'noted' || (event.note.type !== 'updated' && event.note.type !== 'merged')) return null
  return { id: event.process, saved: savedBy(world, event.process) }
}

const updateIn = (event: Event<Crdt>) => (event.type === 'noted' && event.note.type === 'updated' ? event.note : null)

export const sameValue = monitor<Crdt>({
  name: 'Same Updates, Same Value',
  says: 'Two replicas that have seen the same updates hold the same value, in whatever order these arrived.',
  source: 'Shapiro et al. 2011: strong eventual consistency',
  on: ['noted'],
  watch(_, event, world) {
    const { id, saved } = changed(event, world) ?? {}
    if (id === undefined || saved === undefined) return null
    let own: string | undefined
    for (const other of world.ids('server')) {
      const theirs = replicaState(world, other)?.saved
      if (other === id || theirs === undefined || !hasSameUpdates(saved, theirs)) continue
      own ??= valueOf(saved, world.config)
      const value = valueOf(theirs, world.config)
      if (value === own) continue
      const text = `${who(id)} shows ${quote(own)} and ${who(other)} shows ${quote(value)}, after the same updates`
      return { text, nodes: [id, other] }
    }
    return null
  },
})

/** For each actor, its running sum after each update. */
interface Sums extends UsedIds {
  sums: Map<string, Log<number>>
  /** For each actor that has reused ids: the sum of the updates that had them first. */
  overwritten: Readonly<Record<string, number>>
  /** The sum that the latest changed replica should show, if it does not. */
  missed: number | null
}

function addUpdate(memory: Sums, { actor, counter }: Id, by: number): void {
  const log = memory.sums.get(actor) ?? new Log<number>()
  const sumTo = (count: number): number => (count === 0 ? 0 : (log.at(count - 1) ?? 0))
  const used = Math.min(log.length, memory.used[actor] ?? 0)
  if (counter <= used) {
    const sum = (memory.overwritten[actor] ?? 0) + sumTo(used) - sumTo(counter - 1)
    memory.overwritten = { ...memory.overwritten, [actor]: sum }
  }
  // A crash may have lost the actor's last updates, and a merge may have brought their ids back.
  log.truncate(Math.min(log.length, counter - 1))
  while (log.length < counter - 1) log.append(log.last() ?? 0)
  log.append((log.last() ?? 0) + by)
  memory.sums.set(actor, log)
}

/** The sum of an actor's updates up to a counter. With reused ids, only the sum of them all is defined. */
function sumOf({ sums, overwritten, used }: Sums, actor: string, counter: number): number | null {
  const log = sums.get(actor)
  if (log === undefined || overwritten[actor] === undefined) return log?.at(counter - 1) ?? 0
  return counter < Math.max(log.length, used[actor] ?? 0) ? null : (log.last() ?? 0) + overwritten[actor]
}

export const rightCount = monitor<Crdt, Sums, Sums['missed']>({
  name: 'Right Count',
  says: 'A counter shows the sum of the updates that its replica has seen, each counted once.',
  source: 'Shapiro et al. 2011: PN-counter',
  on: ['noted', 'sent', 'started'],
  begin: () => ({ sums: new Map(), overwritten: {}, sent: {}, used: {}, missed: null }),
  copy: (memory) => ({ ...memory, sums: new Map([...memory.sums].map(([actor, log]) => [actor, log.copy()])) }),
  shows: ({ missed }) => missed,
  watch(memory, event, world) {
    trackIds(memory, event, world)
    const { id, update } = updateIn(event) ?? {}
    if (id !== undefined && update?.type === 'count') addUpdate(memory, id, update.by)
    const replica = changed(event, world)
    if (replica === null) return null
    const { seen, totals } = replica.saved
    let sum = world.config.tickets
    for (const actor in seen) {
      const part = sumOf(memory, actor, seen[actor] ?? 0)
      if (part === null) return null
      sum += part
    }
    const shown = countOf(totals, world.config)
    memory.missed = shown === sum ? null : sum
    if (shown === sum) return null
    const which = Object.keys(memory.overwritten).length > 0 ? 'whose ids it has seen' : 'it has seen'
    return { text: `${who(replica.id)} shows ${shown}, but the updates ${which} add up to ${sum}`, nodes: [replica.id] }
  },
})

interface Removals {
  /** Each `remove`, with the tags that it had seen. The list is replaced, never changed. */
  removals: readonly { id: Id; removes: readonly Id[] }[]
  /** An item that has come back on the latest changed replica. If it was also added again, only its old tag is wrong. */
  back: { item: string; isAddedAgain: boolean; others: readonly string[] } | null
}

export const staysRemoved = monitor<Crdt, Removals, Removals['back']>({
  name: 'Removed Stays Removed',
  says: 'A removed item comes back only through an add that the remover had not seen.',
  source: 'Shapiro et al. 2011: observed-remove set',
  on: ['noted'],
  begin: () => ({ removals: [], back: null }),
  shows: ({ back }) => back,
  watch(memory, event, world) {
    const made = updateIn(event)
    if (made !== null) {
      const kept = memory.removals.filter(({ id }) => id.actor !== made.id.actor || id.counter < made.id.counter)
      memory.removals = made.removes.length > 0 ? [...kept, made] : kept
    }
    const { id, saved } = changed(event, world) ?? {}
    if (id === undefined || saved === undefined) return null
    const isRemoved = (tag: Id): boolean =>
      memory.removals.some((one) => one.removes.some((other) => isSameId(other, tag)) && hasSeen(saved.seen, one.id))
    const live = saved.tags.filter(({ removed }) => !removed)
    const returned = live
      .filter((tag) => isRemoved(tag.id))
      .map(({ item }) => ({ item, isAddedAgain: live.some((tag) => tag.item === item && !isRemoved(tag.id)) }))
    const [first = returned[0], ...others] = returned.filter(({ isAddedAgain }) => !isAddedAgain)
    memory.back = first ? { ...first, others: others.map(({ item }) => item) } : null
    if (memory.back === null) return null
    const how = memory.back.isAddedAgain
      ? ' with a tag that was removed'
      : ', although it was removed and not added again'
    return { text: `${who(id)} lists ${quote(memory.back.item)}${how}`, nodes: [id] }
  },
})

const causesFirst = monitor<Crdt>({
  name: 'Causes First',
  says: 'A replica shows a write only after everything that its author had seen.',
  source: 'Ahamad et al. 1995: causal memory',
  on: ['noted'],
  watch(_memory, event, world): Finding | null {
    const replica = changed(event, world)
    const write = replica && prematureWrite(replica.saved)
    if (!write) return null
    const text = `${who(replica.id)} shows ${write.key} = ${write.value} without a write that came before it`
    return { text, nodes: [replica.id] }
  },
})

/** It shows whether an id was used twice. */
export const uniqueIds = monitor<Crdt, UsedIds & { isReused: boolean }, boolean>({
  name: 'Unique Ids',
  says: 'Each update has a higher id than its author’s earlier ones, because a replica ignores an id that it has passed.',
  source: 'Roh et al. 2011',
  on: ['noted', 'sent', 'started'],
  begin: () => ({ sent: {}, used: {}, isReused: false }),
  shows: ({ isReused }) => isReused,
  watch(memory, event, world) {
    trackIds(memory, event, world)
    const id = updateIn(event)?.id
    if (id === undefined || event.type !== 'noted' || !hasSeen(memory.used, id)) return null
    memory.isReused = true
    const highest = { ...id, counter: memory.used[id.actor] ?? 0 }
    const how = isSameId(id, highest) ? 'for a second operation' : `after it has already used ${idText(highest)}`
    return { text: `${who(event.process)} uses the id ${idText(id)} ${how}`, nodes: [event.process] }
  },
})

const APPLIES = new Map<Monitor<Crdt>, (config: CrdtConfig) => boolean>([
  [sameValue, () => true],
  [rightCount, ({ data }) => data === 'counter'],
  [staysRemoved, ({ data }) => data === 'set'],
  [causesFirst, ({ data }) => data === 'map'],
  [uniqueIds, () => true],
])

export const monitors = [...APPLIES.keys()]

export const watches = (name: string, config: CrdtConfig): boolean =>
  [...APPLIES].some(([one, applies]) => one.name === name && applies(config))
