import {
  acts,
  capitalize,
  type ChoiceOption,
  type Control,
  type ControlContext,
  type Controls,
  deciding,
  type Effect,
  type Micros,
  ms,
  replays,
  who,
} from '../../../../kit/index.ts'
import type { TransactionsConfig } from '../../protocol/config.ts'
import { type Level, LEVELS } from '../../protocol/database/statements/statement.ts'
import type { DatabaseView } from '../view-types.ts'
import { exampleOf, EXAMPLES } from './examples.ts'
import { runNext } from './run-next.ts'

const METHODS = { versions: 'Row versions, as in PostgreSQL', locks: 'Locks, as in SQL Server' }

/** Chooses the statements and their isolation, and offers the next thing to do. */
export function databaseControls(database: DatabaseView, context: ControlContext): Controls {
  const examples: ChoiceOption[] = EXAMPLES.map(({ name, story, plan, schema, level, method = 'versions' }) => ({
    value: name,
    label: name,
    title: story,
    begin: { config: { plan, schema, level, method, rows: 'x = 100', overrideLevel: false, trigger: false } },
  }))
  const levels = LEVELS.map((level) => ({
    value: level,
    label: capitalize(level),
    title: verdictAt(level, database),
    ...replayAt(level, database, context.at),
  }))
  const methods = Object.entries(METHODS).map(([method, label], i) => ({
    value: method,
    label,
    on: method === database.method,
    startsGroup: i === 0,
    ...replays({ method }),
  }))
  const again = { value: 'again', label: 'Start over', on: null, startsGroup: true, begin: {} }
  const example = exampleOf(context.world.config as TransactionsConfig)?.name ?? ''
  return [
    { type: 'menu', id: 'example', label: 'Example', value: example, options: [...examples, again] },
    { id: 'edit-sql', label: 'Edit SQL', hasDialog: true, inputs: { editor: 'open' } },
    {
      ...deciding('menu', 'level', 'Isolation level'),
      short: 'Isolation',
      value: database.level,
      options: [...levels, ...methods],
    },
    ...victims(database),
    nextAction(database, context),
  ]
}

/** A deadlock lasts only with `keepDeadlocks`. */
const victims = ({ sessions }: DatabaseView): Control[] =>
  sessions
    .filter(({ isDeadlocked }) => isDeadlocked)
    .map(({ id }) => ({
      id: `abort-${id.toLowerCase()}`,
      label: `Abort ${id}`,
      place: 'more',
      ...acts('db', { type: 'victim', session: id }),
    }))

/** The result of the same statements at a level, once it is known. */
function verdictAt(level: Level, { ring: { ladder } }: DatabaseView): string | undefined {
  const step = ladder.find((one) => one.level === level)
  const worst = ladder.findLast(({ anomaly }) => anomaly !== null)?.anomaly
  return step && (step.anomaly ? `allows this ${step.anomaly}` : `prevents this ${worst}`)
}

/** A longer run is not played again, but shown at its end. */
const SHORT_RUN = ms(400)

/** Runs the same statements in the same order at another level. */
function replayAt(level: Level, { lines, sessions, planNamesLevels }: DatabaseView, at: Micros): Effect {
  const isOver = lines.length > 0 && sessions.every(({ next, busy }) => next.length === 0 && !busy)
  const rewinds = isOver && sessions.some(({ planned }) => planned > 0) && at < SHORT_RUN
  const config = { level, overrideLevel: planNamesLevels }
  return { begin: { config, replay: true, ...(rewinds && { rewind: true, until: 'the plan has run' }) } }
}

/** Runs the next planned statement; at the end of the plan, replays it at the level that prevents its anomaly. */
function nextAction(database: DatabaseView, { at, mayBegin }: ControlContext): Control {
  const { sessions, turn, graph, level } = database
  const session = sessions.find(({ id }) => id === turn)
  const pause =
    session !== undefined && session.status !== 'up' && `${who(session.id)} is next, but is ${session.status}`
  if (!mayBegin || sessions.some(({ next, busy }) => next.length > 0 || busy))
    return {
      id: 'run-next',
      label: 'Run next',
      primary: true,
      advances: true,
      ...(session === undefined || pause
        ? { disabled: pause || 'No session can run a statement now' }
        : { title: `${turn}: ${session.next[0]?.text}`, commands: [runNext(session)] }),
    }
  const cure = graph.anomaly?.final === true ? graph.anomaly.excludedFrom : null
  // The button holds only three words.
  const label = `${cure === 'serializable' ? 'Replay as' : 'Use'} ${cure}`
  return cure === null || cure === level
    ? { id: 'start-over', label: 'Start over', primary: true, begin: {} }
    : { id: 'replay', label, primary: true, advances: true, ...replayAt(cure, database, at) }
}
