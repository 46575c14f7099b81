import {
  type Fate,
  type Instant,
  type ProcessId,
  type SavedWrite,
  store,
  type World,
  writeIn,
} from '../../../kit/index.ts'
import { entryAt } from '../protocol/log/entry.ts'
import { inherits } from '../protocol/recovery/cluster.ts'
import { decode } from '../protocol/snapshots/snapshot-value.ts'
import type { ServerState } from '../protocol/state.ts'
import { apply, copyStore, emptyStore } from '../protocol/store.ts'
import type { Raft } from '../types.ts'
import { clusterAt, isBetweenClusters, isQuorum, keptBy, newestCluster } from './monitors/memory.ts'
import { writingLeaders } from './takes-writes.ts'

/** Where a write was acknowledged. */
interface Place {
  readonly index: number
  readonly cluster: number
  /** Its cluster had already been replaced by a forced one. */
  readonly isLate: boolean
}

type Saved = SavedWrite<Place>
type Inspector = (write: Saved, peers: readonly Saved[]) => Fate

const TURNING_POINTS = new Set(['becameLeader', 'steppedDown', 'forcedCluster', 'expelled', 'startedEmpty'])

/** A write is lost if a leader lacks it, if no server has it, or if a cluster was forced without it. */
export const savedWrites = store<Raft, Place>({
  on: ['mended'],
  confirms({ world }, answer) {
    if (answer?.outcome.type !== 'ok') return null
    const { served, cluster = 0 } = answer.outcome
    return writeIn(answer, { index: served.index, cluster, isLate: cluster < (newestCluster(world)?.id ?? 0) })
  },
  // One log orders even the writes that overlap. Two clusters that run side by side have no order.
  replaces({ data: later, begun }, { data: earlier, confirmed }) {
    if (later.cluster === earlier.cluster) return earlier.index < later.index || confirmed < begun
    return later.cluster > earlier.cluster && !earlier.isLate && confirmed < begun
  },
  hasTakenEffect({ id }, world) {
    const [leader] = writingLeaders(world)
    if (leader === undefined) return undefined
    const { log, lastApplied } = world.state(leader) as ServerState
    const entry = log.slice().find(({ client, serial }) => `${client}#${serial}` === id)
    // A snapshot may hide the entry, and a compare-and-swap may have failed.
    if (entry === undefined) return log.first > 0 ? undefined : false
    return (entry.index <= lastApplied && entry.command.type !== 'cas') || undefined
  },
  endangers({ event, hasLosses }) {
    if (event.type === 'noted') return TURNING_POINTS.has(event.note.type) ? 'all' : null
    return event.type === 'wiped' || event.type === 'crashed' || (event.type === 'mended' && hasLosses) ? 'all' : null
  },
  inspect(now) {
    let fateOf: Inspector | undefined
    return (write, peers) => (isPlainlyHeld(write, now.world) ? 'held' : (fateOf ??= inspectAll(now))(write, peers))
  },
})

/** The usual case, which must be quick: no cluster was forced, and every leader has applied the write. */
function isPlainlyHeld({ key, value, isLost }: Saved, world: World<Raft>): boolean {
  let isHeld = false
  for (const id of world.ids('server')) {
    const kept = keptBy(world, id)
    if (isLost || kept?.cluster) return false
    if (kept === null || !('role' in kept) || kept.role !== 'leader') continue
    isHeld = (kept.store.values.get(key) ?? null) === value
    if (!isHeld) return false
  }
  return isHeld
}

function inspectAll(now: Instant<Raft>): Inspector {
  const { world } = now
  const newest = newestCluster(world)
  const copies = world.ids('server').map((id) => new Copy(id, now))
  const members = copies.filter(({ id }) => clusterAt(world, id) === (newest?.id ?? 0))
  const leaders = members.filter((copy) => copy.leads())
  const isForming = members.every(({ id, state }) => state !== null && isBetweenClusters({ id, state }, world))
  const running = copies.filter(({ state }) => state !== null)
  return (write, peers) => {
    const { cluster, index, isLate } = write.data
    const isBack = write.isLost && leaders.some((copy) => copy.reachesQuorum() && copy.passesOn(write))
    const kept = isBack ? 'held' : 'unchanged'
    if (inherits(newest, cluster, index)) {
      const isGone = leaders.some((copy) => !copy.has(write, peers)) || !copies.some((copy) => copy.has(write, peers))
      return isGone ? { promised: true } : kept
    }
    if (isForming) return 'unsure'
    if ((leaders.length > 0 ? leaders : members).every((copy) => copy.returns(write))) return kept
    // An old cluster returns its later writes until the last server that has them stops.
    const isServed = isLate && running.some((copy) => clusterAt(world, copy.id) === cluster && copy.has(write, peers))
    return isServed ? 'unchanged' : { promised: false }
  }
}

/** One server's memory, or its disk while it is down. */
class Copy {
  readonly id: ProcessId
  readonly state: ServerState | null
  readonly #now: Instant<Raft>
  #values: ReadonlyMap<string, string> | undefined

  constructor(id: ProcessId, now: Instant<Raft>) {
    this.id = id
    this.state = now.world.state(id) as ServerState | null
    this.#now = now
  }

  /** Whether it is a leader that no later term has replaced. */
  leads(): boolean {
    const { state } = this
    const { world } = this.#now
    const termOf = (id: ProcessId) => (world.has(id) ? (keptBy(world, id)?.currentTerm ?? 0) : 0)
    return state?.role === 'leader' && isQuorum(state, (id) => termOf(id) <= state.currentTerm)
  }

  reachesQuorum(): boolean {
    const { world } = this.#now
    const isReached = (id: ProcessId) => world.has(id) && world.status(id) === 'up' && !world.isCut(this.id, id)
    return this.state !== null && isQuorum(this.state, isReached)
  }

  /**
   * Whether it would answer a read with the write, or with an unconfirmed one that followed it. After a wipe, indexes
   * and terms are used again, so a log's length proves nothing.
   */
  has(write: Saved, peers: readonly Saved[]): boolean {
    const { key, operation, data } = write
    const log = keptBy(this.#now.world, this.id)?.log
    const entry = log && entryAt(log, data.index)
    const isLogged = entry !== undefined && `${entry.client}#${entry.serial}` === operation
    const isApplied = data.index <= (this.state?.lastApplied ?? 0)
    if (isLogged && (!isApplied || fits(write, this.state?.store.values.get(key)))) return true
    if (this.returns(write)) return true
    const mayHaveHadIt = isLogged || data.index <= (log?.first ?? 0)
    const held = this.#finalValues().get(key) ?? null
    const isExtended = (later: Saved) => !write.isLost && later.data.index > data.index && this.returns(later)
    return mayHaveHadIt && (this.#isOverwritten(write) || peers.some(isExtended) || this.#now.mayHaveWritten(key, held))
  }

  /**
   * Whether all servers that answer reads get the write's value from this leader. Followers that answer see only its log,
   * and after a wipe its memory may hold writes that were erased there.
   */
  passesOn(write: Saved): boolean {
    const { notLeader, readMode } = this.#now.world.config
    if (notLeader === 'redirect' && readMode !== 'followerRead') return true
    return fits(write, this.#valuesFrom(null).get(write.key))
  }

  /** Whether its key has the write's value, from whichever write. A client cannot tell the difference. */
  returns(write: Saved): boolean {
    return fits(write, this.#finalValues().get(write.key))
  }

  #isOverwritten({ key, data }: Saved): boolean {
    const later = keptBy(this.#now.world, this.id)?.log.slice(data.index) ?? []
    return later.some(({ command }) => command.type !== 'get' && 'key' in command && command.key === key)
  }

  /** Its store, after it has applied all of its log. */
  #finalValues(): ReadonlyMap<string, string> {
    return (this.#values ??= this.#valuesFrom(this.state))
  }

  /** The same, beginning with this memory, or else with its snapshot. */
  #valuesFrom(state: ServerState | null): ReadonlyMap<string, string> {
    const { world } = this.#now
    const kept = keptBy(world, this.id)
    const final = state ? copyStore(state.store) : kept?.snapshot ? decode(kept.snapshot.data).store : emptyStore()
    const env = { config: world.config, now: () => world.now }
    for (const entry of kept?.log.slice(state?.lastApplied ?? kept.snapshot?.index) ?? []) apply(final, entry, env)
    return final.values
  }
}

const fits = ({ value, isAdded }: Saved, held: string | undefined): boolean =>
  isAdded ? held?.includes(value ?? '') === true : (held ?? null) === value
