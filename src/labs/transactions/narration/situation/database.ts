import {
  actionPhase,
  asks,
  capitalize,
  crashOf,
  failedPhase,
  type Headline,
  headlines,
  listOf,
  LONGEST_HEADLINE,
  obstacle,
  type Phase,
  phase,
  phasesInOrder,
  repairs,
  subjects,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import type { TransactionsConfig } from '../../protocol/config.ts'
import { sessionOf } from '../../protocol/database/messages.ts'
import { LEVELS } from '../../protocol/database/statements/statement.ts'
import { exampleOf, programOf } from '../../view-model/database/examples.ts'
import { statementFacts } from '../../view-model/database/line-facts.ts'
import { runNext } from '../../view-model/database/run-next.ts'
import type { AnomalyView, DatabaseView, LineView, SessionView } from '../../view-model/view-types.ts'
import { meaningOf, preventedText } from '../database/words.ts'

export function inDatabase(database: DatabaseView, context: SuggestionContext): Headline {
  const { sessions, graph, turn } = database
  const told =
    halted(database, context) ?? crashed(database, context) ?? outcome(database, context) ?? latest(database, context)
  const ready = sessions
    .filter(({ next, busy, status }) => next.length > 0 && !busy && status === 'up')
    .toSorted((a, b) => Number(b.id === turn) - Number(a.id === turn))
  const other = graph.anomaly?.name === 'lost update' ? 'Write skew' : 'Lost update'
  return {
    ...told,
    ...withOpenCommit(told, database),
    phases: statementPhases(database, context),
    suggestions: [
      ...(told.suggestions ?? []),
      ...ready.map((session) => goesNext(session)),
      ...repairs(context.world),
      // Beside a wrong answer, the page offers the replay itself.
      told.tells === undefined && { control: 'replay' },
      { control: 'start-over' },
      sessions.some(({ transaction }) => transaction !== null) && database.status === 'up' && crashOf('db'),
      { control: `example=${other}`, label: `Open the ${other.toLowerCase()}` },
      { control: 'edit-sql', label: 'Run your own SQL', more: true },
    ],
  }
}

/** Adds a commit that a crash or a broken connection has left without an answer. */
function withOpenCommit({ text, why }: Headline, { sessions, lines, status }: DatabaseView): Partial<Headline> {
  const open = sessions
    .map(({ id }) => lines.findLast(({ session }) => session === id))
    .find(
      (line) => line?.verb === 'commit' && (line.state === 'unknown' || (line.state === 'asked' && status === 'down')),
    )
  if (open === undefined) return {}
  const name = who(open.session)
  const both = `${name}’s COMMIT has no answer. ${text}`
  const doubt = `${name} cannot tell whether the COMMIT counts. It does only if the database has saved it.`
  return { text: both.length > LONGEST_HEADLINE ? text : both, why: why ? `${doubt}\n${why}` : doubt }
}

/** The way of the latest statement. Undefined once the user has done something else. */
function statementPhases({ lines, status }: DatabaseView, context: SuggestionContext): Phase[] | undefined {
  const { request, world, events } = context
  const line = lines.findLast(({ session }) => session === request?.client)
  const action = actionPhase(context)
  if (!request || !line || (action && (request.answeredAt ?? Infinity) <= context.actedAt)) return undefined
  const { session, state, count, value } = line
  const name = who(session)
  const [word] = line.text.split(' ')
  const end = line.answer !== null && (events.findLast(({ at }) => at === request.answeredAt) ?? true)
  if (line.isSkipped)
    return [phase('check', 'the count is too low', end), phase('skip', `${name} sends no ${word}`, end)]
  // With one id for all statements, the pace would take a series of them for a repetition.
  const sent = phase(`send ${word}`, `${name} sends ${word}`, request.cause)
  const failure = state === 'unknown' ? 'no answer' : state === 'failed' ? 'refused' : line.isLost && 'rolled back'
  if (failure) return phasesInOrder([sent, action, failedPhase('answer', failure, end)])
  const hasRun = state === 'done' || world.flights.some(({ to, type }) => to === session && type === 'Result')
  // A database that stands still has run the statement before it was stopped.
  const isLate = hasRun && status !== 'up'
  return phasesInOrder([
    sent,
    !isLate && action,
    state === 'waits' && phase('lock', 'wait for the lock'),
    phase('run', 'the database runs it', hasRun),
    isLate && action,
    phase('answer', `${name} gets ${count ?? value ?? 'the answer'}`, end),
  ])
}

/** `Alice’s open transaction`. */
const lostIn = (lost: readonly SessionView[]): string =>
  `${listOf(lost.map(({ id }) => `${who(id)}’s`))} open transaction${lost.length > 1 ? 's' : ''}`

/** What has rolled back a session's latest transaction. A crash breaks the connection too, so that is true if in doubt. */
function causeOfLoss(lines: readonly LineView[], id: string, { events }: SuggestionContext): string {
  const transaction = lines.findLast(({ session, isLost }) => session === id && isLost)?.transaction
  const own = lines.filter((line) => line.session === id && line.transaction === (transaction ?? line.transaction))
  const began = own[0]?.at ?? Infinity
  const failed = own.find(({ state }) => state === 'failed')?.answeredAt ?? Infinity
  const isCrash = events.some(
    ({ command, about, at }) => command === 'crash' && about.includes('db') && at >= began && at <= failed,
  )
  return isCrash ? 'the crash' : 'a broken connection'
}

/** Sessions whose transactions a crash or a broken connection has rolled back. Each can repeat its planned statements since its last `begin`. */
function crashed({ sessions, lines }: DatabaseView, context: SuggestionContext): Headline | null {
  const { world } = context
  const isNotified = ({ id, transaction }: SessionView) =>
    transaction !== null && world.flights.some(({ type, to }) => type === 'Closed' && to === id)
  const lost = sessions.filter((one) => one.isLost || isNotified(one))
  if (lost.length === 0 || sessions.some(({ busy }) => busy)) return null
  const unsaved = sessions.filter((one) => {
    const last = lines.findLast(({ session }) => session === one.id)
    return lost.includes(one) || (last?.verb === 'commit' && last.isLost && last.state !== 'unknown')
  })
  const causes = listOf([...new Set(unsaved.map(({ id }) => causeOfLoss(lines, id, context)))])
  const text = `${listOf(unsaved.map(({ id }) => who(id)))} must start again: ${causes} rolled back what was not committed.`
  return headlines.warning(text, subjects.headline('rolled back', { about: unsaved.map(({ id }) => id) }), {
    suggestions: lost.map(({ id, planned, next, status }) => {
      const sent = programOf(world.config as TransactionsConfig)
        .flatMap(({ session, statement }) => (session === id ? statement : []))
        .slice(0, planned - next.length)
      const verbs = sent.map((statement) => statementFacts(statement).verb)
      const begin = verbs.findLastIndex((verb) => ['begin', 'commit', 'rollback'].includes(verb))
      const statements = [{ type: 'rollback' }, ...(verbs[begin] === 'begin' ? sent.slice(begin) : [])]
      return status === 'up' && { label: `${who(id)} starts again`, ...asks(id, { type: 'run', statements }) }
    }),
  })
}

const goesNext = (session: SessionView) => ({ label: `${who(session.id)} goes next`, commands: [runNext(session)] })

/** A database that stands still, a lost connection, a deadlock or a wait for a lock. */
function halted({ status, sessions, lines }: DatabaseView, { world }: SuggestionContext): Headline | null {
  const why =
    status === 'down'
      ? 'Committed rows are on its disk. Open transactions and their locks were in memory. A session may not notice that until the database is back.'
      : 'It keeps its open transactions and locks, and answers when it is resumed.'
  const suggestions = repairs(world, ['db'])
  // A commit under way may have reached the disk.
  const isCommitting = ({ id, busy }: SessionView) =>
    busy && lines.findLast(({ session }) => session === id)?.verb === 'commit'
  const lost = sessions.filter((one) => status === 'down' && one.transaction !== null && !isCommitting(one))
  const harm = lost.length > 0 ? `and has lost ${lostIn(lost)}` : 'so it runs no statement'
  if (status !== 'up')
    return headlines.stuck(`The database is ${status}, ${harm}.`, why, { isCertain: true, suggestions })
  const parted = sessions.find(({ id, busy }) => busy && obstacle(world, id, 'db') !== null)
  if (parted !== undefined)
    return headlines.stuck(
      `${who(parted.id)} gets no answer: ${obstacle(world, parted.id, 'db')}.`,
      subjects.process(parted.id),
      { why: 'A session sends one statement at a time, and has no timeout.', suggestions: repairs(world, [parted.id]) },
    )
  const cycle = sessions.filter(({ isDeadlocked }) => isDeadlocked)
  if (cycle.length > 0)
    return headlines.stuck(
      `Deadlock: ${listOf(cycle.map(({ id }) => who(id)))} wait for each other’s locks.`,
      subjects.headline('waits', { about: cycle.map(({ id }) => id) }),
      { isCertain: true, suggestions: cycle.map(({ id }) => ({ control: `abort-${id.toLowerCase()}` })) },
    )
  const holders = ({ waitsFor }: SessionView) =>
    sessions.filter(({ id }) => waitsFor.some((one) => sessionOf(one) === id))
  const waiter = sessions.find((one) => holders(one).some(({ busy }) => !busy))
  if (waiter === undefined) return null
  const idle = holders(waiter).filter(({ busy }) => !busy)
  const names = listOf(idle.map(({ id }) => who(id)))
  const text = `${who(waiter.id)} waits for a lock that ${names} ${idle.length > 1 ? 'hold' : 'holds'}.`
  return headlines.stuck(text, subjects.headline('waits', { about: [waiter.id] }), {
    suggestions: idle.flatMap((holder) => {
      if (holder.status !== 'up') return repairs(world, [holder.id])
      return holder.next.length > 0
        ? goesNext(holder)
        : { label: `Commit ${who(holder.id)}`, ...asks(holder.id, COMMIT) }
    }),
  })
}

const COMMIT = { type: 'commit' }

/** An anomaly that has happened, was prevented, or may still happen. */
function outcome(database: DatabaseView, context: SuggestionContext): Headline | null {
  const { graph, ring, level, sessions } = database
  if (graph.anomaly?.final === true) return anomaly(graph.anomaly, database, context)
  if (sessions.some(({ busy }) => busy)) return null
  const prevented = preventedText(ring, level)
  if (prevented !== null)
    return headlines.good(
      `${prevented}.`,
      subjects.process(
        sessions.find(({ id }) => ring.nodes.some((one) => one.session === id && one.state === 'aborted'))?.id,
      ),
    )
  if (graph.anomaly === null) return null
  const text = `If all commit, this is a ${graph.anomaly.name}. Will the database notice?`
  return headlines.calm(text, `${graph.anomaly.says}.`)
}

function anomaly({ name, excludedFrom }: AnomalyView, database: DatabaseView, context: SuggestionContext): Headline {
  const example = exampleOf(context.world.config as TransactionsConfig)
  const isAsPlanned = example?.name.toLowerCase() === name && database.lines.length <= example.plan.split(/[|;]/).length
  const isBroken = excludedFrom !== null && LEVELS.indexOf(excludedFrom) <= LEVELS.indexOf(database.level)
  const system = database.method === 'versions' ? 'PostgreSQL' : 'SQL Server'
  const cure = excludedFrom === null ? '' : ` In ${system}, the weakest level that prevents it is ${excludedFrom}.`
  const text = `${capitalize(name)}: ${(isAsPlanned ? example.outcome : undefined) ?? meaningOf(name)}.`
  const toHeadline = isBroken ? headlines.broken : headlines.warning
  return toHeadline(text, subjects.headline('anomaly'), {
    why: `Running the transactions one after the other never gives this result.${cure}`,
    tells: context.answers.findLast(({ verdict, at }) => verdict === 'wrong' && at <= context.at),
  })
}

/** What a doctor has just counted or done. */
function ofDoctor(lines: readonly LineView[], last: LineView): Headline | null {
  const name = who(last.session)
  if (last.isSkipped) return headlines.good(`${name} does not sign off, and stays on call.`)
  if (last.duty === 'count' && last.count === '1')
    return headlines.calm(`${name} counts only 1 doctor on call, so it is not safe to leave.`)
  if (last.duty !== 'count' || last.count !== '2') return null
  const newest = [...new Map(lines.map((line) => [line.session, line])).values()]
  const names = newest.flatMap(({ session, duty, count }) =>
    duty === 'count' && count === last.count ? who(session) : [],
  )
  if (names.length === 0) return null
  return headlines.calm(
    `${listOf(names)} ${names.length > 1 ? 'each count 2 doctors on call, so both believe' : 'counts 2 doctors on call, and believes'} that it is safe to leave.`,
    'One doctor must stay on call. Each checks that with a count, which is out of date once the other has left.',
  )
}

function latest({ sessions, lines, graph, ring, turn, doctors }: DatabaseView, context: SuggestionContext): Headline {
  const { world, events } = context
  const asking = sessions.find(({ busy, waitsFor }) => busy && waitsFor.length === 0)
  if (asking !== undefined) return headlines.busy(`${who(asking.id)} waits for the database’s answer.`)
  const last = lines.toSorted((a, b) => (a.answeredAt ?? 0) - (b.answeredAt ?? 0)).at(-1)
  const story = exampleOf(world.config as TransactionsConfig)?.story
  if (last === undefined) return headlines.calm(story ?? 'Several sessions use the same rows at once.')
  const lost = sessions.filter(({ over }) => over).map(({ id }) => who(id))
  if (lost.length > 0)
    return headlines.warning(
      `${listOf(lost)} must start again: a statement was refused, which aborts its whole transaction.`,
      subjects.process(sessions.find(({ over }) => over)?.id),
      {
        why: `The database answered: ${lines.findLast(({ state }) => state === 'failed')?.answer ?? 'aborted'}. The session must roll back before it can go on.`,
      },
    )
  if (last.isLost && last.verb === 'commit')
    return headlines.warning(
      `${who(last.session)}’s commit saved nothing: ${causeOfLoss(lines, last.session, context)} had already rolled the transaction back.`,
      subjects.headline('rolled back', { about: [last.session] }),
    )
  const order = graph.order?.map((id) => who(id)) ?? []
  const stays = lines.filter(({ session }) => session === last.session).at(-2)?.isSkipped
    ? ` ${who(last.session)} stays on call.`
    : ''
  if (turn === null && order.length > 1 && ring.nodes.every(({ state }) => state === 'committed' || state === 'idle'))
    return headlines.good(`No anomaly: this is the same as running ${order.join(', then ')}.${stays}`)
  const counted = doctors && ofDoctor(lines, last)
  if (counted !== null) return counted
  const told = events.findLast(({ about, kind }) => kind === undefined && about.includes(last.session))?.text
  const text = told !== undefined && told.length < 100 ? told : `${who(last.session)} has the answer`
  return headlines.calm(`${text.replace(/\.$/, '')}.`)
}
