import { ednText } from '../formats/edn.ts'
import { type Anomaly, commonName, excludes, type IsolationLevel, LEVELS, nameOf } from './graph.ts'
import {
  type Dependency,
  type Misread,
  type MisreadName,
  type Order,
  type Step,
  type Transaction,
  versionText,
} from './transaction.ts'

export interface Finding {
  /** The name used by Adya and Elle: `G-single`, `G1a`, `lost-update`, `G-single-realtime`, `G-single-process`. */
  name: string
  /** The name that people use: `read skew`. */
  common: string
  /** The explanation of an anomaly that is not a cycle; otherwise null. */
  why: string | null
  /** How often it occurred. One example is given. For cycles it is 1, because only the shortest is searched for. */
  count: number
  /** Called T1, T2 and so on. */
  transactions: Shown[]
  /** The cycle: from each transaction to the next, and from the last to the first. */
  edges: { from: string; to: string; kind: Dependency['kind'] | 'process'; key: string | null; why: string }[]
  /** The levels that exclude it. */
  excludedBy: IsolationLevel[]
}

/** A transaction, formatted for display. */
export interface Shown {
  name: string
  process: string
  lines: Transaction['lines']
  outcome: Transaction['outcome']
  steps: string[]
}

const MISREADS: Readonly<Record<MisreadName, string>> = {
  G1a: 'aborted read',
  G1b: 'intermediate read',
  internal: 'a transaction contradicts itself',
  'future-read': 'a read of a later write',
  'garbage-read': 'a value from nowhere',
  'duplicate-elements': 'one write, done twice',
  'incompatible-order': 'two orders of the same writes',
  'dirty-update': 'an update of aborted data',
  'lost-update': 'lost update',
  'cyclic-versions': 'an old value came back',
}

export function findingOfMisread(misread: Misread, all: readonly Transaction[], order: Order | null): Finding {
  const { name, like, transactions, why, count } = misread
  return {
    name,
    common: MISREADS[name],
    why,
    count,
    ...parts(transactions, misread.edges, all),
    excludedBy: levelsAgainst({ name: like, condition: false, ...needs(order) }),
  }
}

/** The cycle begins with the transaction that comes first in the file. */
export function findingOfCycle(
  cycle: readonly Dependency[],
  all: readonly Transaction[],
  order: Order | null,
): Finding {
  const start = cycle.reduce((first, { from }, i) => (from < (cycle[first] as Dependency).from ? i : first), 0)
  const edges = [...cycle.slice(start), ...cycle.slice(0, start)]
  const kind = { ...nameOf(edges), ...needs(order) }
  const common = commonName({ ...kind, edges })
  // Versions are ordered by sessions only from snapshot isolation upwards.
  const needsSnapshots =
    (kind.name === 'G0' || kind.name === 'G1c') && edges.some((edge) => edge.kind !== 'rt' && edge.by === 'session')
  return {
    name: order === null ? kind.name : `${kind.name}-${order === 'session' ? 'process' : 'realtime'}`,
    common: order === null ? common : ORDERED_NAMES[order](kind.name === 'G-single' ? null : common),
    why: null,
    count: 1,
    ...parts(
      edges.map(({ from }) => from),
      edges,
      all,
    ),
    excludedBy: levelsAgainst(needsSnapshots ? { ...kind, name: 'G-single' } : kind),
  }
}

const needs = (order: Order | null) => ({ realTime: order === 'realtime', session: order === 'session' })

/** The common name of a cycle that needs an order; null stands for a cycle with one `rw` edge. */
const ORDERED_NAMES = {
  realtime: (common: string | null) => (common === null ? 'stale read' : `${common} in real time`),
  session: (common: string | null) => `${common ?? 'stale read'} within a session`,
}

const levelsAgainst = (anomaly: Anomaly): IsolationLevel[] => LEVELS.filter((level) => excludes(level, anomaly))

function parts(
  places: readonly number[],
  edges: readonly Dependency[],
  all: readonly Transaction[],
): Pick<Finding, 'transactions' | 'edges'> {
  const nameAt = (place: number): string => `T${places.indexOf(place) + 1}`
  const keys = new Set(edges.map(({ key }) => key))
  return {
    transactions: places.map((place) => {
      const { process, lines, outcome, steps } = all[place] as Transaction
      const shown = steps.length > MAX_STEPS && keys.size > 0 ? steps.filter(({ key }) => keys.has(key)) : steps
      const more = steps.length - shown.slice(0, MAX_STEPS).length
      const texts = shown.slice(0, MAX_STEPS).map(stepText)
      return { name: nameAt(place), process, lines, outcome, steps: more > 0 ? [...texts, `${more} more`] : texts }
    }),
    edges: edges.map((edge) => ({
      from: nameAt(edge.from),
      to: nameAt(edge.to),
      kind: edge.kind === 'rt' && edge.by === 'session' ? 'process' : edge.kind,
      key: edge.key ?? null,
      why: proof(edge, nameAt(edge.from), nameAt(edge.to), all),
    })),
  }
}

const MAX_STEPS = 8

function stepText({ does, key, value }: Step): string {
  if (does === 'append') return `append ${ednText(value)} to ${key}`
  return `${does} ${key} = ${versionText(value)}`
}

function proof(edge: Dependency, from: string, to: string, all: readonly Transaction[]): string {
  const text = plainProof(edge, from, to, all)
  if (edge.by === undefined || edge.kind === 'rt') return text
  return `${text}, ${edge.by === 'session' ? 'by the order within a process' : 'by real time'}`
}

function plainProof(
  { kind, key, before, after, ...edge }: Dependency,
  from: string,
  to: string,
  all: readonly Transaction[],
): string {
  if (kind === 'rt' && edge.by === 'session') return `process ${all[edge.from]?.process} ran ${from} before ${to}`
  if (kind === 'rt') {
    const ended = all[edge.from]?.lines[1]
    const began = all[edge.to]?.lines[0]
    return `${from} had ended (line ${ended}) before ${to} began (line ${began})`
  }
  const isList = all[edge.to]?.steps.some(({ does }) => does === 'append') === true || Array.isArray(after)
  if (kind === 'wr')
    return isList
      ? `${to} read ${key} = ${versionText(after)}, with ${from}’s ${versionText(before)}`
      : `${to} read ${from}’s ${key} = ${versionText(after)}`
  if (kind === 'ww')
    return isList
      ? `${to} appended ${versionText(after)} to ${key} after ${from}’s ${versionText(before)}`
      : `${to}’s ${key} = ${versionText(after)} is newer than ${from}’s ${versionText(before)}`
  return `${from} read ${key} = ${versionText(before)}, ${isList ? 'without' : 'which is older than'} ${to}’s ${versionText(after)}`
}
