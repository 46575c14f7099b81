import {
  type LabResults,
  listOf,
  obstacle,
  plural,
  resultsOf,
  type RunResult,
  subjects,
  who,
} from '../../../kit/index.ts'
import type { Kafka } from '../types.ts'
import { chosenPartition, replicaOn } from '../view-model/chosen.ts'
import { sharesOf } from '../view-model/shares.ts'
import type { GroupView, TransactionsView } from '../view-model/view-types.ts'
import { absence, mishandled } from './situation/group.ts'
import { troubleIn } from './situation/partition.ts'
import { hasTimedOut } from './situation/transaction.ts'
import { faultOf, logName, type Now, withArticles } from './situation/words.ts'

export const results: LabResults<Kafka> = ({ view, context, world }) => {
  const now = { ...context, view, config: world.config }
  const [group] = view.groups
  const all = [
    commits(now),
    replicas(now),
    clients(now),
    ...(group ? [readers(now, group), ...processing(now, group)] : []),
    ...(view.transactions ? [transaction(now, view.transactions)] : []),
  ]
  return all.map((one) => ({ ...one, says: withArticles(`, ${one.says}`).slice(2) }))
}

function commits(now: Now): RunResult {
  const { partitions, controller } = now.view
  const result = resultsOf({ id: 'commits', topic: 'whether records can be committed', weight: 10 })
  // A producer's own trouble is no trouble of a partition.
  const alone = { ...now, view: { ...now.view, producers: [] } }
  const troubled = partitions.flatMap((one) => {
    const trouble = troubleIn(alone, [one])
    return trouble === null ? [] : { ...trouble, id: one.id }
  })
  const stuck = troubled.filter(({ state }) => state === 'stuck')
  const told = stuck.length > 0 ? stuck : troubled
  const [first] = told
  if (first === undefined)
    return controller.status === 'up'
      ? result.fine('able', 'every partition can commit new records')
      : result.setback(
          'no controller',
          `the controller is ${controller.status}, but every partition can still commit new records`,
          { weight: 25, subject: subjects.process(controller.id) },
        )
  const logs = told.length > 2 ? `${told.length} partitions` : listOf(told.map(({ id }) => logName(id)))
  const subject = subjects.headline('commits', { key: first.id })
  if (stuck.length === 0)
    return result.setback('held', `${logs} cannot commit new records for the moment`, { weight: 30, subject })
  // A deposed leader that all its followers still reach goes on committing.
  const isHalted = stuck.every(({ cause }) => cause !== undefined)
  const says = isHalted
    ? `${logs} cannot commit new records`
    : `${logs} ${told.length === 1 ? 'has' : 'have'} no elected leader`
  return result.stuck(`${stuck.length} ${isHalted ? 'halted' : 'deposed'}`, says, { weight: 55, subject })
}

function replicas({ view }: Now): RunResult {
  const partition = chosenPartition(view)
  const { id, leader, isr, replicas: all } = partition
  const result = resultsOf({
    id: 'replicas',
    topic: 'which replicas are in sync',
    subject: subjects.headline('leader', { key: id }),
    weight: 28,
  })
  if (leader === null || replicaOn(partition, leader)?.status !== 'up')
    return result.setback('none', `no running broker leads ${logName(id)}`)
  return result.fine(
    `${leader} with ${isr.length}`,
    `${who(leader)} leads ${logName(id)}, with ${isr.length} of ${plural(all.length, 'replica')} in sync`,
    { isSetback: leader !== all[0]?.broker || isr.length < all.length, weight: 27 },
  )
}

/** The producers, and the consumers that read without a group. */
function clients(now: Now): RunResult {
  const { producers, consumers, partitions, groups } = now.view
  const result = resultsOf({ id: 'clients', topic: 'whether the clients are connected', weight: 0 })
  const leaders = partitions.flatMap(({ leader }) => (leader && !obstacle(now.world, leader, leader) ? leader : []))
  const apart = [...producers, ...(groups.length > 0 ? [] : consumers)].flatMap(({ id, status }) => {
    const far = leaders.find((leader) => faultOf(now, id, leader) !== null)
    if (status !== 'up') return { id, says: `${who(id)} is ${status}` }
    return far === undefined ? [] : { id, says: `${who(id)} cannot reach the leader (${who(far)})` }
  })
  const [first] = apart
  if (first === undefined)
    return result.fine('all', `${groups.length > 0 ? 'no producer' : 'no client'} is stopped or cut off`)
  const state = apart.map(({ id }) => id).join()
  return result.setback(state, first.says, { weight: 24, subject: subjects.process(first.id) })
}

function readers(now: Now, group: GroupView): RunResult {
  const result = resultsOf({ id: 'readers', topic: 'who reads the partitions', weight: 52 })
  const shares = sharesOf(now.view, group)
  const absent = absence(now, group, shares)
  if (absent?.state === 'stuck') {
    const [reader] = absent.about ?? []
    const says = reader
      ? `a partition is assigned to ${who(reader)}, who cannot read it`
      : 'no consumer can reach the group’s coordinator'
    return result.stuck(reader ? 'blocked' : 'none', says, { subject: subjects.process(reader) })
  }
  const unread = shares.filter((one) => one.readers.length === 0).map(({ partition }) => logName(partition.id))
  if (unread.length > 0)
    return result.setback('paused', `no consumer reads ${listOf(unread, { max: 3 })} at the moment`, { weight: 32 })
  const ids = [...new Set(shares.flatMap((one) => one.readers.slice(0, 1)))].toSorted()
  const names = listOf(ids.map((id) => who(id)))
  return result.fine(
    ids.join(),
    ids.length === 1 ? `${names} reads every partition` : `${names} share the partitions`,
    { weight: 35, subject: subjects.process(ids[0]) },
  )
}

function processing(now: Now, { processed: { twice, never } }: GroupView): RunResult[] {
  const counted = (code: string, value: number, title: string, fate: string): RunResult => ({
    id: code,
    topic: `how many records are ${fate}`,
    state: value > 0 ? 'some' : 'none',
    amount: { title, value, unit: 'records', margin: 1 },
    says: `${value > 1 ? `${value} records were` : value > 0 ? '1 record was' : 'no record is'} ${fate}`,
    weight: 0,
    subject: mishandled(now, code),
    ...(value > 0 && {
      kind: 'lab',
      grade: 'allowed',
      weight: 101,
      isPast: true,
      generally: `a record is ${fate}`,
      isRepeat: now.answers.filter((answer) => answer.code === code).length >= value,
    }),
  })
  return [
    counted('twice', twice, 'Records processed twice', 'processed twice'),
    counted('skipped', never, 'Skipped records', 'skipped by the consumers'),
  ]
}

function transaction(now: Now, { latest }: TransactionsView): RunResult {
  const last = latest.at(-1)
  const result = resultsOf({
    id: 'transaction',
    topic: 'how the transaction ends',
    subject: subjects.process(last?.client),
    weight: 45,
  })
  if (last === undefined) return result.fine('none', 'no transaction has begun', { weight: 0 })
  const { state } = last
  if (latest.some(({ torn }) => torn.length > 0)) {
    return result.broken('torn', 'a transaction is partly committed and partly aborted', { weight: 95 })
  }

  if (state !== 'committed' && last.values.length > 0 && hasTimedOut(now))
    return result.allowed('timed out', 'the transaction timed out and was aborted', { weight: 58, isPast: true })
  if (state === 'failed') return result.allowed(state, 'the transaction has failed, and cannot commit', { weight: 58 })
  if (state === 'unknown')
    return result.allowed(state, 'the producer does not learn how its transaction ended', { weight: 58 })
  if (state === 'committed' || state === 'aborted') return result.fine(state, `the transaction is ${state}`)
  if (state === 'open') return result.fine(state, 'the transaction is still open')
  return result.setback(state, `the producer still waits for its ${state === 'committing' ? 'commit' : 'abort'}`)
}
