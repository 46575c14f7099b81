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
import { countedBy } from '../../view-model/sides.ts'
import type { RequestRoute } from '../../view-model/view-types.ts'
import { inSite } from '../level-words.ts'

/** How far a read or a write has come. The client's earlier requests may still be under way. */
function progressOf({ world, events }: StoreContext, { client, cause, answeredAt }: Request, what: KeyOperation) {
  const isOpen = answeredAt === undefined
  const isSending = isOpen && world.flights.some(({ from }) => from === client)
  const lines = events.filter(
    ({ seq, at, keys }) =>
      what.type !== 'get' && !isSending && seq > cause.seq && at <= (answeredAt ?? at) && keys?.includes(what.key),
  )
  const value = what.type === 'put' ? what.value : null
  const wrote = linesOf(lines, 'wrote').findLast(({ details }) => details.values?.[0] === value)
  const passed = linesOf(lines, 'passedOn').findLast(({ about }) => about[0] === (what.via ?? about[0]))
  return { isSending, passed, wrote }
}

/** The way of a request from its client to the key's servers, and back. */
export function requestPhases(now: StoreContext, request: Request): PhaseDraft {
  const { client, cause, answeredAt } = request
  const what = request.operation as Operation
  const outcome = request.outcome as Outcome | undefined
  const line = linesOf(now.events, 'completed').find(({ at, about }) => at === answeredAt && about[0] === client)
  const end = outcome && { at: answeredAt, seq: line?.seq }
  const failure: Phase | undefined =
    outcome && 'why' in outcome
      ? failedPhase('answer', silenceText(now, request) ?? nameIds(outcome.why), end)
      : undefined
  if (what.type === 'find')
    return [phase('ask', `${who(client)} asks every server`, cause), failure ?? phase('answer', 'each answers', end)]
  const { isSending, passed, wrote } = progressOf(now, request, what)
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
        `${who(wrote.about[0])} ${route?.tally?.hasLevel ? 'sends' : 'writes'} ${what.type === 'delete' && !now.config.mistakes.noTombstones ? 'a tombstone' : 'it'}`,
        wrote,
      ),
    failure === undefined && quorumPhase(now, what, outcome, route),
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

/** Under a workload no route is recorded, so only the answer has a count. */
function quorumPhase(
  { view, world }: StoreContext,
  what: KeyOperation,
  outcome: Outcome | undefined,
  route: RequestRoute | null,
): Phase {
  const [use, did, noun] =
    what.type === 'get' ? (['r', 'answered', 'answer'] as const) : (['w', 'confirmed', 'confirmation'] as const)
  if (route?.isRefused) return failedPhase('quorum', route.tally ? `too few ${did}` : 'refused')
  const [first, ...others] = route ? countedBy(route, world) : []
  if (!route || !first) {
    const heard = outcome?.type === 'written' ? outcome.acks : outcome?.type === 'read' ? outcome.from : undefined
    return phase(
      'quorum',
      heard ? `${heard.length} ${did}` : `${view.levels[use] || plural(view.needs[use], noun)} needed`,
      Boolean(heard),
    )
  }
  if (!route.isDecided) {
    const { got, need, ...quota } = route.tally?.quotas.find((one) => one.got < one.need) ?? {
      ...first,
      got: first.servers.length,
    }
    return phase('quorum', `${got} ${did}${inSite(world, quota)}, ${need} needed`)
  }
  return phase(
    'quorum',
    others[0]
      ? `a majority ${did} at each site`
      : `${first.servers.length} ${did}${inSite(world, first)}, ${first.need} needed`,
    true,
  )
}
