import { getOrInsert } from '../../base/collections/maps.ts'
import type { Edn } from '../formats/edn.ts'
import { checkOwnRegisters } from './own-registers.ts'
import { realTimePairs } from './real-time.ts'
import { sessionPairs } from './sessions.ts'
import { explainVersionCycle, type VersionLink } from './version-cycle.ts'
import {
  type Order,
  type Dependency,
  type FirstValues,
  idOf,
  type Inference,
  Misreads,
  MANY_EDGES,
  type Transaction,
  type Unordered,
  versionText,
  type Writers,
  writersOf,
} from './transaction.ts'

interface Version {
  /** Undefined for a first version that is not given, until somebody reads it. */
  value: Edn | undefined
  /** Null for the first version. */
  writer: number | null
  readers: Set<number>
  /** Known successors. */
  later: Set<Version>
  /** Successors known only from the order of two transactions, with those two. */
  laterByOrder: Map<Version, [number, number]>
}

interface Register {
  key: string
  /** The initial version. */
  first: Version
  /** By their writers. */
  written: Map<number, Version>
  /** The values that were read and have several writers. */
  repeated: Map<unknown, Edn>
  /** For each transaction, the first and the last version that it read or wrote. */
  touches: { transaction: number; found: Version; left: Version }[]
  /** The first transaction that read `first`, unless its value is given. */
  firstReader?: number
}

interface Work {
  order: Order | null
  all: readonly Transaction[]
  initial: FirstValues | null
  writers: Writers
  isPartial: boolean
  registers: Map<string, Register>
  edges: Dependency[]
  misreads: Misreads
}

/**
 * The most edges from the readers of one version to later writers. If writes are never read, there would be millions.
 */
const MAX_LINKS = 20_000

/**
 * Infers dependencies between transactions over registers. A value identifies its writer, but not the value before it.
 * So two versions are ordered only if a transaction read one and wrote the other, or if `order` puts their transactions
 * one after the other.
 */
export function inferFromRegisters(
  all: readonly Transaction[],
  order: Order | null,
  initial: FirstValues | null,
): Inference {
  const writers = writersOf(all)
  const work: Work = {
    order,
    all,
    initial,
    writers,
    isPartial: false,
    registers: new Map(),
    edges: [],
    misreads: new Misreads(),
  }
  const seen = new Set<number>()
  for (const { outcome, steps } of all) {
    if (outcome !== 'committed') continue
    for (const { does, key, value } of steps) {
      const writer = does === 'read' ? writers.get(key)?.get(idOf(value)) : undefined
      if (writer) seen.add(writer.transaction)
    }
  }
  for (const [i, { outcome, steps }] of all.entries()) {
    const isOnlySource = (key: string, value: Edn): boolean =>
      writers.get(key)?.get(idOf(value))?.transaction === i && !isFirstValue(key, value, initial)
    if (outcome === 'committed') checkOwnRegisters(i, steps, work.misreads, isOnlySource)
    if (outcome === 'committed' || (outcome === 'unknown' && seen.has(i))) addTransaction(i, work)
  }
  const unordered: Unordered[] = []
  for (const register of work.registers.values()) {
    // A contradiction is reported as an anomaly, not as a lack of information.
    const isConsistent = order === null || orderVersions(register, order, work)
    const pair = isConsistent ? orderOf(register).pair : null
    if (pair !== null) unordered.push({ key: register.key, versions: register.written.size, pair })
    linkVersions(register, work)
  }
  const registers = [...work.registers.values()]
  return {
    assumed: registers.flatMap(({ key, first: { value } }) =>
      value == null || initial !== null ? [] : { key, value },
    ),
    edges: work.edges,
    misreads: work.misreads.list(),
    unordered,
    repeated: registers.flatMap(({ key, repeated }) => Array.from(repeated.values(), (value) => ({ key, value }))),
    isPartial: work.isPartial,
  }
}

/** Keys start empty unless their first values are given. */
const isFirstValue = (key: string, value: Edn, initial: FirstValues | null): boolean =>
  idOf(initial?.(key) ?? null) === idOf(value)

function registerAt(key: string, { registers, initial }: Work): Register {
  return getOrInsert(registers, key, () => ({
    key,
    first: versionBy(null, initial?.(key)),
    written: new Map(),
    repeated: new Map(),
    touches: [],
  }))
}

const versionBy = (writer: number | null, value?: Edn): Version => ({
  value,
  writer,
  readers: new Set(),
  later: new Set(),
  laterByOrder: new Map(),
})

function addTransaction(i: number, work: Work): void {
  const { steps, outcome } = work.all[i] as Transaction
  const touched = new Map<string, { found: Version | null; left: Version | null }>()
  /** The keys that it has written, each with another's version that it read since. */
  const own = new Map<string, Version | null>()
  const lastWrites = new Map(steps.flatMap((step) => (step.does === 'read' ? [] : [[step.key, step] as const])))
  /** What it has last written to each key. */
  const values = new Map<string, unknown>()
  for (const step of steps) {
    const { does, key, value } = step
    const register = registerAt(key, work)
    const before = touched.get(key)
    if (does === 'read') {
      if (outcome !== 'committed' || values.get(key) === idOf(value)) continue
      const version = versionRead(i, register, value, work)
      if (own.has(key)) {
        if (version !== null) own.set(key, version)
        continue
      }
      version?.readers.add(i)
      touched.set(key, { found: before?.found ?? version, left: version })
      continue
    }
    const between = own.get(key) ?? null
    own.set(key, between)
    values.set(key, idOf(value))
    if (lastWrites.get(key) !== step) continue
    const version = versionWritten(register, i, value)
    if (between !== null && between !== register.first) between.later.add(version)
    if (before?.left && before.left !== version) before.left.later.add(version)
    touched.set(key, { found: before?.found ?? version, left: version })
  }
  for (const [key, { found, left }] of touched)
    if (found !== null && left !== null) work.registers.get(key)?.touches.push({ transaction: i, found, left })
}

/** The version that a transaction left. Two that write the same value make two versions. */
function versionWritten({ written }: Register, writer: number, value: Edn): Version {
  return getOrInsert(written, writer, () => versionBy(writer, value))
}

/** The version that was read; null if it is ambiguous, aborted or intermediate. */
function versionRead(reader: number, register: Register, value: Edn, work: Work): Version | null {
  const { key } = register
  const { all, initial, writers, edges, misreads } = work
  const says = `T1 read ${key} = ${versionText(value)}`
  const by = writers.get(key)?.get(idOf(value))
  const isFirst = isFirstValue(key, value, initial)
  if (
    by === undefined ||
    (isFirst && by !== null && (by.transaction === reader || all[by.transaction]?.outcome === 'aborted'))
  )
    return firstVersionRead(reader, register, value, work)
  if (by === null || (isFirst && initial !== null)) {
    register.repeated.set(idOf(value), value)
    return null
  }
  if (by.transaction === reader) return null
  const writer = by.transaction
  if (all[writer]?.outcome === 'aborted') {
    misreads.add('G1a', 'G1a', [reader, writer], () => `${says}. T2 had written that, and aborted.`)
    return null
  }
  edges.push({ from: writer, to: reader, kind: 'wr', key, before: value, after: value })
  if (by.isFinal) return versionWritten(register, writer, value)
  misreads.add('G1b', 'G1b', [reader, writer], () => `${says}. T2 had written that, and overwrote it later.`)
  return null
}

/** A value that nobody wrote is the first one, or comes from nowhere. */
function firstVersionRead(reader: number, register: Register, value: Edn, work: Work): Version | null {
  const { key, first } = register
  if (first.value === undefined) {
    first.value = value
    register.firstReader = reader
  }
  if (idOf(first.value) === idOf(value)) return first
  const { firstReader } = register
  const says = `T1 read ${key} = ${versionText(value)}`
  const why =
    firstReader === undefined
      ? `${says}, which nobody wrote. The first value is ${versionText(first.value)}.`
      : `${says}, and T2 read ${versionText(first.value)}: nobody wrote either.`
  work.misreads.add('garbage-read', 'G0', firstReader === undefined ? [reader] : [reader, firstReader], () => why)
  return null
}

/**
 * A transaction finds the version that an earlier one left, or a newer one. Adds these links between versions. If they
 * form a cycle, reports it, removes them and returns false.
 */
function orderVersions(register: Register, order: Order, { all, misreads }: Work): boolean {
  const { key, touches, first, written } = register
  const touching = touches.map(({ transaction }) => all[transaction] as Transaction)
  for (const [a, b] of order === 'realtime' ? realTimePairs(touching) : sessionPairs(touching)) {
    const { left, transaction: earlier } = touches[a] as Register['touches'][number]
    const { found, transaction: later } = touches[b] as Register['touches'][number]
    if (left === found || found === first || left.later.has(found)) continue
    left.later.add(found)
    left.laterByOrder.set(found, [earlier, later])
  }
  if (!orderOf(register).isCyclic) return true
  const { transactions, why } = explainVersionCycle(key, versionLinks([...written.values()]), all, order)
  misreads.add('cyclic-versions', order === 'session' ? 'G-single' : 'G0', transactions, () => why)
  for (const version of [first, ...written.values()])
    for (const next of version.laterByOrder.keys()) version.later.delete(next)
  return false
}

/** The links between written versions, each of which is named by its writer. */
function versionLinks(versions: readonly Version[]): VersionLink[] {
  return versions.flatMap((version) =>
    [...version.later].map((next): VersionLink => {
      const from = version.writer as number
      const to = next.writer as number
      const [earlier, later] = version.laterByOrder.get(next) ?? [to, to]
      return { from, to, kind: 'ww', before: version.value, after: next.value, earlier, later }
    }),
  )
}

/** Sorts the versions topologically. Returns two whose order is unknown, if any, and whether there is a cycle. */
function orderOf({ written }: Register): { pair: Unordered['pair'] | null; isCyclic: boolean } {
  const earlier = new Map<Version, number>()
  for (const version of written.values())
    for (const later of version.later) earlier.set(later, (earlier.get(later) ?? 0) + 1)
  const free = [...written.values()].filter((version) => !earlier.has(version))
  let pair: Unordered['pair'] | null = null
  let placed = 0
  for (let next = free.pop(); next !== undefined; next = free.pop()) {
    const other = free.at(-1)
    if (other !== undefined) pair ??= [next.value ?? null, other.value ?? null]
    placed++
    for (const later of next.later) {
      const left = (earlier.get(later) ?? 0) - 1
      earlier.set(later, left)
      if (left === 0) free.push(later)
    }
  }
  return { pair, isCyclic: placed < written.size }
}

function linkVersions({ key, first, written }: Register, work: Work): void {
  const { edges, misreads, order } = work
  const known = new Set([...written.values()].flatMap(({ later }) => [...later]))
  for (const version of written.values()) if (!known.has(version)) first.later.add(version)
  for (const version of [first, ...written.values()]) {
    const before = version.value ?? null
    const updates = new Set<number>()
    for (const { writer } of version.later) if (writer !== null && version.readers.has(writer)) updates.add(writer)
    const [one, other] = updates
    if (one !== undefined && other !== undefined) {
      const why = `T1 and T2 both read ${key} = ${versionText(before)} and then wrote it: one update was lost.`
      const written = (by: number): Edn => [...version.later].find(({ writer }) => writer === by)?.value ?? null
      const overwrites = [
        { from: one, to: other, kind: 'rw' as const, key, before, after: written(other) },
        { from: other, to: one, kind: 'rw' as const, key, before, after: written(one) },
      ]
      misreads.add('lost-update', 'G-single', [one, other], () => why, overwrites)
    }
    let links = 0
    for (const next of version.later) {
      const { value, writer: to } = next
      if (to === null) continue
      const link = {
        to,
        key,
        before,
        after: value ?? null,
        ...(order !== null && version.laterByOrder.has(next) && { by: order }),
      }
      // A reader of the version already has a wr edge from its writer.
      if (version.writer !== null && !version.readers.has(to)) edges.push({ ...link, from: version.writer, kind: 'ww' })
      for (const from of version.readers) {
        if (from === to || (updates.has(from) && updates.has(to))) continue
        if (++links > MAX_LINKS && edges.length > MANY_EDGES) {
          work.isPartial = true
          break
        }
        edges.push({ ...link, from, kind: 'rw' })
      }
    }
  }
}
