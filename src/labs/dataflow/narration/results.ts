import {
  type Headline,
  type LabResults,
  plural,
  resultsOf,
  type RunResult,
  subjects,
  timeOf,
} from '../../../kit/index.ts'
import { isWordCount } from '../protocol/batch/functions.ts'
import { isBatch, MASTER } from '../protocol/config.ts'
import type { Flow } from '../types.ts'
import { isStillCounting } from '../view-model/still-counting.ts'
import { surplusOf } from './situation/stream.ts'
import { hindrance, masterName, type Now, quote } from './situation/words.ts'

export const results: LabResults<Flow> = ({ view, context, world, lines, ownHeadline }) => {
  const now = { ...context, view, config: world.config }
  const own = isBatch(now.config)
    ? [job(now, ownHeadline), jobTime(now, lines), repeatedWork(now)]
    : [stream(now, ownHeadline), view.system === 'lambda' ? views(now) : counts(now)]
  return [...own, workers(now)]
}

/** The headline has found out what cannot go on, and which machines that is about. */
function stuck(result: ReturnType<typeof resultsOf>, now: Now, { about = [] }: Headline, generally: string): RunResult {
  const stopped = about.map((id) => hindrance(now, id, id)).filter((one) => one !== null)
  const [first = now.world.cuts.length > 0 ? 'the network is cut' : undefined] = stopped
  const cause =
    stopped.length > 2 ? `${stopped.length} machines that it needs are not running` : stopped.join(' and ') || first
  return result.stuck('stuck', cause ? `${generally}, because ${cause}` : generally, { weight: 66, generally })
}

function job(now: Now, ownHeadline: Headline): RunResult {
  const { job: latest, total, tasks, system } = now.view
  const result = resultsOf({ id: 'job', topic: 'whether the job finishes', weight: 45 })
  if (ownHeadline.state === 'stuck') {
    const isMasters = hindrance(now, MASTER, MASTER) !== null
    const halt =
      latest?.done === false
        ? 'the job cannot go on'
        : isMasters || !latest
          ? 'no job can run'
          : 'the job’s output cannot be read'
    return stuck(result, now, ownHeadline, halt)
  }
  if (latest === null) return result.fine('none', 'no job has started')
  if (!latest.done) return result.setback('running', 'the job is still running')
  if (latest.failed) return result.allowed('failed', 'the job has failed', { weight: 66 })
  if (system === 'rdd' && tasks.some(({ stage, state }) => stage === 'map' && state === 'lost'))
    return result.allowed('lost', 'the job is done, but some partitions must be computed again')
  if (latest.program === 'join' || !isWordCount(now.view)) return result.fine('done', 'the job finishes')
  if (total.count === total.truth) return result.fine('done', 'the job finishes with the right counts')
  const says = `the job counts ${plural(total.count, 'word')}, but the text has ${total.truth}`
  return result.broken('wrong', says, { weight: 102, generally: 'the job counts wrongly' })
}

/** A job that a crash of the master has ended starts again, so the time counts from its first start. */
function jobTime({ view: { job: latest } }: Now, lines: Now['events']): RunResult | false {
  if (latest?.done !== true || latest.failed) return false
  const [end, before] = lines.filter(({ details }) => details?.type === 'jobDone').toReversed()
  const start = lines.find(({ details, seq }) => details?.type === 'submitted' && seq > (before?.seq ?? 0))
  if (end === undefined || start === undefined) return false
  const time = timeOf('the job takes', 'Time of the job', Math.max(latest.age, end.at - start.at))
  const result = resultsOf({ id: 'job time', topic: 'how long the job takes', weight: 30 })
  return result.measured(time, { at: end.at, isRace: true })
}

function repeatedWork({ view }: Now): RunResult | false {
  if (view.job === null) return false
  const value = view.tasks.filter(({ runs }) => runs > 1).length
  const result = resultsOf({ id: 'repeated tasks', topic: 'how many tasks run twice', weight: 25 })
  const says = `${value === 0 ? 'no task runs' : plural(value, 'task runs', 'tasks run')} more than once`
  return result.measured({ says, amount: { title: 'Repeated tasks', value, unit: 'tasks', margin: 1 } })
}

function stream(now: Now, ownHeadline: Headline): RunResult {
  const { system, tickets } = now.view
  const result = resultsOf({ id: 'stream', topic: 'whether the stream goes on', weight: 35 })
  if (ownHeadline.state === 'stuck')
    return stuck(result, now, ownHeadline, system === 'lambda' ? 'the word counts fall behind' : 'the stream is stuck')
  if (tickets.some(({ state, words }) => state === 'open' && words.some(({ isMissing }) => isMissing)))
    return result.allowed('replay', 'a word is lost, so its line must be replayed')
  if (ownHeadline.state === 'waiting' && ownHeadline.about !== undefined)
    return result.setback('moving', 'some tasks wait to be moved to other workers')
  return result.fine('flowing', now.view.finished ? 'the stream has ended' : 'the stream keeps flowing')
}

function counts(now: Now): RunResult {
  const { total, state, finished } = now.view
  const result = resultsOf({ id: 'counts', topic: 'whether the counts are right', weight: 20 })
  const surplus = state === 'txid' ? total.count - total.truth : surplusOf(now)
  const amount = { title: 'Miscounted words', value: Math.abs(surplus), unit: 'words', margin: 1 }
  const wrong = { weight: 70, amount, lasts: true }
  if (surplus > 0)
    return result.allowed('high', `Storm counts ${plural(surplus, 'word')} too many`, {
      ...wrong,
      generally: 'words are counted twice',
      subject: subjects.headline('replay'),
    })
  if (finished && surplus < 0) {
    const says = `Storm counts ${plural(-surplus, 'word')} too few`
    return result.allowed('low', says, { ...wrong, generally: 'words are missed' })
  }
  return result.fine('right', 'Storm does not count too many words')
}

function views({ view }: Now): RunResult {
  const { lambda, followed } = view
  // A lost word is no lasting error, but the answer lacks it until its line is replayed.
  const error = lambda.error || (isStillCounting(view) ? 0 : followed.count - followed.truth)
  const result = resultsOf({ id: 'counts', topic: 'whether the count is right', weight: 20 })
  const count = `the count of ${quote(followed.word)}`
  if (error === 0) return result.fine('right', `${count} is right`)
  const state = error > 0 ? 'high' : 'low'
  const says = `${count} is too ${state} by ${Math.abs(error)}`
  const amount = { title: 'Error of the count', value: Math.abs(error), unit: '', margin: 1 }
  return result.allowed(state, says, { amount, weight: 70, generally: `${count} is too ${state}` })
}

function workers(now: Now): RunResult {
  const result = resultsOf({ id: 'workers', topic: 'how many workers are in reach', weight: 12 })
  const all = now.view.machines.filter(({ rack }) => rack !== null)
  const { length } = all.filter(({ id }) => hindrance(now, MASTER, id) === null)
  const absent = hindrance(now, MASTER, MASTER)
  const says = absent
    ? `${absent} and reaches no worker`
    : `${masterName(now)} reaches ${length === all.length ? 'all' : `${length || 'none'} of`} ${all.length} workers`
  return result.fine(`${all.length - length} missing`, says, { isSetback: length < all.length })
}
