import { type EventOf, monitor, brokenByLie, who, type World } from '../../../../kit/index.ts'
import { acksNeeded, isLastWrite } from '../../protocol/config.ts'
import { covers, type Dot, dotText, isLater, type Version } from '../../protocol/store/versions.ts'
import type { Ring } from '../../types.ts'
import { durableCopies, durableVersions } from './copies.ts'
import { confirm, copyLostWrites, findLosses, type LostWrites, noLostWrites } from './lost-writes.ts'
import { completedKey, type OpenKeys } from './open-keys.ts'
import { copyWrites, follows, learn, type Writes } from './writes.ts'

/** An acknowledged write is on at least W disks. */
export const onEnoughDisks = monitor<Ring, { writes: Writes; keys: OpenKeys; wiped: Set<string> }>({
  name: 'Acknowledged by W disks',
  says: 'When a client is told that its write is stored, at least W servers have it, or what followed it, on disk.',
  source: 'DeCandia et al. 2007 §4.5',
  on: ['noted', 'invoked', 'completed', 'wiped'],
  begin: () => ({ writes: new Map(), keys: new Map(), wiped: new Set() }),
  copy: ({ writes, keys, wiped }) => ({ writes: copyWrites(writes), keys: new Map(keys), wiped: new Set(wiped) }),
  watch(memory, event, world) {
    learn(memory.writes, event)
    if (event.type === 'wiped') memory.wiped.add(event.process)
    const key = completedKey(memory.keys, event)
    if (event.type !== 'completed' || event.outcome.type !== 'written') return null
    const { dot } = event.outcome
    // A deletion without a tombstone leaves nothing on disk. Another monitor covers that.
    if (key === undefined || world.config.mistakes.noTombstones) return null
    const holders = new Set(
      durableCopies(world, key, true)
        .filter(({ versions }) => covers(versions.clock, dot))
        .map(({ server }) => server),
    )
    // A server may lose its disk while its acknowledgement is on the way.
    for (const server of event.outcome.acks) if (memory.wiped.has(server)) holders.add(server)
    const need = Math.min(needed(world), world.ids('server').length)
    if (holders.size >= need) return null
    const text = `${who(event.process)} was told that ${key} (${dotText(dot)}) is stored; it is on ${holders.size} disks, and W is ${need}`
    return { text, nodes: [...holders, ...event.outcome.acks] }
  },
})

interface SurvivalMemory {
  writes: Writes
  /** Acknowledged versions that are not superseded yet, by key. */
  acknowledged: Map<string, Version[]>
  keys: OpenKeys
  /** Servers that lost their disk. */
  wiped: Set<string>
  lie: string | null
  losses: LostWrites
}

/** An acknowledged write survives unless another supersedes it. */
export const survives = monitor<Ring, SurvivalMemory>({
  name: 'Acknowledged writes survive',
  says: 'With fewer than W disks lost, an acknowledged version is on some disk, or one whose writer had seen it. Where the last write wins, one with a later stamp will do.',
  source: 'DeCandia et al. 2007 §4.4; Preguiça et al. 2012',
  on: ['noted', 'invoked', 'completed', 'crashed', 'started', 'wiped'],
  begin: () => ({
    writes: new Map(),
    acknowledged: new Map(),
    keys: new Map(),
    wiped: new Set(),
    lie: null,
    losses: noLostWrites(),
  }),
  copy: (memory) => ({
    writes: copyWrites(memory.writes),
    acknowledged: new Map(Array.from(memory.acknowledged, ([key, all]) => [key, all.slice()])),
    keys: new Map(memory.keys),
    wiped: new Set(memory.wiped),
    lie: memory.lie,
    losses: copyLostWrites(memory.losses),
  }),
  unpromised: ({ lie }) => lie,
  wrongAnswers: ({ losses }) => losses.lost.map(({ answer }) => answer),
  watch(memory, event, world) {
    learn(memory.writes, event)
    if (event.type === 'wiped') memory.wiped.add(event.process)
    const key = completedKey(memory.keys, event)
    if (event.type === 'completed' && event.outcome.type === 'written')
      acknowledge(memory, event, key, event.outcome.dot)
    // Only a merge, a hand-over or a lost disk can take a version away.
    if (event.type === 'noted' && !CHANGES.has(event.note.type)) return null
    if (event.type === 'invoked') return null
    memory.lie ??= brokenByLie(event, world)
    const finding = memory.wiped.size >= needed(world) || memory.lie !== null ? null : lost(memory, world)
    findLosses(memory.losses, event, world, finding !== null)
    return finding
  },
})

const CHANGES = new Set([
  'wrote',
  'healed',
  'handedBack',
  'streamed',
  'droppedCopies',
  'repaired',
  'overruled',
  'joined',
  'left',
  'removed',
])

function acknowledge(
  memory: SurvivalMemory,
  event: EventOf<Ring, 'completed'>,
  key: string | undefined,
  dot: Dot,
): void {
  const known = key === undefined ? undefined : memory.writes.get(key)?.get(dotText(dot))
  if (key === undefined || known === undefined) return
  memory.acknowledged.set(key, [...(memory.acknowledged.get(key) ?? []), known.version])
  confirm(memory.losses, event, key, known)
}

function lost(memory: SurvivalMemory, world: World<Ring>): { text: string; nodes: string[] } | null {
  for (const [key, versions] of memory.acknowledged) {
    // A deletion that keeps no tombstone leaves nothing to find.
    if (world.config.mistakes.noTombstones) continue
    const there = durableVersions(world, key)
    const missing = versions.find((version) => !there.some((other) => replaces(memory, world, key, other, version)))
    if (missing !== undefined) {
      memory.acknowledged.set(
        key,
        versions.filter((version) => version !== missing),
      )
      const what = missing.value === null ? `the deletion of ${key}` : `${key} = ${missing.value}`
      return {
        text: `${what} (${dotText(missing.dot)}) was acknowledged and is on no disk, nor is what followed it`,
        nodes: [],
      }
    }
    // Stop tracking superseded versions.
    const left = versions.filter((v) => there.some(({ dot }) => dot.by === v.dot.by && dot.n === v.dot.n))
    if (left.length < versions.length) memory.acknowledged.set(key, left)
  }
  return null
}

/** With `lastWriteIsSafe`, a later timestamp is not enough: only a causal successor may replace a version. */
function replaces(memory: SurvivalMemory, world: World<Ring>, key: string, other: Version, version: Version): boolean {
  if (follows(memory.writes, key, other.dot, version.dot)) return true
  return isLastWrite(world.config) && !world.config.mistakes.lastWriteIsSafe && isLater(other, version, world)
}

/** The W that the configuration promises. */
const needed = ({ config }: World<Ring>): number =>
  config.layout === 'ring' && !config.mistakes.weakQuorum ? config.w : acksNeeded(config)
