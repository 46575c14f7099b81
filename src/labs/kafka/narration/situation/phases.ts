import {
  actionPhase,
  failedPhase,
  obstacle,
  type Phase,
  phase,
  phasesInOrder,
  plural,
  seconds,
  who,
} from '../../../../kit/index.ts'
import { countdownOf, shownCopy } from '../../view-model/chosen.ts'
import { lostRecords } from '../../view-model/predict-crash.ts'
import type { Share } from '../../view-model/shares.ts'
import type {
  GroupView,
  PartitionView,
  ReplicaView,
  RequestView,
  TransactionView,
} from '../../view-model/view-types.ts'
import { latestDecision } from './decision.ts'
import { eventsOf, isGivenUp, justSent, type Now, quote } from './words.ts'
import { spellBrokers } from '../../view-model/names.ts'

/** Real time for the work on one record, so that one can crash its reader halfway. */
const WORK_SHOWN_FOR = seconds(2)

const cellOf = (replica: ReplicaView | undefined, { line, value }: RequestView) =>
  replica?.cells.findLast((cell) => cell.line === line && cell.value === value)

/** The way of the record that the user has just sent, from the producer to the consumer. */
export function recordPhases(now: Now, partition: PartitionView): Phase[] | undefined {
  const { view, request } = now
  const record = justSent(now).at(-1)
  if (request === undefined || record?.partition !== partition.id) return undefined
  const holders = partition.replicas.filter((one) => cellOf(one, record))
  const isStored = holders.length > 0 || record.offset !== null
  const sent = phase('sent', `${quote(record)} sent`, request.cause)
  const isZombie = holders.length === 1 && holders[0]?.broker !== partition.leader
  const stored = phase('stored', `the ${isZombie ? 'old ' : ''}leader stores it`, isStored)
  const answer = request.answeredAt !== undefined && { at: request.answeredAt }
  const receipt = record.acks !== '0' && phase('receipt', 'ack', answer)
  if (isGivenUp(record)) return phasesInOrder([sent, isStored && stored, failedPhase('receipt', 'no ack', answer)])
  if (lostRecords(view).some(({ operation }) => operation === request.id))
    return phasesInOrder([sent, isStored && stored, receipt, failedPhase('committed', 'lost')])
  // Without a receipt, a record cannot be followed beyond the cells on screen.
  if (record.acks === '0' && !isStored && now.at - now.actedAt > now.config.requestTimeout) return undefined
  const offset = record.offset ?? cellOf(shownCopy(partition), record)?.offset ?? Infinity
  const isCommitted = offset < partition.highWatermark
  const needed = Math.max(partition.isr.length, partition.minInsync)
  const copies = holders.filter(({ isInSync }) => isInSync).length
  const isRead = view.consumers.some(({ readings }) =>
    readings.some((one) => one.partition === partition.id && one.done > offset),
  )
  return phasesInOrder([
    sent,
    stored,
    record.acks === '1' && receipt,
    phase('copied', isCommitted ? 'copied' : `${copies} of ${needed} copies`, isCommitted || copies >= needed),
    phase('committed', 'commit', isCommitted),
    record.acks === 'all' && receipt,
    view.consumers.length > 0 && phase('read', 'read', isRead),
  ])
}

/** The records that the user has just sent to a group. */
export function batchPhases(now: Now, { saves }: GroupView, shares: readonly Share[], isSmooth: boolean) {
  const records = justSent(now)
  if (records.length === 0) return undefined
  const passed = (id: string, words: string, markOf: (share: Share) => number): Phase => {
    const { length } = records.filter((record) => {
      const share = shares.find(({ partition }) => partition.id === record.partition)
      return share && (record.offset ?? cellOf(shownCopy(share.partition), record)?.offset ?? Infinity) < markOf(share)
    })
    return phase(id, `${length} of ${records.length} ${words}`, length === records.length)
  }
  const speed = isSmooth && now.config.workTime > 0 ? now.config.workTime / WORK_SHOWN_FOR : undefined
  const work = { ...passed('processed', 'processed', ({ read }) => read), speed }
  const bookmarks = passed('saved', 'offsets committed', ({ saved }) => saved)
  const sent = phase('sent', `${plural(records.length, 'record')} queued`, now.request?.cause)
  const failed = records.filter(isGivenUp).length
  if (failed > 0) return [sent, failedPhase('stored', `no ack for ${failed}`)]
  const stored = passed('stored', 'stored', ({ partition }) => shownCopy(partition)?.end ?? 0)
  return phasesInOrder([sent, stored, ...(saves === 'before' ? [bookmarks, work] : [work, bookmarks])])
}

/** After the user has added a partition, or a consumer has joined, left or crashed. `handOver` says what moves. */
export function rebalancePhases(now: Now, isMoving: boolean, handOver: string): Phase[] | undefined {
  const { view, last, answers, actedAt } = now
  const action = actionPhase(now)
  const [expelled] = eventsOf(now, 'expelled', action?.seq)
  const [assigned] = eventsOf(now, 'rebalances', action?.seq)
  const isCrash = last?.type === 'crash' && view.consumers.some(({ id }) => id === last.process)
  const isSilent = isCrash && countdownOf(view, 'expel', last.process) !== undefined
  if (!(isCrash ? isSilent || expelled : last?.type === 'act' && (isMoving || assigned))) return undefined
  const isOver = !isSilent && !isMoving
  const twice = answers.filter(({ at, verdict }) => at >= actedAt && verdict === 'wrong')
  return phasesInOrder(
    [
      action,
      isCrash && phase('expelled', 'session ends', expelled),
      phase('assigned', 'new assignment', assigned ?? isOver),
      phase('moved', assigned ? handOver : 'handover', isOver && (eventsOf(now, 'owns', action?.seq).at(-1) ?? true)),
      twice.length > 0 && failedPhase('twice', `${twice.length} repeated`, twice[0]),
    ],
    ['assigned'],
  )
}

/** The producer's latest transaction, from its beginning to the consumer. */
export function transactionPhases(now: Now, { name, client, state }: TransactionView): Phase[] | undefined {
  const { view, world, last } = now
  const began = eventsOf(now, 'begins').findLast(({ details }) => details.transaction === name)
  if (began === undefined || last?.type !== 'invoke' || justSent(now).at(-1)?.transaction === null) return undefined
  const records = view.producers.flatMap(({ requests }) => requests.filter((one) => one.transaction === name))
  const logs = view.partitions.filter(({ id }) => records.some(({ partition }) => partition === id))
  const stored = records.filter((one) => one.offset !== null || logs.some((log) => cellOf(shownCopy(log), one)))
  const asked = eventsOf(now, 'ends', began.seq).find(({ details }) => details.transaction === name)
  const latest = latestDecision(now)
  const decided =
    latest && (latest.details.cause === 'timeout' || latest.seq > (asked?.seq ?? Infinity)) ? latest : undefined
  const markers = eventsOf(now, 'marked', decided?.seq ?? Infinity).filter(
    ({ details }) => details.id === decided?.details.id,
  )
  const marked = logs.filter(({ id }) => markers.some(({ details }) => details.partition === id))
  // A partition that the coordinator never heard of gets no marker.
  const known = [
    ...stored.map((one) => one.partition),
    ...(view.transactions?.ids.flatMap((one) => one.unmarked) ?? []),
  ]
  const due = logs.filter((log) => !decided || marked.includes(log) || known.includes(log.id)).length
  const marker = (decided ?? asked)?.details.marker
  const count = `${stored.length} of ${records.length} stored`
  const isShort = stored.length < records.length
  const opening = [
    phase('began', 'begin', began),
    records.length === 0
      ? !asked && phase('stored', 'send records')
      : isShort && (decided || records.some(isGivenUp))
        ? failedPhase('stored', count)
        : phase('stored', count, !isShort),
    decided?.details.cause === 'timeout'
      ? failedPhase('asked', 'timed out', decided)
      : asked && asked.details.marker !== marker
        ? failedPhase('asked', `no ${asked.details.marker}`, decided)
        : phase('asked', marker ? `ask to ${marker}` : 'commit or abort', asked),
  ]
  if (!decided && (state === 'unknown' || state === 'aborted' || state === 'committed'))
    return phasesInOrder([...opening, state === 'unknown' && failedPhase('decided', 'no answer')])
  const allMarked = marked.length === due && (markers.at(-1) ?? true)
  const coordinator = view.transactions?.coordinator
  const isLogged = decided?.isReplicated || markers.length > 0 || state === 'committed' || state === 'aborted'
  const isApart = !decided && asked && coordinator && obstacle(world, client, coordinator)
  return phasesInOrder([
    ...opening,
    phase('decided', isApart ? `reach ${who(coordinator)}` : `coordinator logs ${marker ?? 'it'}`, isLogged && decided),
    stored.length > 0 && phase('marked', `${marked.length} of ${plural(due, 'marker')}`, allMarked),
  ])
}

/** After the user has parted a broker from the controller. */
export function failoverPhases(now: Now): Phase[] | undefined {
  const { view, last } = now
  if (last?.type !== 'crash' && last?.type !== 'cut' && last?.type !== 'pause') return undefined
  const action = actionPhase(now)
  const silent = view.countdowns.filter(({ timer }) => timer === 'fence').map(({ of }) => of)
  const fenced = eventsOf(now, 'fenced', action?.seq)
  const brokers = [...new Set([...silent, ...fenced.map(({ details }) => details.broker)])]
  if (brokers.length === 0) return undefined
  const elected = eventsOf(now, 'elected', action?.seq).at(-1)
  const heir = elected?.details.leader
  const outcome = heir
    ? phase('elected', `${who(heir)} elected`, elected)
    : elected && failedPhase('elected', 'nobody elected', elected)
  return phasesInOrder([
    action,
    silent.length > 0
      ? phase('fenced', 'session ends')
      : phase('fenced', `${spellBrokers(brokers)} fenced`, fenced.at(-1)),
    view.partitions.some(({ leader }) => silent.includes(leader ?? '')) ? phase('elected', 'election') : outcome,
  ])
}
