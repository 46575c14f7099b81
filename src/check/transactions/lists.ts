import type { Edn } from '../formats/edn.ts'
import { checkOwnLists } from './own-lists.ts'
import {
  type Dependency,
  type FirstValues,
  idOf,
  type Inference,
  Misreads,
  MANY_EDGES,
  type Transaction,
  versionText,
  type Writer,
  type Writers,
  writersOf,
} from './transaction.ts'

/** One key. Each append creates a version, and the longest list that was read orders them. */
interface List {
  key: string
  writers: ReadonlyMap<unknown, Writer | null>
  /** What it held at first: as given, or else the elements before the first one that somebody appended. */
  first: readonly Edn[]
  longest: readonly Edn[]
  /** The transaction that read the longest list; -1 if none read the key. */
  longestReader: number
  /** The writer of each element of the longest list; null if it is unknown or aborted. */
  order: readonly (number | null)[]
  places: ReadonlyMap<unknown, number>
  /** How many elements come before the first one of an aborted transaction. */
  clean: number
  /** Readers of the whole list; unread appends come after them. */
  lastReaders: Set<number>
  /** Some read is not a prefix of the longest list. */
  isForked: boolean
}

/** The most edges from last readers to one unread append. A store that loses everything would cause millions. */
const MAX_LINKS = 2_000

/**
 * Infers dependencies between transactions over lists. A read shows the earlier appends in order, so the longest read
 * of a key orders all of them (Kingsbury & Alvaro 2020).
 */
export function inferFromLists(all: readonly Transaction[], initial: FirstValues | null): Inference {
  const found = { edges: [] as Dependency[], misreads: new Misreads(), isPartial: false }
  const writers = writersOf(all)
  const lists = listsOf(all, writers, initial)
  const seen = new Set([...lists.values()].flatMap(({ order }) => order))
  for (const list of lists.values()) {
    checkOrder(list, all, found.misreads)
    linkWriters(list, found.edges)
  }
  for (const [reader, { outcome, steps }] of all.entries()) {
    if (outcome !== 'committed') continue
    checkOwnLists(reader, steps, found.misreads)
    for (const { does, key, value } of steps) {
      if (does !== 'read') continue
      const list = lists.get(key) as List
      checkRead({ reader, value, list, all }, found.misreads)
      linkRead({ reader, value, list, all }, found.edges)
    }
  }
  findLostUpdates(all, found.misreads)
  for (const [writer, { outcome, steps }] of all.entries()) {
    if (outcome !== 'committed' && !seen.has(writer)) continue
    for (const { does, key, value } of steps)
      if (does === 'append') linkUnseen(writer, value, lists.get(key) as List, found)
  }
  const assumed = [...lists.values()].flatMap(({ key, first }) =>
    initial !== null || first.length === 0 ? [] : { key, value: [...first] },
  )
  const repeated = [...lists.values()].flatMap(({ key, longest, writers: known }) =>
    longest.flatMap((value) => (known.get(idOf(value)) === null ? { key, value } : [])),
  )
  return { ...found, assumed, misreads: found.misreads.list(), unordered: [], repeated }
}

/** Two transactions read the same list and both appended to it. This needs no later read to show which append came first. */
function findLostUpdates(all: readonly Transaction[], misreads: Misreads): void {
  const updates = new Map<string, { by: number; value: Edn }>()
  for (const [by, { outcome, steps }] of all.entries()) {
    if (outcome !== 'committed') continue
    /** The last read of each key; null once the transaction has appended to it. */
    const reads = new Map<string, readonly Edn[] | null>()
    for (const { does, key, value } of steps) {
      const read = reads.get(key)
      if (read === null) continue
      reads.set(key, does === 'read' ? listIn(value) : null)
      if (does === 'read' || read === undefined) continue
      const before = [...read]
      const version = `${key} ${String(idOf(before))}`
      const first = updates.get(version)
      if (first === undefined) updates.set(version, { by, value })
      else
        misreads.add(
          'lost-update',
          'G-single',
          [first.by, by],
          () => `T1 and T2 both read ${key} = ${versionText(before)} and then appended to it.`,
          [
            { from: first.by, to: by, kind: 'rw', key, before, after: value },
            { from: by, to: first.by, kind: 'rw', key, before, after: first.value },
          ],
        )
    }
  }
}

const listIn = (value: Edn): readonly Edn[] => (Array.isArray(value) ? value : [])
const isAborted = (all: readonly Transaction[], writer: number | undefined): boolean =>
  writer !== undefined && all[writer]?.outcome === 'aborted'

function listsOf(all: readonly Transaction[], writersByKey: Writers, initial: FirstValues | null): Map<string, List> {
  const longest = new Map<string, readonly Edn[]>()
  const readers = new Map<string, number>()
  for (const [reader, { outcome, steps }] of all.entries()) {
    if (outcome !== 'committed') continue
    for (const { does, key, value } of steps) {
      if (does !== 'read' || listIn(value).length < (longest.get(key)?.length ?? 0)) continue
      longest.set(key, listIn(value))
      readers.set(key, reader)
    }
  }
  const lists = new Map<string, List>()
  for (const key of new Set([...longest.keys(), ...writersByKey.keys()])) {
    const writers = writersByKey.get(key) ?? new Map<unknown, Writer>()
    const elements = longest.get(key) ?? []
    const places = new Map<unknown, number>()
    for (const [place, value] of elements.entries()) if (!places.has(idOf(value))) places.set(idOf(value), place)
    const by = elements.map((value) => writers.get(idOf(value))?.transaction)
    const bad = by.findIndex((writer) => isAborted(all, writer))
    const appended = elements.findIndex((value) => writers.has(idOf(value)))
    lists.set(key, {
      key,
      writers,
      first: initial === null ? elements.slice(0, appended === -1 ? undefined : appended) : listIn(initial(key)),
      longest: elements,
      longestReader: readers.get(key) ?? -1,
      order: by.map((writer) => (writer === undefined || isAborted(all, writer) ? null : writer)),
      places,
      clean: bad === -1 ? elements.length : bad,
      lastReaders: new Set(),
      isForked: false,
    })
  }
  return lists
}

/** Reports the elements of a list that were appended less often than they were read. */
function checkElements(
  reader: number,
  elements: readonly Edn[],
  { key, writers, first }: List,
  misreads: Misreads,
): void {
  const seen = new Set<unknown>()
  for (const [place, value] of elements.entries()) {
    const id = idOf(value)
    if (seen.has(id))
      misreads.add(
        'duplicate-elements',
        'G0',
        [reader],
        () => `T1 read ${versionText(value)} more than once in ${key}.`,
      )
    else if (place >= first.length && !writers.has(id))
      misreads.add(
        'garbage-read',
        'G0',
        [reader],
        () => `T1 read ${versionText(value)} in ${key}, which nobody appended.`,
      )
    seen.add(id)
  }
}

/** Reports the anomalies that the longest list shows by itself, and so those of its prefixes. */
function checkOrder(list: List, all: readonly Transaction[], misreads: Misreads): void {
  const { key, writers, longest, order, clean, longestReader } = list
  checkElements(longestReader, longest, list, misreads)
  const next = order.findIndex((writer, place) => place > clean && writer !== null)
  const above = order[next]
  const below = writers.get(idOf(longest[clean] ?? null))?.transaction
  if (typeof above !== 'number' || below === undefined || all[above]?.outcome !== 'committed') return
  const why = `T1 appended ${versionText(longest[next])} to ${key} after ${versionText(longest[clean])} of T2, which aborted.`
  misreads.add('dirty-update', 'G1a', [above, below], () => why)
}

function linkWriters({ key, longest, order }: List, edges: Dependency[]): void {
  let last = -1
  for (const [place, to] of order.entries()) {
    if (to === null) continue
    const from = order[last]
    if (typeof from === 'number' && from !== to)
      edges.push({ from, to, kind: 'ww', key, before: longest[last] as Edn, after: longest[place] as Edn })
    last = place
  }
}

interface ListRead {
  reader: number
  value: Edn
  list: List
  all: readonly Transaction[]
}

function checkRead({ reader, value, list, all }: ListRead, misreads: Misreads): void {
  const { key, writers, first, longest, clean } = list
  const elements = listIn(value)
  const isPrefix = elements.every(
    (element, place) => element === longest[place] || idOf(element) === idOf(longest[place] as Edn),
  )
  const says = (): string => `T1 read ${key} = ${versionText(value)}`
  if (idOf(elements.slice(0, first.length)) !== idOf([...first]))
    misreads.add('garbage-read', 'G0', [reader], () => `${says()}, but it held ${versionText([...first])} at first.`)
  if (!isPrefix) {
    list.isForked = true
    checkElements(reader, elements, list, misreads)
    const readers = [...new Set([reader, list.longestReader])]
    const other = `${versionText([...longest])}, and neither list begins with the other`
    misreads.add('incompatible-order', 'G1a', readers, () => `${says()}. T${readers.length} read ${other}.`)
  }
  const writerOf = (element: Edn): number | undefined => writers.get(idOf(element))?.transaction
  const bad = isPrefix && elements.length <= clean ? undefined : elements.find((one) => isAborted(all, writerOf(one)))
  if (bad !== undefined)
    misreads.add(
      'G1a',
      'G1a',
      [reader, writerOf(bad) as number],
      () => `${says()}. T2 had appended ${versionText(bad)}, and aborted.`,
    )
  const last = writers.get(idOf(elements.at(-1) ?? null))
  if (last === undefined || last === null || last.isFinal || last.transaction === reader) return
  const more = `T2 had appended ${versionText(elements.at(-1))}, and appended to ${key} again later`
  misreads.add('G1b', 'G1b', [reader, last.transaction], () => `${says()}. ${more}.`)
}

function linkRead({ reader, value, list, all }: ListRead, edges: Dependency[]): void {
  const { key, writers, longest, order, places, lastReaders } = list
  const last = listIn(value).at(-1) ?? null
  const writer = writers.get(idOf(last))?.transaction
  // The ww edges already cover a read of the transaction's own append.
  if (writer === reader) return
  if (writer !== undefined && !isAborted(all, writer))
    edges.push({ from: writer, to: reader, kind: 'wr', key, before: last, after: value })
  let next = last === null ? 0 : (places.get(idOf(last)) ?? order.length) + 1
  if (next > order.length) return
  while (next < order.length && (order[next] === null || order[next] === writer)) next++
  const to = order[next]
  if (to === undefined) lastReaders.add(reader)
  else if (to !== null && to !== reader)
    edges.push({ from: reader, to, kind: 'rw', key, before: value, after: longest[next] as Edn })
}

/** An append that was never read comes after all appends that were. */
function linkUnseen(writer: number, value: Edn, list: List, found: Pick<Inference, 'edges' | 'isPartial'>): void {
  const { edges } = found
  const { key, longest, order, places, lastReaders, isForked } = list
  if (isForked || places.has(idOf(value))) return
  const place = order.findLastIndex((by) => by !== null)
  const from = order[place]
  const link = { to: writer, key, after: value }
  if (typeof from === 'number' && from !== writer)
    edges.push({ ...link, from, kind: 'ww', before: longest[place] as Edn })
  let links = 0
  for (const reader of lastReaders) {
    if (++links > MAX_LINKS && edges.length > MANY_EDGES) {
      found.isPartial = true
      break
    }
    if (reader !== writer) edges.push({ ...link, from: reader, kind: 'rw', before: longest as Edn[] })
  }
}
