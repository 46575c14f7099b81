import {
  distinct,
  names,
  obstacle,
  resultsOf,
  type RunResult,
  subjects,
  type SuggestionContext,
  who,
} from '../../../../kit/index.ts'
import { sessionOf } from '../../protocol/database/messages.ts'
import { LEVELS } from '../../protocol/database/statements/statement.ts'
import type { DatabaseView } from '../../view-model/view-types.ts'
import { meaningOf } from './words.ts'

export const databaseResults = (database: DatabaseView, context: SuggestionContext): RunResult[] => [
  anomaly(database),
  waits(database, context),
  aborts(database),
  commits(database),
]

const few = (ids: readonly string[]): string => names(distinct(ids), { max: 3 })

function anomaly({ graph, level }: DatabaseView): RunResult {
  const result = resultsOf({ id: 'anomaly', topic: 'whether there is an anomaly', weight: 40 })
  if (graph.anomaly?.final !== true) return result.fine('none', 'the committed transactions show no anomaly')
  const { name, excludedFrom } = graph.anomaly
  const isBroken = excludedFrom !== null && LEVELS.indexOf(excludedFrom) <= LEVELS.indexOf(level)
  const generally = `there is ${/^[aeiou]/.test(name) ? 'an' : 'a'} ${name}`
  const says = `${generally} (${meaningOf(name)})`
  const subject = subjects.headline('anomaly')
  const toResult = isBroken ? result.broken : result.allowed
  return toResult(name, says, { kind: 'wrong', weight: 106, generally, subject })
}

function waits({ status, sessions }: DatabaseView, { world }: SuggestionContext): RunResult {
  const result = resultsOf({ id: 'progress', topic: 'who has to wait', weight: 66 })

  if (status !== 'up') return result.stuck(status, `the database is ${status}, so no statement can run`)
  const frozen = sessions.find(({ id }) => world.processes.some((one) => one.id === id && one.status === 'paused'))
  if (frozen) return result.stuck('frozen', `${who(frozen.id)} is paused and cannot run a statement`)
  const parted = sessions.find(({ id, busy }) => busy && obstacle(world, id, 'db') !== null)
  if (parted)
    return result.stuck('parted', `${who(parted.id)} gets no answer while ${obstacle(world, parted.id, 'db')}`, {
      subject: subjects.process(parted.id),
    })
  const cycle = sessions.filter(({ isDeadlocked }) => isDeadlocked).map(({ id }) => id)
  if (cycle.length > 0)
    return result.stuck('deadlock', `${few(cycle)} are in a deadlock`, {
      subject: subjects.headline('waits', { about: cycle }),
    })
  const isIdle = (id: string) => sessions.some((one) => one.id === id && !one.busy)
  const waiter = sessions.find(({ waitsFor }) => waitsFor.some((one) => isIdle(sessionOf(one))))
  if (waiter) {
    const says = `${who(waiter.id)} waits for a lock held by ${few(waiter.waitsFor.map((one) => sessionOf(one)))}`
    return result.stuck('lock', says, { subject: subjects.headline('waits', { about: [waiter.id] }) })
  }
  const absent = sessions.map(({ id }) => obstacle(world, id, 'db')).find((cause) => cause !== null)
  return absent === undefined
    ? result.fine('none', 'every session can run its statements', { weight: 15 })
    : result.setback('absent', `not every session can run its statements, because ${absent}`, { weight: 15 })
}

function aborts({ sessions, status }: DatabaseView): RunResult {
  const result = resultsOf({ id: 'aborts', topic: 'who must start again', weight: 10 })
  const ids = sessions.filter(({ over, isLost }) => over || isLost).map(({ id }) => id)
  if (ids.length === 0)
    return result.fine('none', `no session ${status === 'down' ? 'knows of an abort' : 'has to start again'}`)
  const says = `${few(ids)} must start again after an abort`
  return result.allowed('aborted', says, { which: ids.join(), weight: 55, subject: subjects.process(ids[0]) })
}

function commits({ ring }: DatabaseView): RunResult {
  const ids = distinct(ring.nodes.filter(({ state }) => state === 'committed').map(({ session }) => session)).toSorted()
  const says = `${few(ids)} ${ids.length > 1 ? 'have' : 'has'} committed`
  return { id: 'commits', topic: 'who commits', state: ids.join(), weight: 35, says, subject: null }
}
