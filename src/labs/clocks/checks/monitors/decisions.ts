import { type Event, monitor, type ProcessId, who, type World } from '../../../../kit/index.ts'
import { isLastWrite } from '../../protocol/config.ts'
import { type Decision, versionId, versionsOf } from '../../protocol/conflicts.ts'
import { joinVectors } from '../../protocol/logical-clocks.ts'
import type { Clocks } from '../../types.ts'
import { storedBy } from '../../view-model/observe.ts'

/** Each decision's true ancestors, by id, to check the vectors against. */
type Followed = Map<string, Place>

/**
 * A friend's decisions on a note form a chain, named after the first. A lost disk begins a new chain.
 * A decision descends from a prefix of each chain.
 */
interface Place {
  readonly chain: string
  readonly follows: Readonly<Record<string, number>>
}

const KEPT = 500

function learn(followed: Followed, event: Event<Clocks>): void {
  if (event.type !== 'noted' || event.note.type !== 'decided') return
  const { version, over, own } = event.note
  const id = versionId(version)
  const last = own === null ? undefined : followed.get(versionId({ writer: event.process, event: own }))
  let follows = last?.follows ?? {}
  for (const before of over) follows = joinVectors(follows, followed.get(versionId(before))?.follows ?? {})
  const chain = last?.chain ?? id
  followed.set(id, { chain, follows: { ...follows, [chain]: version.event } })
  const [oldest] = followed.keys()
  if (followed.size > KEPT && oldest !== undefined) followed.delete(oldest)
}

/** Whether a decision followed another, directly or through others; null if one of them is too old to be remembered. */
export function follows(followed: Followed, later: Decision, earlier: Decision): boolean | null {
  const a = followed.get(versionId(earlier))
  const b = followed.get(versionId(later))
  return a === undefined || b === undefined ? null : (b.follows[a.chain] ?? 0) >= earlier.event
}

interface Change {
  friend: ProcessId
  key: string
  before: readonly Decision[]
  kept: readonly Decision[]
}

function changeIn(event: Event<Clocks>, world: World<Clocks>): Change | null {
  if (event.type !== 'noted') return null
  const { process: friend, note } = event
  if (note.type !== 'decided' && note.type !== 'heard') return null
  if (note.type === 'heard' && !note.isNew && note.dropped.length === 0) return null
  const before = note.type === 'heard' ? note.dropped : [...note.over, note.version]
  return { friend, key: note.key, before, kept: versionsOf(storedBy(world, friend)?.notes ?? {}, note.key) }
}

const remembers = {
  on: ['noted'] as const,
  begin: (): Followed => new Map(),
  copy: (followed: Followed): Followed => new Map(followed),
}

export const decisionsSurvive = monitor<Clocks, { followed: Followed; dropped: string | null }, Followed>({
  on: remembers.on,
  begin: () => ({ followed: new Map(), dropped: null }),
  unpromised: ({ dropped }) => dropped,
  shows: ({ followed }) => followed,
  name: 'Decisions Survive',
  says: 'Only a decision that descends from another may replace it. Last-write-wins does not promise this, so it is not checked there.',
  source: 'DeCandia et al. 2007 §4.4; Kingsbury 2013',
  watch(memory, event, world) {
    const { config } = world
    const { followed } = memory
    if (event.type === 'noted' && event.note.type === 'overruled' && !config.mistakes.lastWriteIsSafe)
      memory.dropped = `last write wins has lost ${event.note.lost.value}`
    learn(followed, event)
    const change = changeIn(event, world)
    if (change === null || (isLastWrite(config) && !config.mistakes.lastWriteIsSafe)) return null
    const { friend, key, before, kept } = change
    const lost = before.find((version) => kept.every((other) => follows(followed, other, version) === false))
    if (lost === undefined) return null
    const left = kept.map(({ value }) => value).join(' and ')
    const text = `${who(friend)} drops ${key} = ${lost.value}, decided by ${who(lost.writer)}, for ${left}, which did not follow it`
    return { text, nodes: [friend, lost.writer] }
  },
})

export const conflictsEnd = monitor<Clocks, Followed>({
  ...remembers,
  name: 'Conflicts End',
  says: 'A decision is never kept beside its descendant, so a friend who sees a conflict can resolve it.',
  source: 'Basho, Why Vector Clocks Are Easy',
  watch(followed, event, world) {
    learn(followed, event)
    const change = changeIn(event, world)
    if (change === null || change.kept.length < 2) return null
    const { friend, key, kept } = change
    for (const earlier of kept) {
      const later = kept.find((version) => version !== earlier && follows(followed, version, earlier) === true)
      if (later === undefined) continue
      const text = `${who(friend)} holds ${key} = ${earlier.value} beside ${later.value}, which ${who(later.writer)} decided knowing it`
      return { text, nodes: [friend, later.writer] }
    }
    return null
  },
})
