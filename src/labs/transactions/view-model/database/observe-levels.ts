import type { World, Versioned } from '../../../../kit/index.ts'
import { emptyHistory, initialRows, remember } from '../../protocol/database/history.ts'
import { outcomeText, rowText, shownText } from '../../narration/database/words.ts'
import type { TransactionsConfig } from '../../protocol/config.ts'
import { committedTuples } from '../../protocol/database/store/heap.ts'
import { openStore } from '../../protocol/database/store/store.ts'
import { METHODS, type Rules } from '../../protocol/database/store/types.ts'
import { replay } from '../../protocol/database/replay.ts'
import type { StatementOrder } from '../../protocol/database/statements/plan.ts'
import { statementProblem } from '../../protocol/database/statements/read.ts'
import { type Answer, LEVELS } from '../../protocol/database/statements/statement.ts'
import type { Database } from '../../types.ts'
import type { LevelView } from '../view-types.ts'
import { anomalyIn } from './graph-view.ts'
import { sessionState } from './states.ts'
import { valueOf } from './rows-view.ts'

/** Replays the run's statements at every level with both methods. Empty if the run cannot be replayed. */
export function levelsOf(world: World<Database>): readonly LevelView[] {
  const plan = sentPlan(world)
  if (plan === null) return []
  return METHODS.flatMap((method) => LEVELS.map((level) => viewLevel(plan, { method, level }, world)))
}

/** The statements of the run in the order they were sent; null if the run cannot be replayed. */
export function sentPlan(world: World<Database>): StatementOrder | null {
  const sessions = world.ids('client').map((session) => ({ session, state: sessionState(world, session) }))
  if (sessions.some(({ state }) => state?.replayable !== true)) return null
  const sent = sessions
    .flatMap(({ session, state }) => (state?.lines ?? []).map(({ statement, at }) => ({ session, statement, at })))
    .filter(({ statement }) => statementProblem(statement) === null)
    .toSorted((a, b) => a.at - b.at)
  // Serializable may abort a transaction as late as its commit, so open ones are committed.
  const commits = sessions.flatMap(({ session, state }) =>
    state?.open?.over === false ? [{ session, statement: { type: 'commit' } } as const] : [],
  )
  return [...sent, ...commits]
}

type Isolation = Pick<Rules, 'method' | 'level'>

export function replayAt(plan: StatementOrder, isolation: Isolation, config: TransactionsConfig, run?: Versioned) {
  const rules = { ...isolation, overrideLevel: true, trigger: config.trigger }
  const { store, turns, events } = replay(plan, rules, config, run)
  return { store, turns, history: remember(emptyHistory(initialRows(openStore(config, run))), events, plan.length) }
}

function viewLevel(plan: StatementOrder, rules: Isolation, world: World<Database>): LevelView {
  const { store, turns, history } = replayAt(plan, rules, world.config, world)
  const answers = turns
    .flatMap((turn) => turn.answers)
    .filter(({ answer }) => answer.type !== 'aborted' || answer.why !== 'over')
  return {
    method: rules.method,
    level: rules.level,
    anomaly: anomalyIn(history, rules.method).anomaly?.name ?? null,
    aborted: answers.filter(({ answer }) => answer.type === 'aborted').map(({ transaction }) => transaction),
    rows: committedTuples(store)
      .map((tuple) => `${rowText(tuple.key)} = ${valueOf(store, tuple)}`)
      .join(', '),
    steps: answers.map(
      ({ step, transaction, statement, answer }) =>
        `${transaction || plan[step]?.session}: ${shownText(statement)}${answerText(answer)}`,
    ),
  }
}

const answerText = (answer: Answer): string => (answer.type === 'done' ? '' : ` → ${outcomeText(answer).text}`)
