import { groupBy } from '../../base/collections/maps.ts'

/**
 * Adya's dependency graph of committed transactions (Generalized Isolation Level Definitions, 2000), as plain data. A cycle
 * means that no serial order explains what the transactions saw; the kinds of its edges give the anomaly its name.
 *
 *     const graph = graphOf([
 *       { from: 'T1', to: 'T2', kind: 'rw', key: 'x' },
 *       { from: 'T2', to: 'T1', kind: 'rw', key: 'y' },
 *     ])
 *     findCycle(graph)?.name // 'G2-item', which the common name for is write skew
 *
 * A monitor asks at each commit only for cycles through that transaction:
 *
 *     findCycle(graph, { through: 'T2', level: 'serializable' })
 */
export interface Edge {
  from: TransactionId
  to: TransactionId
  /**
   * `ww`: `to` wrote the version right after that of `from`. `wr`: `to` read the version that `from` wrote. `rw`: `from` read
   * the version right before the one that `to` wrote. `rt`: `from` had ended before `to` began.
   */
  kind: 'ww' | 'wr' | 'rw' | 'rt'
  /** The row or key. It distinguishes a lost update from other skews. */
  key?: string
  /** The read was a predicate read, and the write changed its result. */
  condition?: boolean
}

export type TransactionId = string | number

/** Edges by the transaction that they begin at. */
export type Graph<E extends Edge = Edge> = ReadonlyMap<TransactionId, readonly E[]>

const CYCLES = ['G0', 'G1c', 'G-single', 'G-nonadjacent', 'G2-item', 'G2'] as const
type CycleName = (typeof CYCLES)[number]
export type AnomalyName = CycleName | 'G1a' | 'G1b'

export interface Anomaly {
  /**
   * `G0`: only ww. `G1a`: read from an aborted transaction. `G1b`: read a value that its writer replaced. `G1c`: ww and wr.
   * `G-single`: one rw. `G-nonadjacent`: several rw, none right after another. `G2-item`: any others, `G2` if a condition is
   * among them.
   */
  name: AnomalyName
  /** An rw edge comes from a predicate read. */
  condition: boolean
  /** It needs an rt edge, so it breaks only strict serializability. */
  realTime: boolean
  /** It needs the order within one process, so it breaks only strong-session levels and strict serializability. */
  session?: boolean
}

export interface Cycle<E extends Edge = Edge> extends Anomaly {
  name: CycleName
  /** In order: each edge begins where the previous one ends. */
  edges: readonly E[]
}

type CycleKind = Anomaly & { name: CycleName }

/** All kinds of cycles, the worst first. */
export const KINDS: readonly CycleKind[] = [false, true].flatMap((realTime) =>
  CYCLES.flatMap((name) =>
    (name === 'G2-item' ? [false] : name === 'G2' ? [true] : [false, true]).map((condition) => ({
      name,
      condition,
      realTime,
    })),
  ),
)

export const LEVELS = [
  'read-uncommitted',
  'read-committed',
  'strong-session-read-committed',
  'repeatable-read',
  'snapshot-isolation',
  'strong-session-snapshot-isolation',
  'serializable',
  'strong-session-serializable',
  'strict-serializable',
] as const
export type IsolationLevel = (typeof LEVELS)[number]

/** With locks, repeatable read locks rows and no conditions. With versions, it is snapshot isolation. */
export type Method = 'locks' | 'versions'

/** A strong-session level adds the order within each process to another level (Daudjee & Salem 2004, 2006). */
const SESSION = 'strong-session-'

/** Whether a level promises that this never happens. */
export function excludes(level: IsolationLevel, anomaly: Anomaly, method: Method = 'locks'): boolean {
  const { name, condition, realTime } = anomaly
  if (level === 'strict-serializable') return true
  if (level.startsWith(SESSION))
    return excludes(level.slice(SESSION.length) as IsolationLevel, { ...anomaly, session: false }, method)
  if (realTime || anomaly.session === true) return false
  if (level === 'serializable' || name === 'G0') return true
  if (level === 'read-uncommitted') return false
  if (name === 'G1a' || name === 'G1b' || name === 'G1c') return true
  if (level === 'read-committed') return false
  if (level === 'repeatable-read' && method === 'locks') return !condition
  return name === 'G-single' || name === 'G-nonadjacent'
}

export const graphOf = <E extends Edge>(edges: Iterable<E>): Graph<E> => groupBy(edges, ({ from }) => from)

export interface Search {
  /** Only cycles through this transaction. Its newest edges can close no others. */
  through?: TransactionId
  /** Only cycles that this level excludes. The default is `serializable`. */
  level?: IsolationLevel
  method?: Method
}

/** The worst cycle, and the shortest of its kind. Null if there is none. */
export function findCycle<E extends Edge>(graph: Graph<E>, search: Search = {}): Cycle<E> | null {
  const { level = 'serializable', method, through } = search
  if (graph.size < 2) return null
  for (const kind of KINDS) {
    if (!excludes(level, kind, method)) continue
    const edges = shortestCycle(graph, kind, through)
    if (edges !== null) return { ...nameOf(edges), edges }
  }
  return null
}

/** Classifies a cycle. */
export function nameOf(edges: readonly Edge[]): Pick<Cycle, 'name' | 'condition' | 'realTime'> {
  const reads = edges.filter(({ kind }) => kind === 'rw')
  const condition = reads.some((edge) => edge.condition === true)
  const realTime = edges.some(({ kind }) => kind === 'rt')
  const isAdjacent = edges.some(({ kind }, i) => kind === 'rw' && edges.at(i - 1)?.kind === 'rw')
  if (reads.length === 0) return { name: edges.some(({ kind }) => kind === 'wr') ? 'G1c' : 'G0', condition, realTime }
  if (reads.length === 1) return { name: 'G-single', condition, realTime }
  return { name: isAdjacent ? (condition ? 'G2' : 'G2-item') : 'G-nonadjacent', condition, realTime }
}

/** The name that people use, where there is one. */
export function commonName({ name, condition, edges }: Cycle): string {
  const keys = new Set(edges.flatMap(({ kind, key }) => (kind === 'rt' ? [] : [key])))
  const isOneKey = keys.size === 1 && !keys.has(undefined)
  if (name === 'G0') return 'dirty write'
  if (name === 'G1c') return 'circular information flow'
  if (condition) return 'phantom'
  if (name === 'G-nonadjacent') return 'long fork'
  if (name !== 'G-single') return 'write skew'
  if (isOneKey && edges.some(({ kind }) => kind === 'ww')) return 'lost update'
  return isOneKey && edges.some(({ kind }) => kind === 'wr') ? 'non-repeatable read' : 'read skew'
}

/** A path, as a linked list from its last edge back to its first. */
interface Path<E extends Edge> {
  edge: E
  before: Path<E> | null
  length: number
  state: number
}

/**
 * The shortest cycle of a kind, by breadth-first search. If the graph has a worse kind, the result may be of that kind;
 * `nameOf` classifies it.
 */
export function shortestCycle<E extends Edge>(graph: Graph<E>, kind: CycleKind, through?: TransactionId): E[] | null {
  let best = null as Path<E> | null
  for (const first of beginnings(graph, kind, through)) {
    best = wayBack(graph, kind, first, best?.length ?? Infinity) ?? best
    if (best?.length === 2) break
  }
  const edges: E[] = []
  for (let path = best; path !== null; path = path.before) edges.push(path.edge)
  return best === null ? null : edges.toReversed()
}

/** An edge that every cycle of the kind has. G2-item and G2 have two of them in a row. */
const FIRST = { G0: 'ww', G1c: 'wr', 'G-single': 'rw', 'G-nonadjacent': 'rw', 'G2-item': 'rw', G2: 'rw' } as const

function* beginnings<E extends Edge>(graph: Graph<E>, kind: CycleKind, through?: TransactionId): Generator<Path<E>> {
  const isTwice = through === undefined && (kind.name === 'G2-item' || kind.name === 'G2')
  for (const edges of through === undefined ? graph.values() : [graph.get(through) ?? []]) {
    for (const edge of edges) {
      const state = nextState(kind, 0, edge)
      if (state === null || (through === undefined && edge.kind !== FIRST[kind.name])) continue
      const first = { edge, before: null, length: 1, state }
      if (!isTwice) yield first
      else
        for (const second of graph.get(edge.to) ?? [])
          if (second.kind === 'rw' && nextState(kind, state, second) !== null)
            yield { edge: second, before: first, length: 2, state }
    }
  }
}

/** The shortest extension that closes a cycle, if it is below the limit. */
function wayBack<E extends Edge>(graph: Graph<E>, kind: CycleKind, begun: Path<E>, limit: number): Path<E> | null {
  const first = begun.before ?? begun
  const home = first.edge.from
  if (begun.edge.to === home) return begun.length < limit ? begun : null
  const seen = [new Set([first.edge.to]), new Set([first.edge.to])]
  const queue = [begun]
  for (const path of queue) {
    if (path.length + 1 >= limit) return null
    for (const edge of graph.get(path.edge.to) ?? []) {
      const state = nextState(kind, path.state, edge)
      if (state === null || seen[state]?.has(edge.to) === true) continue
      const longer = { edge, before: path, length: path.length + 1, state }
      if (edge.to === home) {
        if (kind.name !== 'G-nonadjacent' || state + first.state < 2) return longer
        continue
      }
      seen[state]?.add(edge.to)
      queue.push(longer)
    }
  }
  return null
}

/**
 * The state of a path after this edge: for `G-single` whether it has used its rw edge, for `G-nonadjacent` whether this
 * edge is rw. Null if the edge is not allowed.
 */
export function nextState({ name, condition, realTime }: CycleKind, state: number, edge: Edge): 0 | 1 | null {
  const { kind } = edge
  if ((kind === 'rt' && !realTime) || (kind === 'wr' && name === 'G0')) return null
  if (kind !== 'rw') return name === 'G-single' && state === 1 ? 1 : 0
  if (name === 'G0' || name === 'G1c' || (edge.condition === true && !condition)) return null
  if (name !== 'G-single' && name !== 'G-nonadjacent') return 0
  return state === 1 ? null : 1
}
