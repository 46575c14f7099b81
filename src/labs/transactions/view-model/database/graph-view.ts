import { commonName, excludes, findCycle, graphOf, groupBy } from '../../../../kit/index.ts'
import { cycleText, edgeText } from '../../narration/database/cycle-words.ts'
import { levelOf } from '../../checks/database/levels.ts'
import { anyDirtyRead, dependencies, type Dependency, type History } from '../../protocol/database/history.ts'
import { LEVELS } from '../../protocol/database/statements/statement.ts'
import type { Method, TransactionId } from '../../protocol/database/store/types.ts'
import type { AnomalyView, EdgeView, GraphView } from '../view-types.ts'

/** More nodes would be unreadable. */
const MOST_NODES = 6

/** The dependency graph of the last transactions. */
export function viewGraph(history: History, method: Method): GraphView {
  const { all, cycle, anomaly: view } = anomalyIn(history, method)
  const isRunning = (id: TransactionId): boolean => isRunningIn(history, id)
  // When not all fit, the cycle and the running transactions are kept.
  const rank = (id: TransactionId): number =>
    cycle?.edges.some(({ from }) => from === id) === true ? 2 : Number(isRunning(id))
  const nodes = history.transactions
    .filter(({ state }) => state !== 'aborted')
    .toSorted((a, b) => rank(a.id) - rank(b.id))
    .slice(-MOST_NODES)
    .map(({ id }) => id)
    // In the order of the columns.
    .toSorted()
  const edges = all.filter(({ from, to }) => nodes.includes(from) && nodes.includes(to))
  const last = cycle?.edges.reduce((a, b) => (b.since >= a.since ? b : a))
  return {
    nodes,
    edges: [...groupBy(edges, ({ from, to }) => `${from} ${to}`).values()].map((of): EdgeView => {
      const { from, to } = of[0] as Dependency
      const isPair = (one: Dependency | undefined): boolean => one?.from === from && one.to === to
      return {
        from,
        to,
        types: of.map(({ kind }) => kind),
        says: of.map(edgeText),
        inCycle: cycle?.edges.some(isPair) === true,
        closes: isPair(last),
      }
    }),
    anomaly: view,
    order: view === null ? serialOrder(nodes, edges) : null,
  }
}

const isRunningIn = ({ transactions }: History, id: TransactionId): boolean =>
  transactions.some((one) => one.id === id && one.state === 'running')

/** The worst cycle, or else a dirty read. Running transactions count as if they committed now. */
export function anomalyIn(history: History, method: Method) {
  const all = dependencies(history, true)
  const cycle = findCycle<Dependency>(graphOf(all))
  const dirty = anyDirtyRead(history)
  const anomaly: AnomalyView | null =
    cycle === null
      ? dirty && { ...dirty, final: true, excludedFrom: 'read committed' }
      : {
          name: commonName(cycle),
          letter: cycle.name,
          says: cycleText(cycle),
          final: !cycle.edges.some(({ from }) => isRunningIn(history, from)),
          excludedFrom: LEVELS.find((level) => excludes(levelOf({ level }, method), cycle, method)) ?? null,
        }
  return { all, cycle, anomaly }
}

/** A topological order of the graph. */
function serialOrder(ids: readonly TransactionId[], edges: readonly Dependency[]): TransactionId[] {
  const order: TransactionId[] = []
  for (let left = ids; left.length > 0; left = left.filter((id) => !order.includes(id))) {
    const next = left.find((id) => !edges.some(({ from, to }) => to === id && left.includes(from)))
    if (next === undefined) return order
    order.push(next)
  }
  return order
}
