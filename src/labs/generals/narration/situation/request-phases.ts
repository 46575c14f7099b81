import {
  actionPhase,
  failedPhase,
  type Headline,
  idsOf,
  type Micros,
  phase,
  type PhaseDraft,
  plural,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import { operationText, type StoreOperation } from '../../protocol/pbft/messages.ts'
import { followedClient } from '../../view-model/followed.ts'
import { progressOf, talliesOf } from '../../view-model/progress.ts'
import type { GeneralsView, LogView } from '../../view-model/view-types.ts'
import { FACT } from '../facts.ts'
import { short } from '../labels.ts'
import { notesSince } from './phases.ts'
import { nextTimer } from './words.ts'

/** The request that the stage follows, or else the user's latest, on its way through PBFT. */
export function requestPhases(
  view: GeneralsView,
  log: LogView,
  context: SuggestionContext,
  { state, waitsUntil }: Pick<Headline, 'state' | 'waitsUntil'>,
): PhaseDraft {
  const { request, actedAt } = context
  const action = actionPhase(context)
  const client = followedClient(log)
  if (client !== undefined) {
    const cause = request?.cause.at === client.since ? request.cause : { at: client.since }
    const timer = nextTimer(context, idsOf(log.replicas), 'patience')
    const change =
      state !== 'stuck' && log.replicas.filter(({ active }) => active).length < log.quorum && log.viewChange
    // The countdown stands beside the step, so the step names the timer that it counts.
    const isLastWait = state === 'waiting' && waitsUntil === nextTimer(context, [client.id], 'giveUp')?.dueAt
    return [
      action,
      phase('ask', `${who(client.id)} asks`, cause),
      newView(context, client.since),
      isLastWait
        ? phase('retry', `${who(client.id)} keeps trying`)
        : change && change.view > log.view
          ? phase('view change', `view ${change.view}: ${change.primary} has ${change.received} of ${log.quorum} votes`)
          : state === 'waiting' &&
            (timer ? phase('timers', 'view-change timers run') : phase('retry', `${who(client.id)} will ask all`)),
      ...ordering(view, log, (digest) => digest === client.waitsFor),
      phase('reply', 'matching replies'),
    ]
  }
  if (request?.answeredAt === undefined || request.answeredAt < actedAt) return [action, newView(context, actedAt)]
  const text = operationText(request.operation as StoreOperation)
  const end = context.events.findLast(({ fact, at }) => fact === FACT.answered && at === request.answeredAt) ?? {
    at: request.answeredAt,
  }
  return [
    action,
    phase('ask', `${who(request.client)} asks`, request.cause),
    newView(context, request.cause.at),
    ...ordering(view, log, (digest) => short(digest) === text).filter((one) => one.state === 'done'),
    request.verdict === 'ok' ? phase('reply', 'matching replies', end) : failedPhase('reply', 'too few replies', end),
  ]
}

function newView(context: SuggestionContext, since: Micros) {
  const entered = notesSince(context, since).findLast((note) => note.type === 'entered')
  return entered && phase('new view', `view ${entered.view} begins`, entered)
}

/** The three phases, with the votes that the stage draws. */
function ordering(view: GeneralsView, log: LogView, isWanted: (digest: string) => boolean) {
  const row = log.numbers.findLast(({ cells }) => cells.some(({ digest }) => isWanted(digest)))
  const cells = row?.cells ?? []
  const { voters = [], confirmers = [] } =
    talliesOf(progressOf(view, log, cells)).find(({ digest }) => isWanted(digest)) ?? {}
  const isExecuted = cells.some(({ digest, state }) => isWanted(digest) && state === 'executed')
  const count = (term: string, word: string, { length }: readonly string[]) =>
    length >= log.quorum
      ? phase(term, `${term}: ${plural(length, word)}`, true)
      : phase(term, isExecuted || length === 0 ? term : `${term}: ${length} of ${plural(log.quorum, word)}`, isExecuted)
  return [
    phase('pre-prepare', row ? `pre-prepare: line ${row.number}` : 'pre-prepare', row !== undefined),
    count('prepare', 'vote', voters),
    count('commit', 'confirm', confirmers),
  ]
}
