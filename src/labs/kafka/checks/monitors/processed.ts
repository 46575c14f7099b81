import { castOf, type Event, monitor, plural, type Seen, shownBy, type World } from '../../../../kit/index.ts'
import { partitionIn } from '../../protocol/cluster.ts'
import type { Note } from '../../protocol/notes.ts'
import type { PartitionId } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'
import type { Handled, Processed } from '../../view-model/view-types.ts'
import { groupIn, metadataOf, replicaOf } from '../../view-model/world.ts'
import { blame, isSameSend, type Judged, keepReceipt, nothingJudged } from './receipts.ts'

type Memory = Judged & { done: Processed }

const NAME = 'Processed Once'
const NOTHING: Processed = { records: {}, twice: 0, never: 0 }
const MAX_RECORDS = 60

export const processedIn = (seen: Pick<Seen, 'shown'> | undefined): Processed => shownBy(seen, processedOnce) ?? NOTHING

/** Kafka never promises this, so it reports no violation. With transactions, a repeat's first output is aborted. */
export const processedOnce = monitor<Kafka, Memory, Processed>({
  name: NAME,
  says: 'A group processes each record once. A crash repeats records if the offset is committed after the work, and skips records if it is committed before.',
  source: 'Kafka’s design documentation: message delivery semantics',
  on: ['noted', 'completed', 'crashed'],
  begin: () => ({ ...nothingJudged(), done: NOTHING }),
  shows: ({ done }) => done,
  wrongAnswers: ({ wrong }) => wrong,
  unpromised: ({ done: { twice, never } }) =>
    twice + never === 0 ? null : `${plural(twice, 'record')} processed twice, and ${never} never`,
  unpromisedLabel: 'allowed here',
  watch(memory, event, world) {
    keepReceipt(memory, event, world)
    const note = event.type === 'noted' ? event.note : null
    if (event.type === 'noted' && note?.type === 'read') stamp(memory, event, note, world)
    else if (event.type === 'crashed' || note?.type === 'saved') findSkipped(memory, event, world)
    return null
  },
})

function keep(memory: Memory, partition: PartitionId, handled: Handled): void {
  const { records } = memory.done
  const others = (records[partition] ?? []).filter(({ offset }) => offset !== handled.offset)
  const all = [...others, handled].toSorted((a, b) => a.offset - b.offset).slice(-MAX_RECORDS)
  memory.done = { ...memory.done, records: { ...records, [partition]: all } }
}

function stamp(
  memory: Memory,
  event: Extract<Event<Kafka>, { type: 'noted' }>,
  { partition, offset, record }: Extract<Note, { type: 'read' }>,
  { config }: World<Kafka>,
): void {
  const { producer, line, value } = record
  const known = memory.done.records[partition] ?? []
  const before = known.find((one) => one.offset === offset && isSameSend(one, record))?.by ?? []
  const isForgotten = known.length === MAX_RECORDS && offset < (known[0]?.offset ?? 0)
  keep(memory, partition, { offset, producer, line, value, by: [...before.slice(-2), event.process] })
  if ((before.length !== 1 && !isForgotten) || config.saves === 'transaction') return
  memory.done = { ...memory.done, twice: memory.done.twice + 1 }
  const first = before[0] === undefined ? 'A consumer' : castOf(before[0]).name
  blame(memory, record, event, {
    verdict: 'wrong',
    promised: false,
    code: 'twice',
    title: 'Processed twice',
    note: `“${value}”`,
    text: `“${value}” was processed twice. ${first} had not committed the offset, so ${castOf(event.process).name} did it again.`,
  })
}

/** A record is skipped if the committed offset is past it, and no consumer has processed it or still holds it. */
function findSkipped(memory: Memory, event: Event<Kafka>, world: World<Kafka>): void {
  const held = world.ids('consumer').flatMap((id) => {
    const state = world.state(id)
    return state?.kind === 'consumer' ? state.work : []
  })
  for (const { partition, offset: saved } of groupIn(world)?.saved ?? []) {
    const next = (memory.done.records[partition]?.at(-1)?.offset ?? -1) + 1
    const end = Math.min(saved, held.find((one) => one.partition === partition)?.offset ?? saved)
    if (end <= next) continue
    const log = replicaOf(world, partitionIn(metadataOf(world), partition)?.leader ?? '', partition)?.log
    for (const [i, record] of (log?.slice(next, end) ?? []).entries()) {
      const { producer, line, value, marker, transaction } = record
      // A consumer skips markers and aborted records on purpose.
      if (marker !== undefined || transaction !== undefined) continue
      keep(memory, partition, { offset: next + i, producer, line, value, by: [] })
      memory.done = { ...memory.done, never: memory.done.never + 1 }
      blame(memory, record, event, {
        // The record is still in the log, so it is no lost write.
        verdict: 'wrong',
        promised: false,
        code: 'skipped',
        title: 'Never processed',
        note: `“${value}”`,
        text: `“${value}” is never processed. Its reader committed the offset first, and then crashed.`,
      })
    }
  }
}
