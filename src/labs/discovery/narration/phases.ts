import {
  cutOffServers,
  listOf,
  obstacle,
  type Phase,
  actionPhase,
  failedPhase,
  type Micros,
  phase,
  type PhaseDraft,
  type SuggestionContext,
  who,
} from '../../../kit/index.ts'
import { numberOf, processAt } from '../protocol/rules.ts'
import type { Outcome } from '../protocol/state.ts'
import type { DiscoveryView } from '../view-model/view-types.ts'
import type { Awaited, Leg, Mismatch } from './awaited.ts'

type News = Pick<Mismatch, 'holder' | 'address' | 'works'>

/** The way of the news from an instance to a list. A load balancer needs the registry only for new addresses. */
function legsOf({ lookup, fall }: DiscoveryView, { holder, address, works }: News): [Leg, string][] {
  const id = processAt(address)
  const name = who(holder.id)
  if (lookup === 'hardcoded' || id === address) return [['list', `${name} drops ${id}`]]
  const last: [Leg, string] = ['list', `${name} ${works ? 'adds' : 'drops'} ${id}`]
  if (lookup !== 'balancer')
    return [['check', works ? 'a check passes' : `${id}’s fault is seen`], ['report', 'the registry knows'], last]
  return works
    ? [['report', `${name} knows the address`], ['check', 'checks pass'], last]
    : [['check', `${fall} checks fail`], last]
}

const BLOCKED = {
  check: 'the checks do not show it',
  report: 'the news does not get through',
  list: 'the list stays as it is',
}

const isChecked = ({ instance, works }: Mismatch): boolean =>
  instance?.agent?.check === (works ? 'passing' : 'critical')

/** News that is on its way. */
export function newsPhases(view: DiscoveryView, news: Mismatch, { leg, state, text }: Awaited): PhaseDraft {
  const legs = legsOf(view, news)
  const place = legs.findIndex(([id]) => id === leg)
  const now = Math.max(0, place)
  return legs.map(([id, words], i) => {
    // The registry can be the obstacle before any check has run.
    if (i < now) return (leg === 'list' || id !== 'check' || isChecked(news)) && phase(id, words, true)
    return state === 'stuck' ? i === now && failedPhase(id, BLOCKED[leg]) : phase(id, i === now ? text : words)
  })
}

/** The news of the user's last action, once it has reached the lists. */
export function arrivedPhases(view: DiscoveryView, { last, actedAt }: SuggestionContext): PhaseDraft {
  const holder = [...view.balancers, ...view.callers].find(({ status }) => status === 'up')
  const { outage } = view.toll
  if (holder === undefined || view.lookup === 'hardcoded') return []
  const done = (address: string, works: boolean, times: Partial<Record<Leg, Micros | null>> = {}) =>
    legsOf(view, { holder, address, works }).map(
      ([id, words]) => times[id] !== null && phase(id, words, { at: times[id] }),
    )
  if (outage?.endedAt && outage.endedAt > actedAt && processAt(outage.address) !== outage.address)
    return done(outage.address, false, { report: outage.noticedAt, list: outage.endedAt })
  const started = (last?.type === 'restart' || last?.type === 'act') && last.process
  const added = holder.list.find(({ address }) => address !== started && processAt(address) === started)
  return added ? done(added.address, true) : []
}

/** A machine is named by its instance, because its agent is not always drawn. */
function faultPhase(context: SuggestionContext): Phase | undefined {
  const { last, world } = context
  const action = actionPhase(context)
  const isAgent = (id: string) => world.processes.some((one) => one.id === id && one.role === 'agent')
  const apart = cutOffServers(world)
  const callers = world.processes.flatMap(({ id, role }) =>
    role === 'client' && apart.some((other) => obstacle(world, id, other) === null) ? id : [],
  )
  const names = [...new Set([...callers, ...apart])].map((id) => (isAgent(id) ? `f${numberOf(id)}` : who(id)))
  return action && last?.type === 'cut' && names.length > 0
    ? { ...action, text: `You cut off ${listOf(names, { max: 4 })}` }
    : action
}

/** A registry server's crash can hold news up, but causes none. */
const isBesideNews = ({ last, world }: SuggestionContext, news: PhaseDraft): boolean =>
  last?.type === 'crash' &&
  world.processes.some(({ id, role }) => id === last.process && role === 'server') &&
  news.every((one) => !one || one.state !== 'failed')

/** The user's last action. Beside news on its way, a call has room for only one phase. */
export function actionPhases(context: SuggestionContext, news: PhaseDraft): PhaseDraft {
  const { last, request } = context
  const hasNews = news.length > 0
  if (hasNews && isBesideNews(context, news)) return []
  if (last?.type !== 'invoke' || request === undefined) return [faultPhase(context)]
  const call = phase('action', `${who(request.client)} calls foo`, request.cause)
  if (request.answeredAt === undefined) return [call, !hasNews && phase('answer', 'the answers come back')]
  const ended = request.verdict === 'ok' ? phase : failedPhase
  return [!hasNews && call, ended('answer', (request.outcome as Outcome).text, { at: request.answeredAt })]
}
