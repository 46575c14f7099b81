import { formatDuration, listOf, plural, type ProcessId } from '../../../../kit/index.ts'
import type { KafkaConfig } from '../../protocol/config.ts'
import type { ExposedView, KafkaView, PartitionView } from '../../view-model/view-types.ts'
import type { Answer } from './answer.ts'
import { chosenPartition, replicaOn } from '../../view-model/chosen.ts'
import {
  endangered,
  hasRunningLeader,
  leaderAfter,
  lostRecords,
  stillEligible,
} from '../../view-model/predict-crash.ts'
import { quoted } from './quoted.ts'

/** Is a record lost? Answers for the selected broker, or else for the leader of the chosen partition. */
export function crashAnswer(view: KafkaView, selected: ProcessId | null, config: KafkaConfig): Answer {
  const partition = chosenPartition(view)
  const { brokers } = view.controller
  const picked = brokers.find(({ id }) => id === selected)
  const lost = chosenLast(lostRecords(view), partition)
  // A loss that is under way, or a user's own record at risk, matters more than the selection.
  const own = view.producers.flatMap(({ requests }) => requests.filter(({ isPoem }) => !isPoem).slice(-1))
  const risky = brokers.find(
    ({ id, status }) =>
      view.partitions.some(({ leader }) => leader === id) &&
      endangered(view, id, config.unclean).some(
        ({ value }) => status === 'down' || own.some((one) => one.value === value),
      ),
  )
  const harmed = view.partitions.find(({ id }) => id === lost.at(-1)?.partition)
  if (harmed !== undefined && risky === undefined && picked?.status !== 'up')
    return {
      question: 'Is a record lost?',
      text: `Yes: ${listed(lost)} The ${hasRunningLeader(harmed) ? 'current' : 'last'} leader of ${harmed.id} has no copy.${alsoIn(lost)}`,
      isBad: true,
    }
  const broker = risky ?? picked ?? brokers.find(({ id }) => id === partition.leader)
  if (broker === undefined) return leaderless(view, partition)
  const { id, status } = broker
  const question =
    status === 'down'
      ? `${id} is down. Is a record lost?`
      : `If ${id} ${config.crash === 'power' ? 'loses power' : 'crashes'} now, is a record lost?`
  const records = chosenLast(endangered(view, id, config.unclean), partition)
  const affected = view.partitions.find((one) => one.id === records.at(-1)?.partition)
  if (affected !== undefined) {
    const next = leaderAfter(view, affected, id, config.unclean)
    const why =
      next === null
        ? `${affected.id} then waits for ${awaited(view, affected, id)}, and its next leader has no copy on disk.`
        : `The next leader of ${affected.id}, ${next}, has no copy yet.`
    return { question, text: `Yes: ${listed(records)} ${why}${alsoIn(records)}`, isBad: true }
  }
  if (partition.leader === null) return leaderless(view, partition)
  const isUnchecked = config.acks === '0'
  const verdict = isUnchecked
    ? 'Perhaps: with acks=0, records sent to a dead leader vanish.'
    : lost.length > 0
      ? `${quoted(lost.map(({ value }) => value))} is lost already; nothing more would be.`
      : 'No acknowledged record is lost.'
  return { question, text: `${verdict} ${outlook(view, partition, id, config)}`, isBad: isUnchecked || lost.length > 0 }
}

/** The answer describes the last record, which should be one on the stage. */
const chosenLast = (records: readonly ExposedView[], { id }: PartitionView): readonly ExposedView[] =>
  records.toSorted((a, b) => Number(a.partition === id) - Number(b.partition === id))

function alsoIn(records: readonly ExposedView[]): string {
  const others = [...new Set(records.map((one) => one.partition))].filter((id) => id !== records.at(-1)?.partition)
  return others.length === 0 ? '' : ` Records of ${listOf(others.toSorted())} are lost too.`
}

/** The newest loss, with the others of its kind. */
function listed(records: readonly ExposedView[]): string {
  const { acks, partition } = records.at(-1) as ExposedView
  const values = records.filter((one) => one.acks === acks && one.partition === partition).map(({ value }) => value)
  return `${quoted(values)}, ${acks === '0' ? 'sent' : 'acknowledged'} with acks=${acks}.`
}

/** Names the next leader, and says whether writes go on. */
function outlook(view: KafkaView, partition: PartitionView, broker: ProcessId, config: KafkaConfig): string {
  const { id, leader, isr, minInsync } = partition
  const next = leaderAfter(view, partition, broker, config.unclean)
  if (next === null) return `${id} then has no leader and waits for ${awaited(view, partition, broker)}.`
  if (isr.includes(broker) && view.controller.status !== 'up')
    return `Writes to ${id} with acks=all wait until the controller is back and fences ${broker}.`
  const wait = formatDuration(config.sessionTimeout)
  const who =
    next !== leader
      ? `${next} takes over ${id} within ${wait}`
      : isr.includes(broker)
        ? `Writes to ${id} wait up to ${wait} for ${broker}`
        : `${next} leads ${id}`
  const left = Math.max(1, isr.filter((one) => one !== broker && replicaOn(partition, one)?.status !== 'down').length)
  return `${who}. ${plural(left, 'broker')} would remain in sync, ${left < minInsync ? 'too few' : 'enough'} for acks=all.`
}

/** One trusted copy is enough. Without one, every candidate must restart, and then the last leader is elected. */
function awaited(view: KafkaView, partition: PartitionView, crashed: ProcessId): string {
  const { isr, elr, lastLeader } = partition
  return (
    stillEligible(view, partition, crashed).join(' or ') ||
    listOf([...new Set([...isr, ...elr, ...(lastLeader === null ? [] : [lastLeader])])])
  )
}

function leaderless(view: KafkaView, partition: PartitionView): Answer {
  return {
    question: `Why does nobody lead ${partition.id}?`,
    text: `The controller reaches no broker that is known to have a complete copy. A broker that crashed does not count, because it may have lost unflushed records. It waits for ${awaited(view, partition, '')}.`,
    isBad: true,
  }
}
