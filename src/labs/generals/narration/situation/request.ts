import {
  type Headline,
  headlines,
  idsOf,
  obstacle,
  type ProcessId,
  repairs,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import type { GeneralsConfig } from '../../protocol/config.ts'
import { faultsOf, primaryOf } from '../../protocol/pbft/quorum.ts'
import { personOf } from '../../view-model/describe.ts'
import type { GeneralsView, LogView } from '../../view-model/view-types.ts'
import { short } from '../labels.ts'
import { coreOf } from './quorum.ts'
import { names, nextTimer, they } from './words.ts'

/** A cluster that has a quorum. */
export interface Cluster {
  view: GeneralsView
  log: LogView
  context: SuggestionContext
  /** The replicas that can form it, their latest view that has begun, and its primary. */
  core: readonly ProcessId[]
  current: number
  primary: ProcessId
}

/** Why a primary cannot serve the quorum, after its name; null if it can. */
export function failureOf({ view, core }: Cluster, id: ProcessId): string | null {
  const { status, traitor } = personOf(view, id) ?? {}
  if (core.includes(id)) return null
  if (status !== 'up') return `is ${status}`
  return traitor === 'silent' ? 'says nothing' : traitor === 'flip' ? 'lies' : 'is cut off'
}

/** Where a client's open request stands. */
export function ofRequest(cluster: Cluster, client: LogView['clients'][number], digest: string): Headline {
  const { view, log, context, core, primary } = cluster
  const { world, at } = context
  const { clientTimeout } = world.config as GeneralsConfig
  const name = who(client.id)
  const needed = faultsOf(log.replicas.length) + 1
  const waits = `${name}’s “${short(digest)}” waits`
  const retry = nextTimer(context, [client.id], 'retry')
  if (retry === undefined || core.filter((id) => obstacle(world, client.id, id) === null).length < needed) {
    const text = `${waits}: ${name} is ${retry ? 'cut off from the replicas that have a quorum' : 'paused'}.`
    const why = `A client needs ${needed} matching replies, so that one of them is honest. ${name} gets too few, although ${names(core)} can serve others.`
    return headlines.stuck(text, why, { suggestions: repairs(world, [client.id]) })
  }
  const giveUp = nextTimer(context, [client.id], 'giveUp')
  const age = at - (giveUp?.setAt ?? at)
  const honest = view.people.filter(({ traitor }) => traitor === null || traitor === 'byHand')
  if (age > 3 * clientTimeout && coreOf(honest, log.quorum, context).length === 0) {
    const text = `${waits}. A quorum of ${log.quorum} now has to include a liar.`
    const why = `Fewer than ${log.quorum} honest replicas reach each other, so the liars decide whether anything is executed. ${name} retries until the time runs out.`
    return headlines.waiting(text, why, { isRoutine: true, waitsUntil: giveUp?.dueAt, suggestions: repairs(world) })
  }
  const changing = ofViewChange(cluster)
  if (changing !== null) return changing
  const asked = age < clientTimeout ? client.asks : primary
  const failure = failureOf(cluster, asked)
  const isMoving = world.flights.some(
    ({ type }) => age < clientTimeout || !['Request', 'ViewChange', 'Fetch'].includes(type),
  )
  const isWriting = world.processes.some(({ id, unsynced }) => unsynced > 0 && [client.id, ...core].includes(id))
  if (failure === null && (isMoving || (isWriting && age < clientTimeout))) return ofOrdering(cluster, name, digest)
  const cause = causeOf(cluster, asked, failure)
  const timer = nextTimer(context, core, 'patience')
  return headlines.waiting(
    `${waits}: ${cause}.`,
    `${timer ? `The replicas know of a request that ${primary} has not got executed, and their timers run` : `${name} sent the request only to ${asked} at first, and repeats it to all replicas. Each then starts a timer`}. When these expire, they ask for view ${cluster.current + 1}, which has another primary.`,
    { waitsUntil: (timer ?? retry).dueAt },
  )
}

function causeOf({ primary }: Cluster, asked: ProcessId, failure: string | null): string {
  if (asked !== primary) return `it went to ${asked}, the old primary`
  if (failure !== null) return `the primary ${asked} ${failure}`
  return 'too few votes or replies have arrived'
}

function ofViewChange(cluster: Cluster): Headline | null {
  const { log, core, context } = cluster
  const changing = log.replicas.filter(({ id, active }) => !active && core.includes(id))
  if (changing.length <= faultsOf(log.replicas.length)) return null
  const wanted = Math.min(...changing.map(({ view }) => view))
  const next = primaryOf(wanted, idsOf(log.replicas))
  const failure = failureOf(cluster, next)
  const timer = nextTimer(context, core, 'newView')
  const why = `The replicas take turns as primary. A view begins when its primary has heard from ${log.quorum} replicas what they have prepared. If it does not begin in time, they try the next one, and wait twice as long.`
  if (failure !== null && timer !== undefined) {
    const text = `View ${wanted} cannot begin: its primary ${next} ${failure}. The replicas will skip it.`
    return headlines.waiting(text, why, { waitsUntil: timer.dueAt })
  }
  const askers = (number: number) => changing.flatMap(({ id, view }) => (view === number ? id : []))
  const highest = Math.max(...changing.map(({ view }) => view))
  const wish =
    highest === wanted
      ? `replicas ask for ${next} as the primary of view ${wanted}`
      : `${they(askers(wanted), 'asks', 'ask')} for view ${wanted}, but ${names(askers(highest))} for view ${highest}`
  return headlines.busy(`View change: ${wish}.`, why)
}

function ofOrdering({ log, primary, current }: Cluster, name: string, digest: string): Headline {
  const { quorum, numbers, replicas } = log
  const what = `“${short(digest)}”`
  const row = numbers.findLast(({ cells }) => cells.some((one) => one.digest === digest && one.view === current))
  const rival = row?.cells.find((one) => one.view === current && ![digest, ''].includes(one.digest))
  const reached = (...states: string[]) =>
    replicas.flatMap(({ id }, i) => (row?.cells[i]?.digest === digest && states.includes(row.cells[i].state) ? id : []))
  const told = reached('proposed', 'prepared', 'committed', 'executed')
  const done = reached('executed')
  const sofar =
    done.length > 0
      ? `${they(done, 'has', 'have')} executed ${what}. One reply could be a lie, so ${name} needs several.\n`
      : told.length > 0
        ? `So far, ${they(told, 'has', 'have')} ${what} on line ${row?.number}${rival ? ', and an honest replica votes for only one request per line' : ''}.\n`
        : ''
  const busy = (text: string): Headline =>
    headlines.busy(
      text,
      `${sofar}The primary proposes a line (pre-prepare). ${quorum} votes (prepare) rule out any other request on it, and ${quorum} confirms (commit) make sure that the next primary learns of it.`,
    )
  if (rival)
    return busy(`${primary} lies: it proposes both ${what} and “${short(rival.digest)}” for line ${row?.number}.`)
  return busy(`${name} asks for ${what}. ${quorum} of ${replicas.length} replicas must agree on its line.`)
}
