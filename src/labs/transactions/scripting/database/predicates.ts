import { byPattern, commonName, findCycle, graphOf, type Predicate, type World } from '../../../../kit/index.ts'
import { committedValue } from '../../view-model/database/rows-view.ts'
import { savedDatabase } from '../../view-model/database/saved.ts'
import { since3 } from '../../legacy/versions.ts'
import { databaseState, sessionState } from '../../view-model/database/states.ts'
import { sessionOf } from '../../protocol/database/messages.ts'
import { dependencies, emptyHistory } from '../../protocol/database/history.ts'
import { planOf } from '../../protocol/database/statements/plan.ts'
import { waitsFor } from '../../protocol/database/store/locks.ts'
import type { Database } from '../../types.ts'
import { outcomeText } from '../../narration/database/words.ts'

/** As `commonName` calls them. */
const ANOMALIES = [
  'dirty write',
  'circular information flow',
  'lost update',
  'non-repeatable read',
  'read skew',
  'long fork',
  'write skew',
  'phantom',
]

/** The conditions that scenarios of the database can test. */
export const predicates: readonly Predicate<Database>[] = byPattern({
  'row KEY is VALUE': {
    says: 'Its committed value. `gone`: there is no such row.',
    holds: (world, [row, value]) => String(committed(world, row) ?? 'gone') === value,
  },
  'KEY + KEY is below VALUE': {
    says: 'The sum of two committed values.',
    holds(world, [one, other, value]) {
      const values = [one, other].map((row) => committed(world, row))
      return (
        values.every((each) => typeof each === 'number') &&
        (values[0] as number) + (values[1] as number) < Number(value)
      )
    },
  },
  'CLIENT waits for CLIENT': {
    says: 'A session’s statement waits for the transaction of another one.',
    holds: (world, [waiting, other]) => waitsOf(world, waiting).includes(other),
  },
  'CLIENT waits': {
    says: 'A session’s statement waits for another transaction.',
    holds: (world, [session]) => waitsOf(world, session).length > 0,
  },
  'CLIENT locks KEY': {
    says: 'The session’s transaction holds a lock on the row, to read it or to write it.',
    holds: (world, [session, row]) =>
      databaseState(world)?.store.locks.some(({ by, key }) => key === row && sessionOf(by) === session) === true,
  },
  'the plan has run': {
    says: 'Each session has had the answers to all its planned statements.',
    holds: (world) =>
      world.ids('client').every((id) => {
        const state = sessionState(world, id)
        return state?.current === null && state.next >= planOf(world.config.plan, id).length
      }),
  },
  'the history shows WORD': {
    says: 'The worst cycle in the dependencies of the last transactions that committed since the database started.',
    words: ANOMALIES,
    noted: true,
    holds(world, [name]) {
      const cycle = findCycle(graphOf(dependencies(databaseState(world)?.history ?? emptyHistory([]))))
      return cycle !== null && commonName(cycle) === name
    },
  },
  'OPERATION returned VALUE': {
    says: 'The answer to a statement: "x = 100, y = 50", "no row", done; to SQL also "count = 2", "UPDATE 1".',
    holds(_world, [id, value], seen) {
      const told = seen.outcome(id).outcome
      return told !== null && outcomeText(told).text === value
    },
  },
  'OPERATION succeeded': {
    says: 'The database has run the statement.',
    holds: (_world, [id], seen) => ['rows', 'done', 'result'].includes(seen.outcome(id).outcome?.type ?? ''),
  },
  'OPERATION was aborted': {
    says: 'The database has rolled the transaction back.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'aborted',
  },
})

function committed(world: World<Database>, key: string) {
  const unsynced = since3.waitsForDisk(world) ? null : databaseState(world)
  return committedValue((unsynced ?? savedDatabase(world)).store, key)
}

function waitsOf(world: World<Database>, session: string): readonly string[] {
  const store = databaseState(world)?.store
  const wait = store?.waits.find(({ by }) => sessionOf(by) === session)
  return store === undefined || wait === undefined ? [] : waitsFor(store, wait.by).map(sessionOf)
}
