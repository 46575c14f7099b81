import {
  actionPhase,
  failedPhase,
  type Micros,
  phase,
  type PhaseDraft,
  type Request,
  type SuggestionContext,
  timerOf,
  who,
} from '../../../../kit/index.ts'
import type { Note } from '../../protocol/notes.ts'
import type { Operation, Outcome } from '../../protocol/state.ts'
import type { ElectionView } from '../../view-model/view-types.ts'
import { outcomeText } from '../labels.ts'
import { all, waitersIn } from './words.ts'

/** What the servers have reported since an instant. */
const notesSince = ({ events }: SuggestionContext, since: Micros) =>
  events.flatMap(({ details, about: [by = ''], at, seq }) =>
    details && at >= since ? { ...(details as Note), by, at, seq } : [],
  )

/** The user's last action, unless it is the start that the phases tell anyway. */
const faultPhase = (context: SuggestionContext) => context.last?.type !== 'act' && actionPhase(context)

function followers({ servers }: ElectionView, winners: readonly string[]): string {
  if (winners.length === 0) return 'tell the others'
  const living = servers.filter(({ status }) => status !== 'down')
  const knowing = living.filter(({ leader }) => winners.includes(leader ?? ''))
  return `${knowing.length} of ${living.length} know ${winners.length > 1 ? 'a' : 'the'} winner`
}

export function ringPhases(view: ElectionView, context: SuggestionContext): PhaseDraft {
  const { hops, starters, startedAt, isOver, isStuck } = view.round
  const fault = faultPhase(context)
  const notes = notesSince(context, startedAt)
  const last = notes.at(-1)
  if (starters.length === 0 || (isOver && !isStuck && (last?.at ?? 0) < context.actedAt)) return [fault]
  const started = notes.findLast(({ type }) => type === 'started')
  const wins = notes.filter(({ type, seq }) => type === 'won' && seq > (started?.seq ?? 0))
  const won = wins[0]
  const winners = [...new Set(wins.map(({ by }) => by))]
  const isEverybody = starters.length > 2 && starters.length === view.servers.length
  const starting = isEverybody ? `all ${starters.length} start` : all(starters, 'starts', 'start')
  const start = [fault, phase('start', starting, started ?? true)]
  const best = Math.max(0, ...hops.map(({ id }) => id))
  if (isOver && won === undefined) return [...start, failedPhase('lap', `the id ${best} does not come back`, last)]
  return [
    ...start,
    phase('lap', won ? 'the ids go round' : `highest id so far: ${best}`, won !== undefined),
    phase('win', won ? all(winners, 'wins', 'win') : 'an id comes back', won),
    (isStuck ? failedPhase : phase)('announce', followers(view, winners), isOver && last),
  ]
}

/** @param isNoticing Followers wait for heartbeats that will not come. */
export function bullyPhases(view: ElectionView, context: SuggestionContext, isNoticing: boolean): PhaseDraft {
  const { request, last, actedAt, world } = context
  const { round, servers } = view
  const running = servers.filter(({ status }) => status === 'up')
  const candidate = running.findLast(({ election }) => election !== null)
  const isAnnouncing = world.flights.some(({ type }) => type === 'Coordinator')
  const isOpen = candidate !== undefined || isAnnouncing
  const notes = notesSince(context, isOpen ? Math.min(actedAt, round.startedAt) : actedAt)
  const started = notes.find((note) => note.type === 'started')
  const won = candidate ? undefined : notes.findLast(({ type }) => type === 'won')
  const fault = faultPhase(context)
  if (!isOpen && isNoticing)
    return [
      fault,
      phase('notice', 'heartbeats are missed'),
      phase('ask', 'ask the higher ids'),
      phase('win', 'one wins'),
    ]
  if (!isOpen && won === undefined) {
    if (request && last?.type === 'invoke') return requestPhases(request, context)
    const yielded = notes.findLast((note) => note.type === 'follows' && note.wasLeading)
    return [actionPhase(context), yielded && phase('yield', `${yielded.by} steps down`, yielded)]
  }
  const awaited = candidate && timerOf(world, candidate.id, 'result') ? 'the winner' : 'an “ok”'
  return [
    fault,
    started?.trigger === 'silence' && phase('notice', 'heartbeats are missed', started),
    started && phase('ask', `${started.by} starts`, started),
    phase('win', candidate ? `${candidate.id} waits for ${awaited}` : `${won?.by ?? 'one'} wins`, won ?? !candidate),
    phase('announce', followers(view, won ? [won.by] : []), !isOpen && notes.at(-1)),
  ]
}

function requestPhases(request: Request, context: SuggestionContext): PhaseDraft {
  const { id, client, cause, operation, outcome, verdict, answeredAt } = request
  const saved = notesSince(context, cause.at).find((note) => note.type === 'saved' && note.operation === id)
  const isWrite = (operation as Operation).type === 'write'
  const answer = `${who(client)} gets ${verdict === 'waiting' ? 'the answer' : verdict === 'open' ? 'no answer' : `“${outcomeText(outcome as Outcome).text}”`}`
  return [
    phase('request', cause.text, cause),
    saved
      ? phase('save', `${saved.by} saves it`, saved)
      : isWrite && verdict === 'waiting' && phase('save', 'the leader saves it'),
    verdict === 'waiting'
      ? phase('answer', answer)
      : (verdict === 'ok' ? phase : failedPhase)('answer', answer, { at: answeredAt }),
  ]
}

/** The turn of the server that is inside, or else of one that waits, or else of the last to leave. */
export function lockPhases(view: ElectionView, context: SuggestionContext, isStuck: boolean): PhaseDraft {
  const { servers, round, algorithm, manager } = view
  const fault = faultPhase(context)
  const notes = notesSince(context, round.startedAt)
  const left = notes.findLast(({ type, at }) => type === 'left' && at >= context.actedAt)
  const waiting = waitersIn(view)
  const server =
    servers.find(({ lock }) => lock.phase === 'inside') ??
    waiting.find(({ id }) => id === manager?.queue.find((one) => one !== left?.by)) ??
    waiting.toSorted((a, b) => a.lock.stamp - b.lock.stamp)[0] ??
    servers.find(({ id }) => id === left?.by)
  if (server === undefined) return [fault]
  const { id, lock } = server
  const end = (type: Note['type']) => notes.findLast((note) => note.by === id && note.type === type) ?? true
  const replies = `${servers.length - 1 - lock.missing.length} of ${servers.length - 1} replies`
  const permit = algorithm === 'token' ? 'the token' : algorithm === 'central' ? 'the grant' : replies
  const asked = [
    fault,
    left && left.by !== id && phase('before', `${left.by} has left`, left),
    phase(`ask ${id}`, `${id} asks`, end('requested')),
  ]
  if (isStuck && lock.phase === 'waiting') return [...asked, failedPhase('permit', permit)]
  const isDone = lock.phase === 'idle' && end('left')
  return [
    ...asked,
    phase('permit', permit, lock.phase !== 'waiting' && end('entered')),
    phase('inside', `${id} ${lock.phase === 'inside' ? 'is inside' : 'enters'}`, isDone),
    phase('leave', `${id} leaves`, isDone),
  ]
}
