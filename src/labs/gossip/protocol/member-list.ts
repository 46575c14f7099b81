import type { Micros, ProcessId } from '../../../kit/index.ts'
import { FIRST_INCARNATION, NOBODY, fingerprintOf, type Roster, type Standing } from './roster.ts'

/** One server's belief about another. Immutable. */
export interface Member {
  readonly standing: Standing
  readonly incarnation: number
  /** When it entered this state, on the believer's clock. */
  readonly since: Micros
}

/** The part of a belief that is gossiped. */
export type Row = Pick<Member, 'standing' | 'incarnation'>

const FOUNDER: Member = { standing: 'alive', incarnation: FIRST_INCARNATION, since: 0 }

/**
 * A server's member list. It stores only its differences from the shared roster, so its size does not grow with the
 * cluster. A shared list is immutable; in a quiet cluster all servers hold the same one.
 *
 * Every member has a slot, an index that is never reused. Probing and gossip draw slots.
 */
export class MemberList {
  readonly #roster: Roster
  /** Null for a member that is unknown or forgotten. */
  readonly #differences: Map<ProcessId, Member | null>
  readonly #joined: ProcessId[]
  #untouched: boolean
  #slots: number
  #known: number
  #print: number
  #shared = false

  private constructor(roster: Roster, of: MemberList | null) {
    this.#roster = roster
    this.#differences = new Map(of === null ? [] : of.#differences)
    this.#joined = of === null ? [] : of.#joined.slice()
    this.#untouched = of === null || of.#untouched
    this.#slots = of === null ? roster.names.length : of.#slots
    this.#known = of === null ? roster.names.length : of.#known
    this.#print = of === null ? roster.print : of.#print
  }

  /** A list in which the whole roster is alive. Empty without a roster. */
  static of(roster: Roster = NOBODY): MemberList {
    let list = lists.get(roster)
    if (list === undefined) lists.set(roster, (list = new MemberList(roster, null).share()))
    return list
  }

  /** The number of known members, including dead ones. */
  get known(): number {
    return this.#known
  }
  /** The number of slots, including those of forgotten members. */
  get slots(): number {
    return this.#slots
  }
  /** A hash of all members' names, states and incarnations, independent of their order. */
  get print(): number {
    return this.#print
  }

  get(name: ProcessId): Member | undefined {
    if (this.#untouched) return this.#roster.has.has(name) ? FOUNDER : undefined
    const different = this.#differences.get(name)
    if (different !== undefined) return different ?? undefined
    return this.#roster.has.has(name) ? FOUNDER : undefined
  }

  /** Whether it has a slot, even if it is forgotten. */
  hasMet(name: ProcessId): boolean {
    return this.#differences.has(name) || this.#roster.has.has(name)
  }

  /** Whether every member is still alive in its first incarnation. */
  get untouched(): boolean {
    return this.#untouched
  }

  /** The member in this slot, which may be forgotten. */
  at(slot: number): ProcessId {
    const { names } = this.#roster
    return (slot < names.length ? names[slot] : this.#joined[slot - names.length]) as ProcessId
  }

  /** Sets a member. Changes this list in place unless it is shared. */
  with(name: ProcessId, member: Member): MemberList {
    if (this.#shared) return new MemberList(this.#roster, this).with(name, member)
    const before = this.get(name)
    const met = this.hasMet(name)
    this.#differences.set(name, member)
    this.#untouched = false
    this.#known += before === undefined ? 1 : 0
    const gone = before === undefined ? 0 : fingerprintOf(name, before.standing, before.incarnation)
    this.#print = (this.#print - gone + fingerprintOf(name, member.standing, member.incarnation)) | 0
    if (met) return this
    this.#joined.push(name)
    this.#slots++
    return this
  }

  /** Forgets a member but keeps its slot. Changes this list in place unless it is shared. */
  without(name: ProcessId): MemberList {
    const before = this.get(name)
    if (before === undefined) return this
    if (this.#shared) return new MemberList(this.#roster, this).without(name)
    this.#differences.set(name, null)
    this.#untouched = false
    this.#known--
    this.#print = (this.#print - fingerprintOf(name, before.standing, before.incarnation)) | 0
    return this
  }

  /** Marks this list as shared, and so immutable. */
  share(): this {
    this.#shared = true
    return this
  }

  /** All members, in the order of their slots. */
  *members(): IterableIterator<[ProcessId, Member]> {
    for (let slot = 0; slot < this.slots; slot++) {
      const name = this.at(slot)
      const member = this.get(name)
      if (member !== undefined) yield [name, member]
    }
  }

  /** The members that differ from the roster, in the order in which they first changed. */
  *changed(): IterableIterator<[ProcessId, Member]> {
    for (const [name, member] of this.#differences) if (member !== null) yield [name, member]
  }

  /**
   * The members of `other` that may be news. If both lists have the same roster, members that are unchanged in both are
   * skipped, because merging them has no effect.
   */
  *news(other: MemberList): IterableIterator<[ProcessId, Member]> {
    if (other === this) return
    if (other.#roster !== this.#roster) {
      yield* other.members()
      return
    }
    yield* other.changed()
    for (const [name] of this.#differences) {
      if (!other.#differences.has(name) && other.#roster.has.has(name)) yield [name, FOUNDER]
    }
  }
}

/** Caches the unchanged list of each roster. It cannot affect a run. */
const lists = new WeakMap<Roster, MemberList>()
