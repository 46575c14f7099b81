import {
  acts,
  blockerOf,
  briefObstacle,
  crashOf,
  type Headline,
  headlines,
  idsOf,
  listOf,
  LONGEST_HEADLINE,
  obstacle,
  type PhaseDraft,
  phasesInOrder,
  repairs,
  seconds,
  type Situate,
  subjects,
  type SuggestionContext,
  type Suggestions,
  who,
} from '../../../kit/index.ts'
import { RESULT_TEXT } from '../protocol/callers/caller.ts'
import { processAt } from '../protocol/rules.ts'
import type { Operation, Outcome } from '../protocol/state.ts'
import { RACE_CLOSED } from '../view-model/controls.ts'
import { quorate } from '../view-model/reach.ts'
import type { DiscoveryView, ListView } from '../view-model/view-types.ts'
import { awaited } from './awaited.ts'
import { FACT } from './facts.ts'
import { factOf, isAcrossCut, isDeserted, lonelyCaller, mismatches } from './mismatches.ts'
import { lastOutage, noticing } from './outage.ts'
import { actionPhases, arrivedPhases, newsPhases } from './phases.ts'

type Context = SuggestionContext
interface Told extends Headline {
  news?: PhaseDraft
  /** More addresses fail than the one that the text is about. */
  hasOtherFailures?: boolean
}

const ANSWER_LINGERS = seconds(4)

export const situate: Situate<DiscoveryView> = (view, context) => {
  const [caller] = view.callers
  const tally =
    caller && `So far, ${caller.failed} of ${who(caller.id)}’s ${caller.failed + caller.succeeded} requests failed.`
  const servedSubject = caller && caller.failed > 0 ? subjects.headline('failures', { about: [caller.id] }) : null
  return { ...situationOf(view, context), served: tally, servedSubject }
}

const situationOf: Situate<DiscoveryView> = (view, context) => {
  const { events, world, request, last, at } = context
  if (view.demo !== 'none') {
    const text = events.findLast(({ tone }) => tone === 'good' || tone === 'bad')?.text ?? 'The hosts start.'
    return headlines.calm(text, null)
  }
  const told: Told = standstill(view, context) ??
    trouble(view, context) ?? { ...allWell(view, context), news: arrivedPhases(view, context) }
  const { news = [], hasOtherFailures, ...now } = told
  const own = [
    ...(now.suggestions ?? []),
    ...(now.state === 'stuck' ? repairs(world) : []),
    ...experiments(view, context, now),
  ]
  if (context.inputs['race'] === 'on') return { ...now, suggestions: fromRace(own) }
  const phases = phasesInOrder([...actionPhases(context, news), ...news], ['check', 'action'])
  const situation = { ...now, why: now.why ?? METHODS[view.lookup], suggestions: own, phases }
  if (request?.verdict === 'waiting' && now.state === 'calm' && request.cause.at > at - ANSWER_LINGERS)
    return { ...situation, state: 'busy', text: `${who(request.client)} waits for an answer.`, subject: null }
  if (last?.type !== 'invoke' || request?.answeredAt === undefined) return situation
  const wrong = context.answers.find(({ operation, verdict }) => operation === request.id && verdict === 'stale')
  if (now.state !== 'calm' && at - request.answeredAt > ANSWER_LINGERS) return situation
  const asked = request.operation as Operation
  const got = asked.type === 'ask' && asked.each ? (request.outcome as Outcome).text : undefined
  const answer =
    wrong?.text ??
    (got && `${who(request.client)} gets ${got}.`) ??
    events.findLast((one) => one.at === request.answeredAt && one.fact === FACT.answered)?.text
  if (now.state === 'waiting' || now.state === 'busy') {
    const text = hasOtherFailures && wrong ? wrong.text : `Only ${got}: ${now.text}`
    const isTold = got && request.verdict !== 'ok' && text.length <= LONGEST_HEADLINE
    return isTold ? { ...situation, text, tells: wrong } : situation
  }
  const isOld = at - request.answeredAt > 3 * ANSWER_LINGERS && request.verdict !== 'ok'
  return answer === undefined || isOld
    ? situation
    : {
        ...situation,
        text: isDeserted(view) && wrong ? `The call got ${wrong.note}: no instance of foo runs.` : answer,
        subject: subjects.request(request),
        tells: wrong,
        tone: request.verdict === 'ok' ? situation.tone : 'allowed',
        why: isDeserted(view) ? situation.why : `${now.text} ${situation.why}`,
      }
}

/** Each leads back to the street. The sliders belong to the race, so no setting is among them. */
const fromRace = (own: Suggestions): Suggestions => [
  { control: 'call', label: 'Go back and call foo' },
  ...own.map((one) => one && 'commands' in one && { ...one, inputs: RACE_CLOSED }),
  { control: 'compare', label: 'Back to the street', more: true },
]

/** Faults that no list can make up for. */
function standstill(view: DiscoveryView, context: Context): Headline | null {
  const { world } = context
  const { callers, instances } = view
  const [first] = callers
  if (first !== undefined && callers.every(({ status }) => status !== 'up')) {
    const text = `${who(first.id)} is ${first.status}, so nobody calls foo.`
    return headlines.stuck(text, 'Only the callers send requests.', { suggestions: repairs(world, [first.id]) })
  }
  if (isDeserted(view)) {
    const text = 'No instance of foo runs, so every request fails.'
    const why = `${listOf(instances.map(({ id }) => id))} ${instances.length === 1 ? 'is' : 'are'} dead, and no list or setting can make up for that. A restarted instance gets a new address, which ${view.lookup === 'hardcoded' ? 'the code will never have' : 'must then reach the lists'}.`
    return headlines.stuck(text, why, { isCertain: true, suggestions: [{ control: 'replace' }] })
  }
  const lonely = lonelyCaller(view, context)
  if (lonely !== undefined)
    return headlines.stuck(
      `${who(lonely.id)} is cut off from every instance, so ${who(lonely.id)}’s requests fail.`,
      'No list can help while no message gets through. The agents check the instances from the other side of the cut, so they see no fault.',
      { suggestions: repairs(world) },
    )
  return null
}

function trouble(view: DiscoveryView, context: Context): Told | null {
  const { callers, balancers, instances } = view
  const { world } = context
  const holders = [...callers, ...balancers].filter(({ status }) => status === 'up')
  const steps = holders
    .flatMap((holder) => mismatches(view, context, holder))
    .map((mismatch) => ({ mismatch, step: awaited(view, context, mismatch) }))
  const failing = steps.filter(({ mismatch }) => !mismatch.works)
  const urgent = failing.length > 0 ? failing : steps
  const worst = urgent.find(({ step }) => step.state === 'stuck') ?? urgent[0]
  if (worst !== undefined) {
    const { mismatch, step } = worst
    const { reason, ...told } = step
    const second = step.state === 'stuck' ? step.text : reason
    const others = failing.flatMap(({ mismatch: { holder, address } }) =>
      holder === mismatch.holder && address !== mismatch.address ? processAt(address) : [],
    )
    const also = others.length > 0 ? `Requests to ${listOf(others)} fail too.` : ''
    const id = processAt(mismatch.address)
    const fact = `${factOf(view, context, mismatch).replace(/^no /, 'No ')}.`
    const isCopied =
      view.lookup === 'configured' &&
      !mismatch.works &&
      view.source.some(({ address, status }) => address === mismatch.address && status !== 'critical')
    // The diagram shows one address, and not what keeps the news from a list.
    const isFixed = view.lookup === 'hardcoded' || mismatch.instance === undefined
    const isGrey = mismatch.instance?.trouble === 'fails requests'
    const isDrawn = isGrey || (!mismatch.works && others.length === 0 && (step.state !== 'stuck' || isFixed))
    const copied = isCopied && `A rewrite cannot drop ${id} yet: it copies the registry, which still lists ${id}.`
    return {
      ...told,
      text: `${isCopied && context.last?.type === 'fire' ? `The rewrite kept ${id}.` : fact}${second ? ` ${second}` : ''}`,
      subject: isDrawn ? subjects.headline('address', { about: [mismatch.holder.id], key: mismatch.address }) : null,
      news: newsPhases(view, mismatch, step),
      hasOtherFailures: others.length > 0,
      why: [copied, step.why, `${noticing(view, context, mismatch.address)} ${also}`.trim()].filter(Boolean).join('\n'),
      suggestions: [isAcrossCut(mismatch, context) && repairs(world)[0], ...(step.suggestions ?? [])],
      tone: mismatch.works && step.state !== 'stuck' ? 'plain' : 'allowed',
    }
  }
  const empty = holders.find(({ list }) => list.length === 0)
  if (empty === undefined) return null
  const reasons = instances.map(
    ({ id, trouble: ill }) => obstacle(world, empty.id, id) ?? `${id} is ${ill ?? 'filtered out'}`,
  )

  const text = `No instance of foo is left for ${who(empty.id)}, so ${who(empty.id)}’s requests fail.`
  return headlines.stuck(text, `${listOf(reasons)}.`, {
    suggestions: [{ control: 'replace' }, ...repairs(world, idsOf(instances))],
  })
}

const METHODS = {
  hardcoded: 'The addresses are in the caller’s code. Nothing ever changes them.',
  configured: 'The caller reads its addresses from a file, which is copied from the registry at fixed times.',
  watch: 'Agents check the instances and report to the registry, which tells the caller of each change.',
  dns: 'The caller asks the registry’s DNS, and keeps each answer until its TTL (time to live) runs out.',
  balancer: 'The caller knows only the load balancer, which checks the instances and spreads the requests.',
}

const listedIn = ({ list }: ListView) => list.map(({ address }) => processAt(address))

/** Every list is right. */
function allWell(view: DiscoveryView, context: Context): Headline {
  const { world, actedAt, at } = context
  const { lookup, callers, balancers } = view
  const holder = [...balancers, ...callers].find(({ status }) => status === 'up')

  if (holder === undefined) return headlines.calm('Nobody calls foo.')
  const name = who(holder.id)
  const ejected = holder.list.find((one) => one.ejected)
  if (ejected !== undefined)
    return headlines.good(
      `${name} has ejected ${processAt(ejected.address)}, and tries it again in ${ejected.pause} s.`,
      'After five errors in a row, a caller puts an address aside. Each further ejection lasts 30 s longer.',
    )
  const beyond = view.instances.flatMap(({ id }) => (blockerOf(world, holder.id, id)?.state === 'cut off' ? id : []))
  const left = listOf(listedIn(holder), { max: 3 })
  if (lookup === 'balancer' && beyond.length > 0) {
    const text = `${name} cannot reach ${listOf(beyond, { max: 3 })}, and sends every request to ${left}.`
    return headlines.calm(text, null, { suggestions: repairs(world) })
  }
  if (lookup !== 'hardcoded' && !quorate(view, world).some((id) => obstacle(world, holder.id, id) === null))
    return headlines.good(
      `The registry has no majority within ${name}’s reach, but requests go on.`,
      'Requests do not pass through the registry, and the last list is kept. Only changes are missed: a new instance stays unknown, and a dead one may still be called.',
    )
  const doomed = silentAgent(view, context, holder)
  if (doomed !== null) return doomed
  const failed = holder.list.find(({ results }) => results.length > 2 && results.every((one) => one !== 'ok'))

  if (failed !== undefined && at - actedAt > ANSWER_LINGERS) {
    const text = `${name}’s last requests to ${processAt(failed.address)} failed: ${RESULT_TEXT[failed.results[2] ?? 'error']}.`
    return headlines.warning(text, null, { isCertain: true })
  }
  return lastOutage(view, context) ?? served(view, world, holder)
}

/** A listed instance whose agent the registry does not hear. */
function silentAgent(view: DiscoveryView, { world, at }: Context, { list }: ListView): Headline | null {
  if (view.lookup === 'hardcoded' || view.lookup === 'balancer') return null
  const able = quorate(view, world)
  const doomed = view.instances.find(
    ({ agent, address }) =>
      agent !== null &&
      list.some((one) => one.address === address) &&
      able.every((id) => obstacle(world, id, agent.id)),
  )
  if (doomed === undefined) return null
  const waitsUntil = doomed.agent?.lostAt ?? -1
  const text = `${doomed.id} works, but its agent is silent, so the registry gives the machine up.`
  const why =
    'The registry hears of an instance only through its agent, and cannot tell a silent agent from a dead machine.'
  return waitsUntil >= at ? headlines.waiting(text, why, { waitsUntil }) : headlines.calm(text, why)
}

function served(view: DiscoveryView, world: Context['world'], holder: ListView): Headline {
  const used = listOf(listedIn(holder), { max: 4 })
  const absent = [...view.instances, ...view.servers].flatMap((one) =>
    'running' in one && !one.running ? `${one.id} is dead` : (briefObstacle(world, holder.id, one.id) ?? []),
  )
  const rest = absent.length === 0 ? 'Every address works' : `${listOf(absent.slice(0, 3))}, but the list is right`
  return headlines.calm(`${who(holder.id)} sends requests to ${used}. ${rest}.`)
}

function experiments(view: DiscoveryView, { world, last: done }: Context, { state }: Headline): Suggestions {
  const { lookup, instances, delays, toll } = view
  const last = instances.findLast(({ running, status }) => running && status === 'up')
  const hasDied = toll.outage !== null
  const own = {
    hardcoded: [],
    configured: [hasDied && delays.fileEvery > seconds(10) && { control: 'period=10', label: 'Rewrite every 10 s' }],
    balancer: [{ control: 'crash', label: 'Crash the load balancer' }],
    dns: [hasDied && delays.dnsTtl > seconds(5) && { control: 'ttl=5', label: 'Set the TTL to 5 s' }],
    watch: [{ control: 'crash', label: 'Crash the registry' }],
  }[lookup]
  const call = { control: 'call', label: 'Let Ada call foo' }
  const isCalling = view.callers[0]?.status === 'up'
  return [
    state !== 'calm' && isCalling && done?.type !== 'invoke' && call,
    { control: 'replace' },
    !hasDied && { control: 'kill' },
    ...own,
    { control: 'kill' },
    ...repairs(world),
    last && crashOf(last.id),
    last && { label: `Move ${last.id} elsewhere`, ...acts(last.id, { type: 'replace' }) },
    { control: 'compare', label: 'Race all five methods', more: true },
  ]
}
