import { blockerOf, crashOf, formatDuration, headlines, obstacle, repairs, who } from '../../../../kit/index.ts'
import { TXNS } from '../../protocol/cluster.ts'
import { countdownOf, shownCopy } from '../../view-model/chosen.ts'
import type { ProducerView, TransactionsView, TransactionView } from '../../view-model/view-types.ts'
import { latestDecision } from './decision.ts'
import { heldRecords, withFate } from './fate.ts'
import { troubleIn } from './partition.ts'
import { eventsOf, type KafkaHeadline, logName, type Now, quote, quotes, unanswered } from './words.ts'
import { transactionPhases } from './phases.ts'

export function transaction(now: Now): KafkaHeadline {
  const all = now.view.transactions as TransactionsView
  const last = all.latest.at(-1)
  const producer = now.view.producers.find(({ id }) => id === last?.client) ?? now.view.producers[0]
  const told =
    torn(all) ??
    (last && unheard(now, all, last)) ??
    heldEnd(now, all) ??
    heldRecords(now, now.view.partitions) ??
    besideTrouble(now, last) ??
    (producer && halted(now, all, producer)) ??
    underWay(now, all) ??
    (last?.state === 'open' ? open(now, all, last) : result(now, all))
  return {
    ...told,
    phases: last && transactionPhases(now, last),
    suggestions: [...(told.suggestions ?? []), ...nextSteps(now, producer, last)],
  }
}

/** Whether the coordinator has aborted the latest transaction after its timeout. */
export const hasTimedOut = (now: Now): boolean => latestDecision(now)?.details.cause === 'timeout'

/** A request that ends at a cut. Whatever else is wrong lies behind that cut. */
function unheard(now: Now, { coordinator, ids }: TransactionsView, { client, state }: TransactionView) {
  const { view, world } = now
  if (coordinator === null || countdownOf(view, 'fence', coordinator)) return null
  const known = ids.flatMap((one) => one.state.split(' '))
  const record = state === 'open' && unanswered(view).find(({ partition }) => !known.includes(partition))
  const request = state === 'committing' ? 'its commit' : state === 'aborting' ? 'its abort' : record && quote(record)
  if (!request || blockerOf(world, client, coordinator)?.state !== 'cut off') return null
  const why = `The coordinator must learn of each partition of a transaction, and logs its outcome.\n${timeoutWhy(now)}`
  const text = hasTimedOut(now)
    ? 'The transaction has timed out, and the producer cannot reach the coordinator.'
    : `${who(client)} cannot reach the coordinator, ${who(coordinator)}, so ${request} waits.`
  return headlines.stuckOn(now, text, why, [client])
}

/** A commit or an abort that waits for the transaction log, or for its markers. */
function heldEnd(now: Now, { ids, latest }: TransactionsView): KafkaHeadline | null {
  const { partitions } = now.view
  const logs = partitions.filter(({ id }) => id === TXNS)
  const entry = logs.flatMap((log) => shownCopy(log)?.cells ?? []).at(-1)
  const logged = /^Prepare (\w+)/.exec(entry?.value ?? '')?.[1]?.toLowerCase()
  const { state } = latest.at(-1) ?? {}
  const isEnded = state === 'committed' || state === 'aborted'
  if (logged !== undefined && (isEnded || (entry?.offset ?? 0) < (logs[0]?.highWatermark ?? 0))) {
    const unmarked = ids.flatMap((one) => one.unmarked)
    const awaited = partitions.filter(({ id }) => unmarked.includes(id))
    const why = `The transaction log has committed the decision, so it stands. A read_committed consumer waits until the coordinator has put a marker into ${awaited.map(({ id }) => logName(id)).join(' and ') || 'each partition'}.`
    const lead = `The ${logged} is decided, but ${awaited.length > 0 ? 'its marker waits' : 'unfinished'}:`
    return withFate(troubleIn(now, awaited.length > 0 ? awaited : logs), lead, why)
  }
  const asked = logged ?? (state === 'committing' ? 'commit' : state === 'aborting' ? 'abort' : undefined)
  if (asked === undefined) return null
  const why = `${logged ? `The coordinator has written “${asked}”, but that` : `The ${asked}`} counts only once the transaction log has committed it. Until then the transaction stays open.`
  return withFate(troubleIn(now, logs), `The ${asked} is not decided yet:`, why)
}

/** Trouble that holds up no request. */
function besideTrouble(now: Now, last: TransactionView | undefined): KafkaHeadline | null {
  const trouble = troubleIn(now, now.view.partitions)
  if (trouble?.state === 'busy' && now.view.producers.some(({ isFenced }) => isFenced)) return null
  if (last?.state === 'open' && !hasTimedOut(now))
    return (
      withoutCoordinator(now) ??
      withFate(trouble, 'The transaction is open, but', 'Its records count only after a commit.')
    )
  if (last?.state !== 'committed') return trouble
  const why = 'The commit is in the replicated transaction log, so it does not depend on one broker.'
  return withFate(trouble, 'The transaction was committed, but now', why)
}

/** The coordinator is down, and no other broker takes over. */
function withoutCoordinator(now: Now): KafkaHeadline | null {
  const log = now.view.partitions.find(({ id }) => id === TXNS)
  if (!log?.leader || log.replicas.some(({ role, status }) => role === 'leader' && status === 'up')) return null
  const trouble = troubleIn(now, [log])
  if (trouble?.state !== 'stuck') return null
  const why = 'Only the coordinator commits or aborts a transaction, even after its timeout.'
  return withFate(trouble, 'The transaction cannot abort, and cannot commit:', why)
}

/** A consumer that stands still, or cannot reach the leader of some partition. */
const absentReader = ({ view, world }: Now) =>
  view.consumers.find(({ id }) => view.partitions.some(({ leader }) => obstacle(world, id, leader ?? id)))

function torn({ latest }: TransactionsView): KafkaHeadline | null {
  const one = latest.find((each) => each.torn.length > 0)
  if (one === undefined) return null
  return headlines.broken(`The transaction is ${one.state}, but ${quotes(one.torn)} got the opposite marker.`)
}

const timeoutWhy = ({ config }: Now): string =>
  `A read_committed consumer stops before the first record of an open transaction, at the last stable offset. So that it need not wait for ever, the coordinator aborts a transaction after ${formatDuration(config.transactionTimeout)}.`

/** The producer cannot go on. */
function halted(now: Now, { coordinator, latest }: TransactionsView, producer: ProducerView): KafkaHeadline | null {
  const { id, status, isFenced } = producer
  const timer = countdownOf(now.view, 'abort', coordinator ?? '')
  if (status !== 'up' && timer !== undefined) {
    const text = `The producer is ${status}. Its transaction stays open until the coordinator’s timeout.`
    return headlines.waiting(text, timeoutWhy(now), { waitsUntil: timer.dueAt, about: [id] })
  }
  if (status !== 'up') {
    const text = `The producer is ${status}${hasTimedOut(now) ? '. Its transaction has timed out, and is aborted' : ', and sends nothing'}.`
    return headlines.stuckOn(now, text, timeoutWhy(now), [id])
  }
  if (isFenced) {
    const why = 'A timeout or a new instance raises the epoch, so that late requests of the old one change nothing.'
    const text = hasTimedOut(now)
      ? 'The transaction has timed out, and is aborted. The producer is fenced until it restarts.'
      : 'The producer is fenced: its epoch is out of date, and only a restart helps.'
    return headlines.stuck(text, why, { about: [id], suggestions: [{ control: 'restart' }] })
  }
  const { state } = latest.findLast(({ client }) => client === id) ?? {}
  if (state === 'failed') {
    const why = 'A request of the transaction was refused, or got no answer within delivery.timeout.ms.'
    const text = 'The transaction has failed, and the producer must abort it.'
    return headlines.stuck(text, why, { about: [id], suggestions: [{ control: 'abort' }] })
  }
  return null
}

function underWay(now: Now, { ids, latest, coordinator }: TransactionsView): KafkaHeadline | null {
  const { state } = latest.at(-1) ?? {}
  const marking = ids.find(({ unmarked }) => unmarked.length > 0)
  if (state === 'committing' || state === 'aborting' || (marking && state !== 'open')) {
    const isCommit = marking ? marking.state.endsWith('Commit') : state === 'committing'
    const text = `To ${isCommit ? 'commit' : 'abort'}, the coordinator logs the decision, and then marks each partition.`
    const why = `The coordinator is the leader of the transaction log: ${who(coordinator ?? '')}. That log is replicated, so a new coordinator goes on where the old one ended. The markers let consumers read on.`
    return headlines.busy(text, why)
  }
  const record = unanswered(now.view).find((one) => one.transaction === null)
  return record ? headlines.busy(`The producer sends ${quote(record)} without a transaction.`) : null
}

function open(now: Now, { coordinator }: TransactionsView, { values }: TransactionView): KafkaHeadline {
  const why = timeoutWhy(now)
  if (values.length === 0) return headlines.calm('A transaction is open, and has no records yet.', why)
  if (hasTimedOut(now))
    return headlines.warning('The transaction has timed out, and is aborted. The producer does not know yet.', why)
  const waitsUntil = countdownOf(now.view, 'abort', coordinator ?? '')?.dueAt
  const reader =
    now.config.isolation === 'read_committed' ? 'so the consumer waits' : 'but the consumer reads it anyway'
  const effect = absentReader(now) ? 'so its records do not count yet' : reader
  const text = `The transaction is open, ${effect}. A timeout would abort it.`
  if (unanswered(now.view).length > 0) return headlines.busy(text, why)
  // It is the user's turn, so the clock must not hurry to the timeout.
  return { state: waitsUntil === undefined ? 'calm' : 'waiting', text, subject: null, why, waitsUntil, isRoutine: true }
}

/** The broker that became coordinator between the latest transaction's beginning and its last marker. */
function newCoordinator(now: Now): string | null | undefined {
  const began = eventsOf(now, 'begins').at(-1)?.seq ?? Infinity
  const ended = eventsOf(now, 'marked', began).at(-1)?.seq ?? 0
  return eventsOf(now, 'elected', began).findLast(({ seq, details }) => details.partition === TXNS && seq < ended)
    ?.details.leader
}

function result(now: Now, { latest, coordinator }: TransactionsView): KafkaHeadline {
  const { view, world, config } = now
  const timer = countdownOf(view, 'abort', coordinator ?? '')
  if (timer !== undefined) {
    const text = 'An unfinished transaction blocks every record after it, until its timeout.'
    return headlines.waiting(text, timeoutWhy(now), { waitsUntil: timer.dueAt })
  }
  const why =
    'Kafka knows nothing of pairs. A read_committed consumer gets all records between Begin and Commit, or none.'
  const calm = (text: string, tone?: KafkaHeadline['tone']) => headlines.calm(text, why, { tone })
  const absent = absentReader(now)
  const record = view.producers[0]?.requests.findLast(({ isPoem }) => !isPoem)
  if (record?.transaction === null && (now.request?.operation as { type?: string } | undefined)?.type === 'send')
    return calm(`${quote(record)} ${record.state === 'ok' ? 'is stored' : 'got no ack'}. It belongs to no transaction.`)
  const { state, values = [] } = latest.at(-1) ?? {}
  const heir = newCoordinator(now)
  if (state === 'committed' && absent !== undefined) {
    const fault = absent.status === 'up' ? 'cannot reach every partition' : `is ${absent.status}`
    const text = `Committed, but ${who(absent.id)} ${fault}. The records stay in the log.`
    return { ...calm(text, 'good'), suggestions: repairs(world) }
  }
  if (state === 'committed' && heir)
    return calm(`Committed: ${who(heir)} took over as coordinator, and finished the transaction.`, 'good')
  if (state === 'committed') return calm(`Committed: the consumer gets ${quotes(values)}.`, 'good')
  if (state === 'unknown')
    return calm('The producer got no answer, and does not know whether it has committed.', 'allowed')
  if (state !== 'aborted')
    return calm('No transaction is open. One would make records in several partitions count together.')
  const reader = config.isolation === 'read_committed' ? 'skips them' : 'gets them anyway'
  return calm(`Aborted: the records stay in the log, ${absent ? 'but do not count' : `and the consumer ${reader}`}.`)
}

function nextSteps({ view, world, config }: Now, producer?: ProducerView, last?: TransactionView) {
  if (producer?.status !== 'up') return repairs(world)
  if (last?.state === 'committing' || last?.state === 'aborting') {
    const coordinator = view.transactions?.coordinator
    const runs = coordinator && !obstacle(world, coordinator, coordinator)
    return [...repairs(world), runs ? crashOf(coordinator, 'Crash the coordinator') : null]
  }
  if (last?.state === 'open')
    return [
      last.values.length < 2 ? { control: 'send', label: 'Send the next record' } : { control: 'commit' },
      last.values.length > 0 && crashOf(producer.id, 'Crash the producer'),
      { control: 'abort' },
      ...repairs(world),
    ]
  return [
    { control: 'begin', label: 'Begin a transaction' },
    ...repairs(world),
    last?.state === 'aborted' &&
      config.isolation === 'read_committed' && {
        control: 'isolation=read_uncommitted',
        label: 'Replay with read_uncommitted',
      },
    { control: 'send', label: 'Send without a transaction' },
  ]
}
