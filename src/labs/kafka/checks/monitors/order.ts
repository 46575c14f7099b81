import { monitor, who, type World } from '../../../../kit/index.ts'
import { replicaOf } from '../../view-model/world.ts'
import type { LogRecord } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'

/** How far back to search for the producer's previous record. */
const MAX_LOOKBACK = 1000

/** Reads the leader's log, so it needs no memory. */
export const onceAndInOrder = monitor<Kafka>({
  name: 'Once and in Order',
  says: 'The records that a producer has written with acks=all are in a partition once, and in their order.',
  source: 'KIP-98: the idempotent producer',
  on: ['noted'],
  watch(_memory, event, world: World<Kafka>) {
    if (event.type !== 'noted' || event.note.type !== 'appended') return null
    const { note, process } = event
    const replica = replicaOf(world, process, note.partition)
    if (replica === null || !('role' in replica) || replica.role !== 'leader') return null
    const record = replica.log.at(note.from)
    if (record === undefined || record.sequence < 0) return null
    const before = earlier(replica.log, note.from, record)
    if (before === null || before.sequence + 1 === record.sequence) return null
    const isAgain = before.sequence >= record.sequence
    return {
      text: isAgain
        ? `${record.value} of ${who(record.producer)} is in ${who(note.partition)} again, at offset ${note.from}`
        : `${record.value} of ${who(record.producer)} is in ${who(note.partition)} ahead of a record that was sent earlier`,
      nodes: [process],
    }
  },
})

function earlier(log: { at(offset: number): LogRecord | undefined }, from: number, of: LogRecord): LogRecord | null {
  for (let offset = from - 1; offset >= Math.max(0, from - MAX_LOOKBACK); offset--) {
    const record = log.at(offset)
    if (record === undefined || record.producer !== of.producer || record.sequence < 0) continue
    return record.producerEpoch === of.producerEpoch ? record : null
  }
  return null
}
