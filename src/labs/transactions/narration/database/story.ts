import {
  type Event,
  findCycle,
  graphOf,
  listOf,
  names,
  type ProcessId,
  say,
  type Sentence,
  who,
  type World,
} from '../../../../kit/index.ts'
import { cycleText } from './cycle-words.ts'
import { sessionOf } from '../../protocol/database/messages.ts'
import type { DatabaseNote } from '../../protocol/database/notes.ts'
import { SKIPPED } from '../../protocol/database/statements/computed.ts'
import { sqlOf } from '../../protocol/database/statements/read.ts'
import { viewRing } from '../../view-model/database/ring-view.ts'
import { databaseState, sessionState } from '../../view-model/database/states.ts'
import { dependencies } from '../../protocol/database/history.ts'
import type { DatabaseOutcome } from '../../protocol/database/state.ts'
import type { Abort } from '../../protocol/database/statements/statement.ts'
import type { TransactionEvent, TransactionId } from '../../protocol/database/store/types.ts'
import type { Database } from '../../types.ts'
import { ABORTS, isRoutine, operationText, outcomeText, preventedText, shownText } from './words.ts'

/** The sentences of the database. Crashes and cuts are described in the same way for all labs. */
export function story(event: Event<Database>, world: World<Database>): Sentence | null {
  if (event.type === 'invoked') return say(`${who(event.process)}: ${operationText(event.what)}`, [event.process])
  if (event.type === 'completed') return tellOutcome(event.process, event.outcome, world)
  return event.type === 'noted' ? tellNote(event.note, world) : null
}

function tellNote(note: DatabaseNote, world: World<Database>): Sentence | null {
  switch (note.type) {
    case 'did':
      return tellAnomaly(note.deeds, world)
    case 'waits':
      return {
        ...say(
          `${who(note.by)} waits for ${names(note.on)}: ${shownText(note.statement)}`,
          sessions(note.by, ...note.on),
        ),
        brief: `${who(note.by)} met a lock`,
      }
    case 'goesOn':
      return say(`${who(note.by)} continues: ${shownText(note.statement)}`, sessions(note.by))
    case 'aborts':
      return {
        ...say(abortText(note.by, note.why, note.because), sessions(note.by), 'bad'),
        brief: `${who(note.by)} was aborted: ${ABORTS[note.why]}`,
        isTurn: true,
      }
    case 'opened':
      if (!note.again) return null
      return say('The database restarts from its disk. Open transactions are rolled back.', ['db'])
  }
}

/** A transaction that commits may complete a cycle of dependencies. */
function tellAnomaly(events: readonly TransactionEvent[], world: World<Database>): Sentence | null {
  const done = events.find(({ type }) => type === 'committed')
  const history = databaseState(world)?.history
  if (done === undefined || history === undefined || !history.overlap) return null
  const cycle = findCycle(graphOf(dependencies(history)), { through: done.by })
  return cycle === null ? null : say(cycleText(cycle), sessions(...cycle.edges.map(({ from }) => from)), 'bad')
}

/** Why a transaction was aborted, and because of which other one. */
export const abortText = (by: TransactionId, why: Abort, because: TransactionId | null): string =>
  ({
    deadlock: `${who(by)} is aborted: deadlock. It would wait for a transaction that waits for it`,
    changed: `${who(by)} is aborted: ${who(because ?? 'another')} changed the row after ${who(by)} took its snapshot`,
    dangerous: `${who(by)} is aborted: its conflict with ${who(because ?? 'another')} could break serializability`,
    error: `${who(by)} is aborted: its statement failed`,
    lost: `${who(by)} was rolled back by a crash or a broken connection`,
    over: `${who(by)} was aborted before`,
  })[why]

function tellOutcome(session: ProcessId, outcome: DatabaseOutcome, world: World<Database>): Sentence | null {
  const { text, verdict } = outcomeText(outcome)
  const line = sessionState(world, session)?.lines.findLast((one) => one.outcome === outcome)
  const type = line && (sqlOf(line.statement)?.type ?? line.statement.type)
  const hasEnded = type === 'commit' || outcome.type === 'aborted'
  const prevented = hasEnded ? preventedText(viewRing(world), levelIn(world)) : null
  if (prevented !== null) return say(prevented, [session], 'good')
  if (outcome.type === 'result' && outcome.tag === SKIPPED)
    return say(`${who(session)} has counted too few, and skips the statement`, [session])
  if (outcome.type === 'unknown')
    return say(`${who(session)} cannot tell whether the transaction counts`, [session], 'bad')
  if (line === undefined || !isRoutine(outcome))
    return say(`${who(session)} gets: ${text}`, [session], verdict === 'ok' ? 'plain' : 'bad')
  if (type === 'begin') return say(`${who(session)} begins a transaction`, [session])
  if (type === 'commit') return say(`${who(session)} commits, and releases its locks`, [session])
  if (type === 'rollback') return say(`${who(session)} rolls back`, [session])
  const history = databaseState(world)?.history
  // The database may have crashed while its answer was on the way.
  if (history === undefined) return say(`${who(session)} gets the answer that was sent before the crash`, [session])
  const rows = [...history.versions]
    .filter(([, all]) => all.at(-1)?.by === line.transaction)
    .map(([key]) => `row ${key}`)
  const isOpen = history.transactions.some(({ id, state }) => id === line.transaction && state === 'running')
  const changed = listOf(rows, { empty: 'no row', max: 3 })
  return say(
    `${who(session)} has changed ${changed}${isOpen && rows.length > 0 ? ', but has not committed yet' : ''}`,
    [session],
  )
}

const levelIn = (world: World<Database>): string =>
  databaseState(world)?.history.transactions.at(-1)?.level ?? world.config.level

const sessions = (...transactions: readonly TransactionId[]): ProcessId[] => [...new Set(transactions.map(sessionOf))]
