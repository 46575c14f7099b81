import {
  type LabResults,
  listOf,
  type Played,
  plural,
  resultsOf,
  type RunResult,
  subjects,
  sum,
  timeOf,
  who,
} from '../../../kit/index.ts'
import { processAt } from '../protocol/rules.ts'
import type { Discovery } from '../types.ts'
import { quorate } from '../view-model/reach.ts'
import { factOf, isDeserted, lonelyCaller, mismatches } from './mismatches.ts'

type Run = Played<Discovery>

/** A demonstration has hosts instead of callers, and its headline tells how it ends. */
export const results: LabResults<Discovery> = (run) =>
  run.view.demo === 'none' ? [failedRequests(run), lists(run), timeListed(run), registry(run)] : []

function failedRequests({ view: { callers, toll } }: Run): RunResult {
  // A crash resets a caller's own count.
  const value = Math.max(sum(callers.map(({ failed }) => failed)), sum(Object.values(toll.piles)), toll.failed.count)
  const amount = { title: 'Failed requests', value, unit: '', margin: Math.max(2, value / 10) }
  const result = resultsOf({ id: 'failed requests', topic: 'how many requests fail', weight: 10 })
  const failing = callers.find(({ failed }) => failed > 0) ?? callers[0]
  if (value === 0) return result.fine('none', 'no request to the foo service fails', { amount })
  return result.allowed('some', `${plural(value, 'request')} to the foo service failed`, {
    kind: 'failed',
    weight: 62,
    amount,
    isPast: true,
    generally: 'some requests to the foo service fail',
    subject: failing ? subjects.headline('failures', { about: [failing.id] }) : null,
  })
}

function lists({ view, context, situation }: Run): RunResult {
  const result = resultsOf({ id: 'lists', topic: 'which instances are called', weight: 55 })
  const { callers, balancers } = view
  if (callers.every(({ status }) => status !== 'up')) return result.stuck('no caller', 'no caller is running')
  if (isDeserted(view)) return result.stuck('no instance', 'no instance of the foo service is running')
  const lonely = lonelyCaller(view, context)
  if (lonely) return result.stuck('cut off', `${who(lonely.id)} is cut off from every instance`)
  const holders = [...balancers, ...callers].filter(({ status }) => status === 'up')
  const all = holders.flatMap((holder) => mismatches(view, context, holder))
  const wrong = all.find(({ works }) => !works) ?? all[0]
  const isDead = wrong?.holder.list.some(({ address, stale }) => stale && address === wrong.address)
  const isPassing = wrong?.works === true && situation.state !== 'stuck'
  if (wrong !== undefined) {
    const says = factOf(view, context, wrong) + (isPassing && wrong.holder.list.length > 0 ? ' yet' : '')
    const toResult = isPassing ? result.setback : result.allowed
    return toResult(wrong.works ? 'missing' : 'failing', says, {
      which: `${all.filter(({ works }) => works === wrong.works).length}`,
      generally: wrong.works ? 'a running instance is not called' : 'an address that fails stays in use',
      subject: isDead ? subjects.process(wrong.holder.id) : null,
      weight: isPassing ? 30 : 52,
    })
  }
  const [holder] = holders
  const used = holder?.list.flatMap(({ address, ejected }) => (ejected ? [] : processAt(address))).toSorted() ?? []
  const name = who(holder?.id ?? '')
  if (used.length === 0 && situation.state === 'stuck')
    return result.stuck('empty', `${name} has no instance left to call`)
  const says = `${name} sends requests to ${listOf(used, { max: 4, empty: 'no instance' })}`
  return result.fine(`${used.length} in use`, says, { weight: 25 })
}

/** How long the latest dead instance stayed on a list. */
function timeListed({ view: { toll } }: Run): RunResult | false {
  const { address = '', diedAt = 0, endedAt } = toll.outage ?? {}
  const id = processAt(address)
  if (!endedAt || endedAt <= diedAt || id === address) return false
  const result = resultsOf({ id: `listed ${id}`, topic: 'how long a dead address stays listed', weight: 45 })
  return result.measured(
    timeOf(`the address of the dead ${id} stayed listed for`, 'Time until a dead address is dropped', endedAt - diedAt),
    { isPast: true, at: endedAt, subject: subjects.headline('address', { key: address }) },
  )
}

/** Requests do not pass through the registry, so its outage is no harm in itself. */
function registry({ view, context }: Run): RunResult | false {
  if (view.lookup === 'hardcoded') return false
  const result = resultsOf({ id: 'registry', topic: 'whether the registry works', weight: 5 })
  const { length } = quorate(view, context.world)
  const all = view.servers.length
  if (length === all) return result.fine('whole', 'all registry servers are working')
  if (length === 0)
    return result.setback('none', 'too few registry servers are working to form a majority', { weight: 40 })
  return result.fine('majority', `${length} of ${all} registry servers are working`, { weight: 15 })
}
