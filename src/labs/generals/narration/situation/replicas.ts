import {
  asCause,
  cutOff,
  type Headline,
  headlines,
  idsOf,
  plural,
  type ProcessId,
  repairs,
  type Subject,
  subjects,
  type SuggestionContext,
  type Suggestions,
  who,
} from '../../../../kit/index.ts'
import type { Action, Outcome } from '../../protocol/operations.ts'
import { operationText, type StoreOperation } from '../../protocol/pbft/messages.ts'
import { faultsOf, primaryOf } from '../../protocol/pbft/quorum.ts'
import { liarsOf, personOf } from '../../view-model/describe.ts'
import { followedClient } from '../../view-model/followed.ts'
import type { GeneralsView, LogView, Split } from '../../view-model/view-types.ts'
import { short } from '../labels.ts'
import { coreOf, isMute, moreReplicas, noQuorum } from './quorum.ts'
import { type Cluster, failureOf, ofRequest } from './request.ts'
import { names, they } from './words.ts'

export function ofReplicas(view: GeneralsView, log: LogView, context: SuggestionContext): Headline {
  if (log.split !== null) return ofSplit(view, log, log.split, context)
  const voters = view.people.filter((one) => !isMute(one))
  const core = coreOf(voters, log.quorum, context)
  if (core.length === 0) return noQuorum(view, log, context)
  const members = log.replicas.filter(({ id }) => core.includes(id))
  const current = Math.max(...members.map(({ begun }) => begun))
  const primary = primaryOf(current, idsOf(log.replicas))
  const cluster = { view, log, context, core, current, primary }
  const client = followedClient(log)
  const told = client?.waitsFor ? ofRequest(cluster, client, client.waitsFor) : atRest(cluster)
  return { suggestions: experiments(cluster), ...told }
}

function ofSplit(view: GeneralsView, log: LogView, { number, sides }: Split, { events }: SuggestionContext): Headline {
  const { quorum, replicas } = log
  const [first, second] = sides.map(({ id, digest }) => `${id} wrote “${short(digest)}”`)
  const reason = view.promise?.holds
    ? 'There are not too many liars, so a replica has broken a rule of PBFT.'
    : `Each saw ${quorum} matching votes, because the liars voted for both requests. Two quorums of ${quorum} among ${replicas.length} may share only ${2 * quorum - replicas.length} replicas, and PBFT is safe only if one of those is honest.\n${view.promise?.says}`
  const text = `Agreement is broken: on line ${number}, ${first} but ${second}.`
  return headlines.broken(text, subjects.headline('split'), {
    causes: events
      .filter(({ action }) => (action as Action | undefined)?.type === 'traitor')
      .slice(-3)
      .map(asCause),
    why: `${reason} An executed request cannot be taken back.`,
    suggestions: [moreReplicas(log), { control: 'read' }],
  })
}

/** Honest replicas in reach that have executed less than others, as sentences for the headline and for *Why?*. */
function laggardsOf({ view, log: { replicas, numbers }, core }: Cluster) {
  const honest = replicas.filter(({ id }) => core.includes(id) && !liarsOf(view).includes(id))
  const most = Math.max(...honest.map(({ executed }) => executed))
  const late = honest.find(({ executed }) => executed < most - 1)
  if (late === undefined) return { behind: '', reason: '' }
  const cells = numbers.find(({ number }) => number === late.executed + 1)?.cells ?? []
  const own = cells[replicas.indexOf(late)]?.digest
  const wasMisled = own && cells.some(({ state, digest }) => state === 'executed' && digest !== own)
  const cause = wasMisled ? `was told “${short(own)}” for` : 'missed messages about'
  return {
    behind: ` ${late.id} is ${wasMisled ? 'misled' : 'behind'}.`,
    reason: `${late.id} ${cause} line ${late.executed + 1}, and lines are executed in order. So it waits until it fetches that line from the others.\n`,
  }
}

/** How a lying primary proposed a second request for the line of this one. */
function lieAbout({ view, log: { numbers, replicas, quorum } }: Cluster, request: string) {
  const ids = replicas.map(({ id }) => id)
  const lineOf = (is: (digest: string) => boolean) =>
    numbers.findLast(({ cells }) => cells.some(({ state, digest }) => state === 'executed' && is(digest)))
  const row = lineOf((digest) => short(digest) === request)
  const won = row?.cells.find(({ state, digest }) => state === 'executed' && short(digest) === request)
  if (!row || !won) return null
  const liars = liarsOf(view)
  const liar = primaryOf(Math.max(0, won.view), ids)
  const honestVotes = ids.flatMap((id, i) => {
    const cell = row.cells[i]
    const vote = cell?.votes.find(({ type, by }) => type === 'Prepare' && by.includes(id))
    return vote && cell?.view === won.view && !liars.includes(id) ? { id, digest: vote.digest } : []
  })
  const lost = honestVotes.find(({ digest }) => digest !== won.digest)
  if (!lost || !liars.includes(liar) || honestVotes.every(({ digest }) => digest !== won.digest)) return null
  const rival = `“${short(lost.digest)}”`
  const elsewhere = lineOf((digest) => digest === lost.digest)
  return {
    text: `on line ${row.number}, although ${liar} also proposed ${rival} for it.`,
    why: `${liar} lied: it told ${lost.id} that line ${row.number} is ${rival}, and others that it is “${request}”. An honest replica votes once per line, so only one of them could get ${quorum} votes.${elsewhere ? ` ${rival} is saved all the same, on line ${elsewhere.number}.` : ''}`,
  }
}

function atRest(cluster: Cluster): Headline {
  const { view, log, context, core, current, primary } = cluster
  const { quorum, replicas } = log
  const { request } = context
  const liars = liarsOf(view)
  const most = faultsOf(replicas.length)
  const absent = replicas.flatMap(({ id }) => (core.includes(id) || liars.includes(id) ? [] : id))
  const [only = ''] = absent
  const missing =
    absent.length === 1 ? `${only} ${failureOf(cluster, only)}` : `${they(absent, 'is', 'are')} out of reach`
  const { behind, reason } = laggardsOf(cluster)
  const why = `${reason}A request needs the votes of ${quorum} of ${replicas.length} replicas. Any two such quorums share an honest replica, as long as at most ${most} ${most === 1 ? 'lies' : 'lie'}.`
  const calm = (text: string, tone?: Headline['tone'], subject: Subject | null = null) =>
    headlines.calm(text, subject, { tone, why })
  const faulty = view.people.flatMap(({ id, traitor, hasLied }) => (traitor !== null || hasLied ? id : []))
  const excess = faulty.length > liars.length ? `${names(faulty)} have lied` : they(liars, 'lies', 'lie')
  const fault = liars.length > 0 ? they(liars, 'lies', 'lie') : absent.length > 0 && missing
  const outcome = request?.outcome as Outcome | undefined
  if (request !== undefined && outcome !== undefined && (request.answeredAt ?? 0) >= context.actedAt) {
    const name = who(request.client)
    const operation = request.operation as StoreOperation
    if (outcome.type !== 'ok')
      return calm(`${name} gave up, and cannot know whether “${operationText(operation)}” was executed.`, 'allowed')
    const result =
      operation.type === 'read'
        ? `${name} reads ${operation.key} = ${outcome.result}`
        : `${name}’s “${operationText(operation)}” is executed`
    if (faulty.length > most) return calm(`${result}. But ${excess}, and PBFT withstands only ${most}.`, 'allowed')
    const lie = lieAbout(cluster, operationText(operation))
    if (lie && `${result} ${lie.text}${behind}`.length < 110)
      return { ...calm(`${result} ${lie.text}${behind}`, 'good'), why: `${lie.why}\n${reason}`.trim() }
    const text = `${result} in view ${current}${fault ? `, although ${fault}` : ''}.${behind}`
    return calm(text, 'good', subjects.request(request))
  }
  if (faulty.length > most)
    return calm(`${excess}, and PBFT withstands only ${most} of ${replicas.length}. Agreement can break.`, 'allowed')
  const failure = failureOf(cluster, primary)
  if (failure !== null)
    return {
      ...calm(`The primary ${primary} ${failure}. Nobody notices until a request waits too long.`),
      why: 'PBFT has no heartbeats. A backup runs its view-change timer only while it knows of a request that is not executed.',
    }
  if (core.filter((id) => !liars.includes(id)).length < quorum)
    return calm(`${fault} and ${missing}, so every request depends on a liar’s vote.`, 'allowed')
  const gone = replicas.flatMap((one) => (core.includes(one.id) && one.view > current ? one.id : []))
  if (core.length - gone.length < quorum)
    return calm(`${they(gone, 'has', 'have')} left view ${current}, so its primary ${primary} has no quorum.`)
  const elected = current > 0 ? subjects.headline('primary') : null
  if (fault) {
    const text = `${fault}, but the others still make a quorum of ${quorum}. ${primary} is the primary.`
    return calm(text, undefined, elected)
  }
  return calm(withoutFault(cluster, faulty), undefined, elected)
}

function withoutFault({ log: { replicas, quorum }, current, primary }: Cluster, former: readonly ProcessId[]): string {
  const late = replicas.find(({ active, view }) => active && view < current)
  if (late !== undefined)
    return `${primary} is the primary of view ${current}. ${late.id} missed that change, and is still in view ${late.view}.`
  if (former.length > 0)
    return `${primary} is the primary. ${they(former, 'has', 'have')} stopped lying, but PBFT still counts that as a fault.`
  return `${primary} is the primary. Any ${quorum} of ${replicas.length} replicas can agree, despite ${plural(faultsOf(replicas.length), 'liar')}.`
}

function experiments(cluster: Cluster): Suggestions {
  const { view, log, context, primary } = cluster
  const { world, last } = context
  const write = { control: 'write', label: 'Write a value' }
  return [
    last?.type === 'act' && personOf(view, primary)?.traitor === 'split' && { control: 'both-write' },
    (log.asked === 0 || last?.type !== 'invoke') && write,
    ...repairs(world).slice(0, 2),
    { control: 'add-traitor' },
    { control: 'crash' },
    world.cuts.length === 0 && cutOff([primary], world),
    write,
    { control: 'read' },
  ]
}
