import type { World } from '../../../../kit/index.ts'
import type { History } from '../../protocol/database/history.ts'
import { outcomeText } from '../../narration/database/words.ts'
import { rulesOf } from '../../protocol/database/database.ts'
import type { DatabaseState } from '../../protocol/database/state.ts'
import { orderOf } from '../../protocol/database/statements/plan.ts'
import { sqlOf } from '../../protocol/database/statements/read.ts'
import { LEVELS } from '../../protocol/database/statements/statement.ts'
import { copyStore } from '../../protocol/database/store/store.ts'
import { execute } from '../../protocol/database/store/transactions.ts'
import { sessionOf } from '../../protocol/database/messages.ts'
import type { Database } from '../../types.ts'
import type { NodeView, RingView } from '../view-types.ts'
import { anomalyIn, viewGraph } from './graph-view.ts'
import { replayAt, sentPlan } from './observe-levels.ts'
import { savedDatabase } from './saved.ts'
import { databaseState, sessionState } from './states.ts'

/** A longer run would take too long to replay after each transaction. The panel *Levels* still does. */
const MOST_REPLAYED = 48
const NOTHING: History = { events: 0, overlap: false, transactions: [], versions: new Map() }

/** A history is immutable, and the ring changes only with it, so the replays run once for each. */
const replays = new WeakMap<History, ReturnType<typeof graphsAtLevels>>()

export function viewRing(world: World<Database>): RingView {
  const state = databaseState(world)
  const history = state === null ? NOTHING : savedDatabase(world).history
  const nodes = nodesOf(world, history)
  const graph = viewGraph(only(history, nodes), world.config.method)
  const isOver = history.overlap && nodes.every((node) => node.state !== 'running')
  if (isOver && !replays.has(history)) replays.set(history, graphsAtLevels(world, history, nodes))
  const levels = replays.get(history) ?? []
  const weaker = levels.findLast(({ anomaly }) => anomaly !== null)
  const prevented = graph.anomaly === null ? (weaker?.anomaly?.name ?? null) : null
  const isAborted = prevented !== null && nodes.some((node) => node.state === 'aborted')
  const named = (text: string): string =>
    text.replaceAll(/T\d\.\d+/g, (id) => nodes.find((node) => node.id === id)?.name ?? id)
  return {
    nodes,
    edges: (isAborted ? (weaker?.edges ?? []) : graph.edges).map((edge) => ({ ...edge, says: edge.says.map(named) })),
    prevented,
    ladder: weaker === undefined ? [] : levels.map(({ level, anomaly }) => ({ level, anomaly: anomaly?.name ?? null })),
    recheck: state !== null && isOver && graph.anomaly !== null ? recheck(world, state, nodes) : null,
  }
}

function nodesOf(world: World<Database>, history: History): NodeView[] {
  const { plan, method } = world.config
  const inCycle = anomalyIn(history, method).cycle?.edges.map(({ from }) => from) ?? []
  return world.ids('client').flatMap((session, i): NodeView[] => {
    const own = history.transactions.filter(({ id }) => sessionOf(id) === session)
    const ofCycle = own.filter(({ id }) => inCycle.includes(id))
    const shown = ofCycle.length > 0 ? ofCycle : own.slice(-1)
    if (shown.length > 0)
      return shown.map(({ id, state }) => ({ id, session, state, name: shown.length > 1 ? id : session }))
    const isUsed = (sessionState(world, session)?.lines.length ?? 0) > 0
    const isShown = i < 2 || isUsed || orderOf(plan).some((step) => step.session === session)
    return isShown ? [{ id: session, session, name: session, state: 'idle' }] : []
  })
}

const only = (history: History, nodes: readonly NodeView[]): History => ({
  ...history,
  transactions: history.transactions.filter(({ id }) => nodes.some((node) => node.id === id)),
})

/** With versions, read uncommitted is the same as read committed, and is left out unless the run uses it. */
function graphsAtLevels(world: World<Database>, history: History, nodes: readonly NodeView[]) {
  const { config } = world
  const { method } = config
  const plan = sentPlan(world)
  if (plan === null || plan.length > MOST_REPLAYED) return []
  const hasWeakest = method === 'locks' || history.transactions.at(-1)?.level === LEVELS[0]
  return LEVELS.slice(hasWeakest ? 0 : 1).map((level) => ({
    level,
    ...viewGraph(only(replayAt(plan, { method, level }, config, world).history, nodes), method),
  }))
}

/** Runs the first query of these transactions again, on a copy of the store. */
function recheck(world: World<Database>, { store }: DatabaseState, nodes: readonly NodeView[]): string | null {
  const [first] = nodes
    .flatMap(({ id, session }) => sessionState(world, session)?.lines.filter((line) => line.transaction === id) ?? [])
    .filter(({ statement }) => ['read', 'find', 'select'].includes(sqlOf(statement)?.type ?? statement.type))
    .toSorted((a, b) => a.at - b.at)
  if (first === undefined || first.outcome === null) return null
  const request = { transaction: 'recheck', alone: true, statement: first.statement }
  const [settled] = execute(copyStore(store), rulesOf(world.config), request)
  const now = settled === undefined ? null : outcomeText(settled.answer)
  return now?.verdict === 'ok' && now.text !== outcomeText(first.outcome).text ? now.text : null
}
