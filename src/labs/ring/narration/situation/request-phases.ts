import {
  failedPhase,
  nameIds,
  type Phase,
  phase,
  type PhaseDraft,
  plural,
  type Request,
  who,
} from '../../../../kit/index.ts'
import type { KeyOperation, Operation, Outcome } from '../../protocol/operations.ts'
import { linesOf } from '../facts.ts'
import { list, type StoreContext } from './words.ts'

/** How far a read or a write has come. The client's earlier requests may still be under way. */
function progressOf({ view, world, events }: StoreContext, { client, cause, answeredAt }: Request, what: KeyOperation) {
  const isOpen = answeredAt === undefined
  const isSending = isOpen && world.flights.some(({ from }) => from === client)
  const lines = events.filter(
    ({ seq, at, keys }) =>
      what.type !== 'get' && !isSending && seq > cause.seq && at <= (answeredAt ?? at) && keys?.includes(what.key),
  )
  const value = what.type === 'put' ? what.value : null
  const wrote = linesOf(lines, 'wrote').findLast(({ details }) => details.values?.[0] === value)
  const passed = linesOf(lines, 'passedOn').findLast(({ about }) => about[0] === (what.via ?? about[0]))
  const hasBegun = isOpen && !isSending && (what.type === 'get' || wrote !== undefined)
  const [type, answer] = what.type === 'get' ? ['read', 'GetReply'] : ['write', 'PutReply']
  const open = view.requests
    .filter((one) => hasBegun && one.coordinator !== null && !one.replied)
    .find((one) => one.client === client && one.type === type && one.key.key === what.key)
  const replies = hasBegun && open === undefined ? world.flights.filter(({ to }) => to === client) : []
  const refusedBy = replies.find((one) => one.type === 'Refusal')?.from
  return { isSending, passed, wrote, open, refusedBy, isAnswering: replies.some((one) => one.type === answer) }
}

/** The way of a request from its client to the key's servers, and back. */
export function requestPhases(now: StoreContext, request: Request): PhaseDraft {
  const { client, cause, answeredAt } = request
  const [what, outcome] = [request.operation as Operation, request.outcome as Outcome | undefined]
  const line = linesOf(now.events, 'completed').find(({ at, about }) => at === answeredAt && about[0] === client)
  const end = outcome && { at: answeredAt, seq: line?.seq }
  const failure: Phase | undefined =
    outcome && 'why' in outcome
      ? failedPhase('answer', silenceText(now, request) ?? nameIds(outcome.why), end)
      : undefined
  if (what.type === 'find')
    return [phase('ask', `${who(client)} asks every server`, cause), failure ?? phase('answer', 'each answers', end)]
  const progress = progressOf(now, request, what)
  const { isSending, passed, wrote } = progress
  const asking = now.view.clients.find(({ id }) => id === client)?.asking
  const route = now.view.lastRoute?.operation === request.id ? now.view.lastRoute : null
  const via = outcome === undefined ? asking?.server : 'via' in outcome ? outcome.via : route?.legs[0]?.to
  const server = what.via ?? passed?.about[0] ?? via ?? 'a server'
  return [
    phase('ask', `${who(client)} asks ${who(server)}`, !isSending && (passed ?? wrote ?? cause)),
    passed && phase('pass', `passed on to ${who(passed.about[1])}`, wrote ?? (end && passed)),
    wrote &&
      phase(
        'store',
        `${who(wrote.about[0])} writes ${what.type === 'delete' && !now.config.mistakes.noTombstones ? 'a tombstone' : 'it'}`,
        wrote,
      ),
    failure === undefined && quorumPhase(now, what, outcome, progress),
    failure ?? phase('answer', `answer to ${who(client)}`, end),
  ]
}

/** The replicas that kept a request waiting. Its client knows only of the server that it asked. */
function silenceText({ view: { route } }: StoreContext, { cause }: Request): string | undefined {
  if (route?.at !== cause.at) return undefined
  const silent = route.legs.flatMap(({ to, request, answer, blocker }) =>
    blocker !== null || (request !== null && answer === null) ? to : [],
  )
  return silent.length === 0 ? undefined : `no answer from ${list([...new Set(silent)])}`
}

function quorumPhase(
  { view, last }: StoreContext,
  what: KeyOperation,
  outcome: Outcome | undefined,
  { open, isAnswering, refusedBy }: ReturnType<typeof progressOf>,
): Phase {
  const [needed, did, noun] =
    what.type === 'get'
      ? ([view.needs.r, 'answered', 'answer'] as const)
      : ([view.needs.w, 'confirmed', 'confirmation'] as const)
  if (refusedBy !== undefined) return failedPhase('quorum', `too few ${did}`)
  if (isAnswering) return phase('quorum', `enough have ${did}`, true)
  const heard = outcome?.type === 'written' ? outcome.acks : outcome?.type === 'read' ? outcome.from : undefined
  // The user may have changed R or W after the coordinator had counted.
  if (heard)
    return phase('quorum', `${heard.length} ${did}${last?.type === 'invoke' ? `, ${needed} needed` : ''}`, true)
  if (open === undefined) return phase('quorum', `${plural(needed, noun)} needed`)
  return phase('quorum', `${open.answered.length} ${did}, ${needed} needed`)
}
