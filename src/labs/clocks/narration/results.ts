import {
  idsOf,
  isUnderWay,
  type LabResults,
  listOf,
  MS,
  type Played,
  resultsOf,
  type RunResult,
  verb,
  who,
} from '../../../kit/index.ts'
import { versionsOf } from '../protocol/conflicts.ts'
import type { Clocks } from '../types.ts'
import { eventsOf, idOf, orderBy } from '../view-model/order.ts'
import { latestPair, showsNtp } from '../view-model/subject.ts'
import { errorText, spanText } from '../view-model/times.ts'
import type { FriendView } from '../view-model/view-types.ts'
import { keyOf, obstacles } from '../view-model/words.ts'
import { blockage } from './situation/ntp.ts'
import { planOf } from './situation/outcome.ts'
import { asks } from './subjects.ts'

type Run = Played<Clocks>

export const results: LabResults<Clocks> = (run) => {
  const { view, context, world } = run
  const own = showsNtp(view, context.world)
    ? [timeServers(run), bound(run), { ...letters(run), isRepeat: true, weight: 5 }]
    : [letters(run), ...(world.config.start ? [] : [plans(run), wallOrder(run)])]
  return [...own, worstClock(run)].map(
    (one) => one && { ...one, says: one.says.replaceAll('Time server', 'the time server') },
  )
}

function plans({ view, context }: Run): RunResult {
  const result = resultsOf({ id: 'plans', topic: 'who has which plan', weight: 45 })
  const heldBy = ({ notes }: FriendView) => {
    const values = versionsOf(notes, keyOf(view))
      .map(({ value }) => value.slice(0, 20))
      .toSorted()
    return `${values.length === 2 ? 'both ' : ''}${listOf(values, { empty: 'no plan', max: 3 })}`
  }
  const [first, ...others] = [...new Set(view.friends.map(heldBy))]
  if (first === undefined || others.length === 0) {
    const says = first === 'no plan' ? 'nobody has a plan' : `all friends have the same plan (${first})`
    return result.fine('same', says, { ...(context.world.workload === null && { which: says }) })
  }
  const clauses = [first, ...others].slice(0, 2).map((plan) => {
    const holders = view.friends.filter((one) => heldBy(one) === plan)
    return `${verb(idsOf(holders), 'has', 'have', { max: 3 })} ${plan}`
  })
  const generally = 'the friends have different plans'
  const says = others.length > 1 ? generally : `${generally}: ${clauses.join(', and ')}`
  return result.setback('different', says, { ...(context.world.workload === null && { which: says }), generally })
}

/** Whether the wall clocks reverse the latest two plans, of which one knew of the other. */
function wallOrder({ view }: Run): RunResult | false {
  const [a, b] = latestPair(eventsOf(view).filter(({ key }) => key === keyOf(view)))
  if (a === undefined || b === undefined) return false
  const result = resultsOf({
    id: 'order',
    topic: 'the order of the plans',
    weight: 42,
    subject: asks('plans', [a, b].map(idOf)),
  })
  const order = orderBy('vector', a, b)
  if (order === 'neither') return result.fine('concurrent', `${planOf(a)} and ${planOf(b)} are concurrent`)
  const [older, newer] = order === 'before' ? [a, b] : [b, a]
  if (orderBy('wall', older, newer) !== 'after')
    return result.fine('ordered', `the wall clocks rightly put ${planOf(newer)} after ${planOf(older)}`)
  const says = `the wall clocks put ${planOf(newer)} before ${planOf(older)}, although it came later`
  return result.allowed('reversed', says, {
    generally: 'the wall clocks reverse two plans',
    otherwise: 'no two plans are reversed',
  })
}

function letters({ view: { friends }, context, ownHeadline }: Run): RunResult {
  const result = resultsOf({ id: 'letters', topic: 'who can send letters', weight: 15 })

  if (friends.every(({ status }) => status !== 'up')) {
    const isRepeat = friends.every(({ status }) => status === 'down')
    return result.stuck('none', 'no letter can arrive, because every friend is down or paused', {
      weight: 44,
      isRepeat,
    })
  }
  const [cause] = friends.flatMap((a) =>
    friends.flatMap((b) => (a !== b && obstacles(context.world, a.id, b.id)) || []),
  )
  if (cause === undefined) return result.fine('all', 'all letters can arrive')
  const which = friends.flatMap(({ id, status }) => (status === 'up' ? [] : id)).join()

  const says = `some letters cannot arrive, because ${cause}`
  return ownHeadline.state === 'stuck'
    ? result.stuck('some', says, { which, weight: 44, subject: ownHeadline.subject })
    : result.setback('some', says, { which })
}

function timeServers({ view, context }: Run): RunResult {
  const result = resultsOf({ id: 'time servers', topic: 'who gets the time', weight: 40 })
  const [blocked] = view.friends.flatMap(({ id, status }) => {
    if (status !== 'up') return { id, says: `${who(id)} is ${status} and cannot get the time` }
    const cause = blockage(view, id, context.world)
    return cause === null ? [] : { id, says: `${who(id)} cannot get the time, because ${cause}` }
  })
  if (blocked === undefined) return result.fine('reached', 'every friend can get the time')
  const isRunning = view.friends.some(({ id, status }) => id === blocked.id && status === 'up')
  const subject = isRunning ? asks('time', [], blocked.id) : null
  const otherwise = 'nobody waits for the time'
  return result.stuck('blocked', blocked.says, { otherwise, subject })
}

function bound({ view: { friends, dial }, ownHeadline }: Run): RunResult {
  const result = resultsOf({ id: 'error bound', topic: 'the error bounds', weight: 5 })
  const wrong = friends.find((one) => one.bound !== null && Math.abs(one.ahead) > one.bound)
  if (wrong === undefined) return result.fine('kept', 'no clock is outside its error bound')
  const says = `${who(wrong.id)}’s clock is ${errorText(wrong.ahead, dial)}, although its error bound is ${spanText(wrong.bound ?? 0, dial)}`
  // The next reply may still correct it.
  const toResult = isUnderWay(ownHeadline) ? result.setback : result.allowed
  return toResult('exceeded', says, {
    weight: 41,
    generally: 'a clock is outside its error bound',
    otherwise: 'no clock has an error bound',
    subject: asks('time', [], wrong.id),
  })
}

function worstClock({ view, context }: Run): RunResult | undefined {
  const [worst] = view.friends.toSorted((a, b) => Math.abs(b.ahead) - Math.abs(a.ahead))
  if (worst === undefined) return undefined
  const value = Math.abs(worst.ahead) / MS
  const error = errorText(worst.ahead, view.dial)
  const isNtp = showsNtp(view, context.world)
  const result = resultsOf({ id: 'clock error', topic: 'how wrong the clocks are', weight: isNtp ? 46 : 14 })
  const says = `${error === 'on time' && view.friends.length > 1 ? 'every' : `${who(worst.id)}’s`} clock is ${error}`
  const margin = Math.max(view.dial.isSlow ? 100 : 10, value / 4)
  const subject = isNtp && worst.status === 'up' ? asks('time', [], worst.id) : null
  return result.measured({ says, amount: { title: 'Largest clock error', value, unit: 'ms', margin } }, { subject })
}
