import { getOrInsert } from '../../base/collections/maps.ts'
import { type Edge, type Graph, graphOf, type KINDS, nextState, type TransactionId } from './graph.ts'

/**
 * The edges that can lie on a cycle of this kind, found in one pass as strongly connected components (Tarjan 1972).
 * Most graphs have none, and a search from each edge would take one pass per edge.
 */
export function cyclicPart<E extends Edge>(graph: Graph<E>, wanted: (typeof KINDS)[number]): Graph<E> {
  // The state of G-single never resets, so its cycles are found as G-nonadjacent.
  const kind = wanted.name === 'G-single' ? { ...wanted, name: 'G-nonadjacent' as const } : wanted
  const places = new Map<TransactionId, number>()
  const place = (id: TransactionId): number => getOrInsert(places, id, () => places.size)
  // A node is a transaction paired with the path state of `nextState`, if the kind needs one.
  const states = kind.name === 'G-nonadjacent' ? 2 : 1
  const ways: { to: number; edge: E }[][] = []
  for (const [from, edges] of graph) {
    for (let state = 0; state < states; state++) {
      const node = states * place(from) + state
      const list: { to: number; edge: E }[] = []
      for (const edge of edges) {
        const next = nextState(kind, state, edge)
        if (next !== null) list.push({ to: states * place(edge.to) + next, edge })
      }
      ways[node] = list
    }
  }
  const components = componentsOf(ways, states * places.size)
  const kept = new Set<E>()
  for (const [node, list] of ways.entries())
    for (const { to, edge } of list ?? []) if (components[node] === components[to]) kept.add(edge)
  return graphOf(kept)
}

/** For each node the number of its strongly connected component. */
function componentsOf(ways: readonly (readonly { to: number }[] | undefined)[], count: number): Int32Array {
  const component = new Int32Array(count).fill(-1)
  const order = new Int32Array(count)
  const lowest = new Int32Array(count)
  const next = new Int32Array(count)
  const open: number[] = []
  const path: number[] = []
  let visited = 0
  let found = 0
  const enter = (node: number): void => {
    order[node] = lowest[node] = ++visited
    open.push(node)
    path.push(node)
  }
  const leave = (node: number): void => {
    path.pop()
    const parent = path.at(-1)
    if (parent !== undefined) lowest[parent] = Math.min(lowest[parent] as number, lowest[node] as number)
    if (lowest[node] !== order[node]) return
    for (let last = open.pop(); last !== undefined; last = open.pop()) {
      component[last] = found
      if (last === node) break
    }
    found++
  }
  for (let root = 0; root < count; root++) {
    if (order[root] !== 0) continue
    enter(root)
    for (let node = path.at(-1); node !== undefined; node = path.at(-1)) {
      const way = ways[node]?.[next[node] as number]
      next[node] = (next[node] as number) + 1
      if (way === undefined) leave(node)
      else if (order[way.to] === 0) enter(way.to)
      else if (component[way.to] === -1) lowest[node] = Math.min(lowest[node] as number, order[way.to] as number)
    }
  }
  return component
}
