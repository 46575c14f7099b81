import { getOrInsert } from '../../base/collections/maps.ts'
import type { Operation } from '../operation.ts'
import { sessionFacts } from './session-facts.ts'
import { type Fact } from './fact.ts'

/** Consistency levels below linearizability, from weak to strong. */
export const SESSION_LEVELS = [
  'eventual',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'causal',
] as const
export type SessionLevel = (typeof SESSION_LEVELS)[number]

/** A violation of a guarantee. Operations are identified by their index in the history. */
export interface Break {
  /** The operation whose value should have been visible, and the read that missed it. */
  pair: readonly [number, number] | readonly [number]
  /** The operations through which the reader depends on it. Empty if it is the client's own. */
  through: readonly number[]
}

export interface SessionVerdict {
  /** The first violation of each level, or null. */
  broken: Record<SessionLevel, Break | null>
  /** The last reads of two clients that still disagree after all writes have ended. */
  unsettled: Break | null
  /** Number of reads ignored because their source is ambiguous. */
  leftOut: number
}

/**
 * Checks a store's history for read your writes, monotonic reads, monotonic writes, writes follow reads (Terry et al.
 * 1994) and causal consistency. Each client is a session, and `first` is the initial value of every key.
 *
 * Only responses are used. A read misses a write if all its possible sources took effect before that write was invoked
 * (docs/JUDGING-HISTORIES.md). Each guarantee defines which writes a client must not miss.
 */
export function checkSessions(operations: readonly Operation[], first?: unknown): SessionVerdict {
  const facts = sessionFacts(operations, first)
  const check = new SessionCheck(keysWithStaleReads(facts.all))
  for (const { fact, returns } of events(facts.all)) {
    if (returns) check.end(fact)
    else check.begin(fact)
  }
  const [unwritten] = facts.unwritten.toSorted((a, b) => a.end - b.end)
  if (unwritten !== undefined) check.broken.eventual = { pair: [unwritten.place], through: [] }
  return { broken: check.broken, unsettled: unsettled(facts.all), leftOut: facts.leftOut }
}

/** Keys with a read that missed a write already in effect at its call. Only these need dependency tracking. */
function keysWithStaleReads(facts: readonly Fact[]): ReadonlySet<string> {
  const stale = new Set<string>()
  const newest = new Map<string, number>()
  const writes = facts.filter(({ writes, effective }) => writes && Number.isFinite(effective))
  writes.sort((a, b) => a.effective - b.effective)
  let next = 0
  for (const { key, call, horizon } of facts.filter(({ read }) => read !== null).toSorted((a, b) => a.call - b.call)) {
    for (let write = writes[next]; write !== undefined && write.effective < call; write = writes[++next])
      newest.set(write.key, Math.max(newest.get(write.key) ?? Number.NEGATIVE_INFINITY, write.call))
    if ((newest.get(key) ?? Number.NEGATIVE_INFINITY) > horizon) stale.add(key)
  }
  return stale
}

/** By time; at an equal time calls come first, so that touching operations are concurrent. */
function events(facts: readonly Fact[]): { at: number; fact: Fact; returns: boolean }[] {
  const calls = facts.map((fact) => ({ at: fact.call, fact, returns: false }))
  const ends = facts.flatMap((fact) => (Number.isFinite(fact.end) ? [{ at: fact.end, fact, returns: true }] : []))
  return [...calls, ...ends].toSorted((a, b) => a.at - b.at || Number(a.returns) - Number(b.returns))
}

/** A write that a client must observe, and the operations that require this. Per key, the latest call counts. */
interface Known {
  write: Fact
  by: readonly Fact[]
}
type Knowledge = ReadonlyMap<string, Known>

/** The writes that a client must observe, by key. */
interface Session {
  /** Its own writes. */
  own: Knowledge
  /** Writes that it read. */
  seen: Knowledge
  /** Earlier writes of the clients that it read from. */
  written: Knowledge
  /** Writes previously read by the clients that it read from. */
  followed: Knowledge
  /** The transitive closure of the above. */
  past: Knowledge
}

const NOTHING: Knowledge = new Map()
const FRESH: Session = { own: NOTHING, seen: NOTHING, written: NOTHING, followed: NOTHING, past: NOTHING }

class SessionCheck {
  readonly broken = Object.fromEntries(SESSION_LEVELS.map((level) => [level, null])) as SessionVerdict['broken']
  readonly #sessions = new Map<string | number, Session>()
  /** The client's session at each invocation. */
  readonly #knew = new Map<Fact, Session>()
  readonly #shown = new Map<string, Shown>()
  /** The keys that are tracked. */
  readonly #keys: ReadonlySet<string>

  constructor(keys: ReadonlySet<string>) {
    this.#keys = keys
  }

  begin(fact: Fact): void {
    this.#knew.set(fact, this.#sessions.get(fact.client) ?? FRESH)
  }

  end(fact: Fact): void {
    const knew = this.#knew.get(fact) ?? FRESH
    const past = join(knew.past, ...fact.from.map((write) => this.#pastOf(write, fact)))
    if (fact.read !== null) this.#judge(fact, { ...knew, past })
    const now = this.#sessions.get(fact.client) ?? FRESH
    const next: Session = { ...now, past: join(now.past, past) }
    for (const write of fact.from) {
      const before = this.#knew.get(write) ?? FRESH
      const by = [write, fact]
      next.seen = join(next.seen, this.#known(write, [fact]))
      next.written = join(next.written, through(elsewhere(before.own, write), by))
      next.followed = join(next.followed, through(elsewhere(before.seen, write), by))
    }
    if (fact.writes) {
      const itself = this.#known(fact, [])
      next.own = join(next.own, itself)
      next.past = join(next.past, itself)
    }
    this.#sessions.set(fact.client, next)
  }

  #known(write: Fact, by: readonly Fact[]): Knowledge {
    return this.#keys.has(write.key) ? new Map([[write.key, { write, by }]]) : NOTHING
  }

  /** The write and its causal past. */
  #pastOf(write: Fact, reader: Fact): Knowledge {
    const by = [write, reader]
    const knew = through(this.#knew.get(write)?.past ?? NOTHING, by)
    // A compare-and-swap has read, too.
    const read = write.from.map((other) => this.#known(other, by))
    return join(knew, ...read, this.#known(write, [reader]))
  }

  #judge(read: Fact, knew: Session): void {
    this.#demand('read-your-writes', read, knew.own.get(read.key))
    this.#demand('monotonic-reads', read, knew.seen.get(read.key))
    this.#demand('monotonic-writes', read, knew.written.get(read.key))
    this.#demand('writes-follow-reads', read, knew.followed.get(read.key))
    this.#demand('causal', read, knew.past.get(read.key))
    this.#comesBack(read)
  }

  #demand(level: SessionLevel, read: Fact, known: Known | undefined): void {
    if (known === undefined || known.write.call <= read.horizon || this.broken[level] !== null) return
    const [first] = known.by
    const pair = level === 'monotonic-reads' && first !== undefined ? first.place : known.write.place
    const way = level === 'monotonic-reads' ? [known.write] : known.by
    this.broken[level] = { pair: [pair, read.place], through: way.map(({ place }) => place) }
  }

  /** A client that saw a value replaced must not see it again. */
  #comesBack(read: Fact): void {
    if (read.from.length === 0) return
    const name = `${JSON.stringify(read.client)} ${read.key}`
    const shown = this.#shown.get(name) ?? { last: null, gone: new Map<Fact, Fact>() }
    for (const write of read.from) {
      const by = shown.gone.get(write)
      if (by !== undefined && by.end < read.call)
        this.broken['monotonic-reads'] ??= { pair: [by.place, read.place], through: [write.place] }
    }
    const { last } = shown
    if (last !== null && last.end < read.call) {
      for (const write of last.from)
        if (!read.from.includes(write) && !shown.gone.has(write)) shown.gone.set(write, read)
    }
    shown.last = read
    this.#shown.set(name, shown)
  }
}

interface Shown {
  last: Fact | null
  /** Each replaced write, with the first read that showed it was replaced. */
  gone: Map<Fact, Fact>
}

/** Keeps the last-invoked write per key. A read that misses an earlier one misses this one too. */
function join(first: Knowledge, ...others: readonly Knowledge[]): Knowledge {
  let joined: Map<string, Known> | null = null
  for (const other of others) {
    for (const [key, known] of other) {
      const mine = (joined ?? first).get(key)
      if (mine !== undefined && mine.write.call >= known.write.call) continue
      joined ??= new Map(first)
      joined.set(key, known)
    }
  }
  return joined ?? first
}

/** The same writes, attributed to the operations in `by`. */
function through(known: Knowledge, by: readonly Fact[]): Knowledge {
  return known.size === 0 ? known : new Map([...known].map(([key, { write }]) => [key, { write, by }]))
}

/** Drops this write's own key. Missing an earlier write to that key is covered by monotonic reads. */
function elsewhere(known: Knowledge, { key }: Fact): Knowledge {
  if (!known.has(key)) return known
  return new Map([...known].filter(([other]) => other !== key))
}

function unsettled(facts: readonly Fact[]): Break | null {
  const lastWrite = new Map<string, number>()
  for (const { key, writes, end } of facts)
    if (writes) lastWrite.set(key, Math.max(lastWrite.get(key) ?? Number.NEGATIVE_INFINITY, end))
  const last = new Map<string, Map<string | number, Fact>>()
  for (const fact of facts) {
    if (fact.read === null || fact.call <= (lastWrite.get(fact.key) ?? Number.NEGATIVE_INFINITY)) continue
    const readers = getOrInsert(last, fact.key, () => new Map())
    const before = readers.get(fact.client)
    if (before === undefined || before.end < fact.end) readers.set(fact.client, fact)
  }
  for (const readers of last.values()) {
    const [first, ...others] = [...readers.values()].toSorted((a, b) => a.end - b.end)
    const other = others.findLast((one) => textOf(one) !== textOf(first as Fact))
    if (first !== undefined && other !== undefined) return { pair: [first.place, other.place], through: [] }
  }
  return null
}

const textOf = ({ read }: Fact): string => (read ?? []).toSorted().join()
