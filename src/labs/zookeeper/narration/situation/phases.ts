import {
  actionPhase,
  failedPhase,
  type Headline,
  type Phase,
  phase,
  type PhaseDraft,
  phasesInOrder,
  type Request,
  shorten,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import type { Operation } from '../../protocol/client/state.ts'
import { zxidText } from '../../protocol/data/zxid.ts'
import type { ZooView } from '../../view-model/view-types.ts'
import { FACT } from '../facts.ts'
import { operationText } from '../words.ts'
import { isQuorate, triedServer, troubleOf, workingLeader } from './ensemble.ts'
import { isEntryOf, isWrite, loggersOf } from './stalled.ts'

/** The steps of a request, an election or a change of the lock's holder. Undefined if the last action led to none. */
export function stepsOf(view: ZooView, context: SuggestionContext, { state }: Headline): Phase[] | undefined {
  const { last, request } = context
  if (last === undefined) return undefined
  if (request !== undefined && last.type === 'invoke')
    return phasesInOrder(ofRequest(view, context, request, state === 'busy'))
  const isUnderWay = state === 'busy' || state === 'waiting'
  const steps = [...ofElection(view, context), ...ofHandover(view, context)].filter(
    (one) => one && (isUnderWay || one.state !== 'coming'),
  )
  if (state === 'waiting' && steps.length === 0) steps.push(phase('timeout', 'timeout'))
  return steps.length === 0 ? undefined : phasesInOrder([actionPhase(context), ...steps], ['noticed', 'watch'])
}

const since = ({ events, actedAt }: SuggestionContext, fact: string, from = actedAt) =>
  events.find((one) => one.fact === fact && one.at >= from)

function ofRequest(view: ZooView, context: SuggestionContext, request: Request, isMoving: boolean): PhaseDraft {
  const { client, cause, verdict, answeredAt } = request
  const operation = request.operation as Operation
  const asked = phase('asked', `${who(client)}: ${shorten(operationText(operation), 22)}`, cause)
  const steps = [
    verdict === 'waiting' && !(isMoving && workingLeader(view)) && phase('held', 'held up'),
    ...(isWrite(request) && verdict !== 'failed' ? ofWrite(view, context, request) : []),
  ]
  const end = answeredAt !== undefined && { at: answeredAt }
  const tried = triedServer(context)
  if (verdict === 'failed' || verdict === 'open')
    return [
      asked,
      ...steps.filter((one) => one && one.state === 'done'),
      failedPhase('answer', verdict === 'open' ? 'no answer' : tried ? `no connection to ${tried}` : 'refused', end),
    ]
  const read =
    operation.type === 'getData' && `one server ${operation.syncFirst ? 'catches up, and ' : ''}answers from its tree`
  return [asked, ...steps, phase('answer', read || 'answer', end)]
}

function ofWrite(view: ZooView, context: SuggestionContext, request: Request): PhaseDraft {
  const copies = view.servers.flatMap(({ log }) => log.filter(isEntryOf(request)))
  const [entry] = copies
  const isCommitted = request.verdict === 'ok' || copies.some(({ committed }) => committed)
  const logs = isCommitted
    ? view.quorum
    : Math.min(view.quorum, loggersOf(view, request).filter(({ votes }) => votes).length)
  const commit = entry && since(context, FACT.committed, entry.time)
  return [
    phase(
      'proposed',
      entry ? `proposed as ${zxidText(entry.zxid)}` : 'the leader proposes',
      entry ? { at: entry.time } : isCommitted,
    ),
    phase('logged', `${logs} logged, ${view.quorum} needed`, logs === view.quorum),
    phase('committed', 'commit', isCommitted && (commit ?? true)),
  ]
}

function ofElection(view: ZooView, context: SuggestionContext): PhaseDraft {
  const latest = (fact: string) => context.events.findLast((one) => one.fact === fact && one.at >= context.actedAt)
  const works = workingLeader(view) !== undefined
  const leading = works && latest(FACT.leading)
  if (leading === undefined) return []
  const able = view.servers.filter((one) => isQuorate(view, one))
  if (able.length === 0) return [failedPhase('quorum', `no quorum of ${view.quorum}`)]
  const winner = able.findLast(({ role }) => role === 'leader')
  const noticed = since(context, FACT.looking)
  const isPatient =
    !winner && able.some(({ role }) => role === 'follower') && !able.some(({ role }) => role === 'looking')
  return [
    (noticed !== undefined || isPatient) && phase('noticed', 'give up the leader', noticed),
    phase('election', winner ? `election: ${winner.id}` : 'election', winner && (latest(FACT.elected) ?? true)),
    phase('discovery', 'discovery', winner && winner.phase !== 'discovery'),
    phase('synchronization', 'synchronization', leading),
  ]
}

function ofHandover(view: ZooView, context: SuggestionContext): PhaseDraft {
  const { topic, queue, clients } = view
  const leader = workingLeader(view)
  if (topic !== 'locks' || queue.kind === 'register' || leader === undefined) return []
  const [head, next] = queue.tickets.filter(({ deleted }) => !deleted)
  const owner = clients.find(({ id }) => id === head?.owner)
  const ended = since(context, FACT.sessionExpired) ?? since(context, FACT.released)
  const isSilent = owner !== undefined && troubleOf(view, context, owner, leader)?.isLasting === true
  if (ended === undefined && !isSilent) return []
  const [deleted, notified, acquired, late] = [FACT.committed, FACT.notified, FACT.acquired, FACT.stored].map(
    (fact) => ended && since(context, fact, ended.at),
  )
  const expiries = context.events.filter(
    ({ fact, at }) => fact === FACT.sessionExpired && at >= context.actedAt && at <= (acquired?.at ?? context.at),
  )
  const end = expiries.length > 1 ? `${expiries.length} sessions expired` : (ended?.brief ?? 'released')
  const hasHeir = (deleted ? head : next) !== undefined
  return [
    phase('ended', ended ? end : `${who(owner?.id ?? '')}’s session expires`, ended),
    phase('deleted', 'znode deleted', deleted),
    hasHeir && (notified !== undefined || !acquired) && phase('watch', 'watch fires', notified),
    hasHeir && phase('acquired', acquired?.brief ?? 'next holder', acquired),
    late && (late.tone === 'bad' ? failedPhase : phase)('late', late.brief ?? late.text, late),
  ]
}
