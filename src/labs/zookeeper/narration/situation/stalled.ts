// What becomes of a request, or of the lock, while no leader can commit.
import { listOf, type Request, shorten, type SuggestionContext, who } from '../../../../kit/index.ts'
import type { Operation } from '../../protocol/client/state.ts'
import type { Entry, ServerView, ZooView } from '../../view-model/view-types.ts'
import { operationText } from '../words.ts'

/** `text` ends the headline, and `why` begins its reason. */
interface Stalled {
  text: string
  why: string
}

export const isWrite = ({ operation }: Request): boolean => ['write', 'create'].includes((operation as Operation).type)

export const isEntryOf =
  ({ client, cause }: Request) =>
  (entry: Entry): boolean =>
    entry.client === client && !entry.isSession && entry.time >= cause.at

/** The servers that have logged this write. */
export const loggersOf = ({ servers }: ZooView, request: Request): ServerView[] =>
  servers.filter(({ log }) => log.some(isEntryOf(request)))

export const stalled = (view: ZooView, context: SuggestionContext): Stalled | null =>
  view.topic === 'locks' ? stalledLock(view) : stalledRequest(view, context)

function stalledRequest(view: ZooView, { request, actedAt }: SuggestionContext): Stalled | null {
  if (request === undefined || request.verdict === 'ok') return null
  const { client, verdict, operation, cause, answeredAt = actedAt } = request
  const name = who(client)
  const words = `“${shorten(operationText(operation as Operation), 26)}”`
  const asked = `${name}’s ${isWrite(request) ? 'write' : 'request'}`
  if (verdict !== 'waiting' && verdict !== 'open')
    return answeredAt < actedAt ? null : { text: `${asked} failed.`, why: `${words} was refused, and changed nothing.` }
  const text = `${asked} ${verdict === 'open' ? 'got no answer' : 'waits'}.`
  // The view has only the end of each log.
  if (!isWrite(request) || view.servers.some(({ log }) => (log[0]?.time ?? 0) > cause.at))
    return verdict === 'open' ? null : { text, why: '' }
  const loggers = loggersOf(view, request)
  const fate =
    loggers.length === 0
      ? 'is in no log, so it is not saved'
      : `is logged by ${listOf(loggers.map(({ id }) => id))}, so ${loggers.filter(({ votes }) => votes).length < view.quorum ? 'it counts only if the next leader has it' : 'the next leader will have it'}`
  const unsure = verdict === 'open' ? ` ${name} cannot know that: the connection broke before an answer came.` : ''
  return { text, why: `${words} ${fate}.${unsure}` }
}

function stalledLock({ queue, clients }: ZooView): Stalled | null {
  const head = queue.tickets.find(({ deleted }) => !deleted)
  const owner = clients.find(({ id }) => id === head?.owner)
  if (owner === undefined || queue.kind === 'register') return null
  const name = who(owner.id)
  const prize = queue.kind === 'elect' ? 'the lead' : 'the lock'
  const why = `Only a leader can end a session or delete a znode, so ${name}’s ticket stays the lowest.`
  if (owner.status !== 'up') return { text: `${name} is ${owner.status}, yet keeps ${prize}.`, why }
  if (owner.hasExpired && (!owner.hasNewSession || head?.orphan))
    return {
      text: `${name} has given up the session.`,
      why: `A client gives up its session after a long silence, and must queue again. ${why}`,
    }
  return owner.activity === 'holding'
    ? { text: `${name} keeps ${prize}, and works on.`, why }
    : {
        text: `${name} may not use ${prize}.`,
        why: `${why} But ${name} cannot tell whether the session is still alive, and writes nothing until a server confirms it.`,
      }
}
