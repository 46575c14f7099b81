import { formatDuration, obstacle, who } from '../../../../kit/index.ts'
import { backlogOf, type Pending } from '../../view-model/backlog.ts'
import type { PartitionView } from '../../view-model/view-types.ts'
import { troubleIn } from './partition.ts'
import { type Now, quote, quotes, type KafkaHeadline } from './words.ts'

const LONGEST_HEADLINE = 104

/** Begins a partition's trouble with what it means for the user's request. */
export function withFate(trouble: KafkaHeadline | null, lead: string, why: string): KafkaHeadline | null {
  if (trouble === null) return null
  const text = `${lead} ${trouble.cause}.`
  const fits = trouble.cause !== undefined && text.length <= LONGEST_HEADLINE
  return { ...trouble, ...(fits && { text, subject: null }), why: `${why}\n${trouble.why ?? ''}`.trim() }
}

/** The replaced leader of a partition without one, if it alone has the acknowledged records that are not committed. */
function replacedHolder({ view }: Now, partition: PartitionView): string | undefined {
  const { leader, lastLeader, replicas } = partition
  const old = replicas.find(({ broker, role }) => leader === null && role === 'leader' && broker !== lastLeader)?.broker
  const isAlone = ({ line }: Pending) => view.exposed.some((one) => one.line === line && one.holders.join() === old)
  return backlogOf(view, partition).every(isAlone) ? old : undefined
}

/** The backlog, without the records that are only on their way to a broker that will take them. */
function heldIn({ view, world, config }: Now, partition: PartitionView): Pending[] {
  const { replicas, isr, minInsync } = partition
  const isReached = replicas.some(
    ({ broker, role }) => role === 'leader' && view.producers.some(({ id }) => !obstacle(world, id, broker)),
  )
  const isTaken = isReached && (config.acks !== 'all' || isr.length >= minInsync)
  return backlogOf(view, partition).filter(({ fate }) => fate !== 'waiting' || !isTaken)
}

/** Where the user's records are, if the trouble of one of these partitions holds them up. */
export function heldRecords(now: Now, partitions: readonly PartitionView[]): KafkaHeadline | null {
  const causeIn = (one: PartitionView) => troubleIn(now, [one])?.cause
  const all = partitions.filter((one) => heldIn(now, one).length > 0 && causeIn(one))
  // The headline has room for one cause, so it counts only the records that this cause holds up.
  const cause = troubleIn(now, all)?.cause
  const others = all.filter((one) => cause !== undefined && causeIn(one) !== cause)
  const blocked = all.filter((one) => !others.includes(one))
  const records = blocked.flatMap((one) => heldIn(now, one)).toSorted((a, b) => a.line - b.line)
  const [first] = records
  if (first === undefined) return null
  const isOne = records.length === 1
  const subject = isOne ? quote(first) : `${records.length} records`
  const old = blocked.map((one) => replacedHolder(now, one)).find((one) => one !== undefined)
  if (old !== undefined && records.every(({ fate }) => fate === 'stored'))
    return withFate(
      troubleIn(now, blocked),
      `Only the old leader has ${subject}:`,
      `${who(old)} acknowledged ${quotes(records.map(({ value }) => value))}, but has been replaced. Whether that is lost depends on who leads next, and no other broker has a copy.`,
    )
  const lead = {
    stored: `${subject} ${isOne ? 'is' : 'are'} stored, but not committed`,
    waiting: `${subject} ${isOne ? 'waits' : 'wait'} in the producer`,
    failed: `The producer gave up on ${subject}`,
  }[first.fate]
  const isAlike = records.every(({ fate }) => fate === first.fate)
  const tell = (fate: Pending['fate'], sentence: (values: string) => string) => {
    const values = records.filter((one) => one.fate === fate).map(({ value }) => value)
    return values.length === 0 ? [] : [sentence(quotes(values))]
  }
  const limit = formatDuration(now.config.deliveryTimeout)
  const why = [
    ...tell('stored', (values) => `A broker has stored ${values}, but consumers get only committed records.`),
    ...tell('waiting', (values) => `The producer keeps trying to send ${values}, for up to ${limit}.`),
    ...tell('failed', (values) => `The producer got no ack for ${values}, and no longer tries.`),
    ...others.map((one) => `${who(one.id)} holds up records too: ${causeIn(one)}.`),
  ]
  // The producer may have given up before this trouble began.
  const link = records.some(({ fate }) => fate === 'failed') ? '. Now' : ':'
  return withFate(troubleIn(now, blocked), (isAlike ? lead : `${subject} are not delivered`) + link, why.join(' '))
}
