import { type Event, type Finding, monitor, type ProcessId, who, type World } from '../../../../kit/index.ts'
import type { Note } from '../../protocol/notes.ts'
import { replicaOf } from '../../view-model/world.ts'
import type { LogRecord, Marker, Offset, PartitionId } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'
import { blame, type Judged, keepReceipt, nothingJudged } from './receipts.ts'

interface Memory extends Judged {
  /** Records that consumers have read before their transactions ended. Replaced, never changed. */
  early: readonly LogRecord[]
  /** The latest transactions, by the application's name for them. */
  transactions: Map<string, Known>
  logs: Map<PartitionId, Scanned>
  waived: string | null
}

interface Known {
  readonly client: ProcessId
  readonly asked: Marker | null
  /** The first outcome that was seen, and where. */
  readonly outcome: { readonly marker: Marker; readonly where: string } | null
}

/** The committed part of a partition. */
interface Scanned {
  readonly to: Offset
  readonly leaderEpoch: number
  /** The first record of each transaction that has no marker here yet. */
  readonly open: readonly LogRecord[]
}

const MAX_TRANSACTIONS = 1000
const PAST = { commit: 'committed', abort: 'aborted' } as const

export const allOrNothing = monitor<Kafka, Memory>({
  name: 'All or Nothing',
  says: 'A transaction commits only if its producer asked for it, and ends the same way in every partition and in the producer’s answer. A read_committed consumer gets only records of committed transactions.',
  source: 'KIP-98, KIP-890',
  on: ['noted', 'completed'],
  begin: () => ({ ...nothingJudged(), early: [], transactions: new Map(), logs: new Map(), waived: null }),
  wrongAnswers: ({ wrong }) => wrong,
  unpromised: ({ waived }) => waived,
  watch(memory, event, world): Finding | null {
    keepReceipt(memory, event, world)
    if (event.type !== 'noted' || memory.waived !== null || !world.config.transactions) return null
    const text = check(memory, event.process, event.note, world)
    judgeReads(memory, event, world)
    return text === null ? null : { text, nodes: [event.process] }
  },
})

/** Finds the records that a consumer got although their transactions abort. */
function judgeReads(memory: Memory, event: Extract<Event<Kafka>, { type: 'noted' }>, { config }: World<Kafka>): void {
  const { note } = event
  if (note.type === 'read' && note.record.transaction !== undefined) memory.early = [...memory.early, note.record]
  if (memory.early.length === 0) return
  const outcomeOf = ({ transaction = '' }: LogRecord) => memory.transactions.get(transaction)?.outcome
  for (const record of memory.early.filter((one) => outcomeOf(one)?.marker === 'abort'))
    blame(memory, record, event, {
      verdict: 'wrong',
      promised: config.isolation === 'read_committed',
      code: 'aborted',
      title: 'Aborted, but read',
      note: `“${record.value}”`,
      text: `The consumer got “${record.value}”, although its transaction was aborted.`,
    })
  memory.early = memory.early.filter((one) => outcomeOf(one) === null)
}

function check(memory: Memory, process: ProcessId, note: Note, world: World<Kafka>): string | null {
  const { transactions, logs } = memory
  switch (note.type) {
    case 'begins':
      transactions.set(note.transaction, { client: process, asked: null, outcome: null })
      if (transactions.size > MAX_TRANSACTIONS) transactions.delete(transactions.keys().next().value as string)
      return null
    case 'ends': {
      const known = transactions.get(note.transaction)
      if (known !== undefined) transactions.set(note.transaction, { ...known, asked: note.marker })
      return null
    }
    case 'ended':
      return note.marker === null ? null : settle(memory, note.transaction, note.marker, 'in its answer')
    case 'committed':
      return scan(memory, process, note, world)
    case 'elected':
      if (note.how === 'unclean') memory.waived = 'an unclean election has taken place'
      return null
    case 'leads': {
      const scanned = logs.get(note.partition)
      if (scanned !== undefined && note.epoch > scanned.leaderEpoch && note.end < scanned.to)
        memory.waived = `${note.partition} has lost committed records`
      return null
    }
    case 'read': {
      const known = transactions.get(note.record.transaction ?? '')
      if (world.config.isolation !== 'read_committed' || known === undefined || known.outcome?.marker === 'commit')
        return null
      return `${who(process)} has read ${note.record.value}, although its transaction is not committed`
    }
    default:
      return null
  }
}

/** A marker ends all records of its producer before it, whichever transaction the application meant them for. */
function scan(
  memory: Memory,
  leader: ProcessId,
  { partition, to }: Extract<Note, { type: 'committed' }>,
  world: World<Kafka>,
): string | null {
  const before = memory.logs.get(partition) ?? { to: 0, open: [] }
  const replica = replicaOf(world, leader, partition)
  if (replica === null || to <= before.to) return null
  let open = [...before.open]
  let found: string | null = null
  for (const record of replica.log.slice(before.to, to)) {
    const { marker, producer, transaction } = record
    if (transaction !== undefined && !open.some((one) => one.transaction === transaction)) open.push(record)
    if (marker === undefined) continue
    for (const one of open.filter((each) => each.producer === producer))
      found = settle(memory, one.transaction ?? '', marker, `in ${who(partition)} (${one.value})`) ?? found
    open = open.filter((one) => one.producer !== producer)
  }
  memory.logs.set(partition, { to, leaderEpoch: replica.epochs.at(-1)?.epoch ?? 0, open })
  return found
}

function settle({ transactions }: Memory, name: string, marker: Marker, where: string): string | null {
  const known = transactions.get(name)
  if (known === undefined) return null
  const { client, asked, outcome } = known
  if (outcome !== null)
    return outcome.marker === marker
      ? null
      : `A transaction of ${who(client)} is ${PAST[outcome.marker]} ${outcome.where} and ${PAST[marker]} ${where}`
  transactions.set(name, { ...known, outcome: { marker, where } })
  return marker === 'commit' && asked !== 'commit'
    ? `A transaction of ${who(client)} is committed ${where}, although ${who(client)} has not asked to commit it`
    : null
}
