import {
  castOf,
  causeOf,
  type Inquiry,
  listOf,
  type Noted,
  plural,
  type ProcessId,
  type Requested,
  type Trace,
  who,
} from '../../../../kit/index.ts'
import type { Position } from '../../protocol/groups/messages.ts'
import type { PartitionId } from '../../protocol/record.ts'
import type { Kafka } from '../../types.ts'
import { wordOf } from '../../view-model/names.ts'
import { brokerState } from '../../view-model/world.ts'
import { processOf } from '../member-name.ts'

type Read = Noted<Kafka, 'read'>

const offsetIn = (positions: readonly Position[], partition: PartitionId): number =>
  positions.find((one) => one.partition === partition)?.offset ?? 0

/** `m1, m2 and m3`, or `m1 to m8`. */
function rangeOf(values: readonly string[]): string {
  const words = values.map(wordOf)
  return words.length > 3 ? `${words[0]} to ${words.at(-1)}` : listOf(words)
}

const valuesOf = (reads: readonly Read[]): string[] => reads.map(({ note }) => note.record.value)

const fetchOf = (trace: Trace<Kafka>, reader: ProcessId, partition: PartitionId, offset: number, before: number) =>
  trace.trips('FetchReply').findLast(({ to, message: one, arrival }) => {
    const hasIt = one.partition === partition && one.offset <= offset && offset < one.offset + one.records.length
    return to === reader && arrival < before && hasIt
  })

/** The coordinator's committed offset, as a bar. */
function drawOffsets({ trace, sketch }: Inquiry<Kafka>, partition: PartitionId): void {
  sketch.people(...trace.world.ids('consumer'))
  sketch.bars((world, id) => {
    const saved = brokerState(world, id)?.group?.saved
    const offset = saved && offsetIn(saved, partition)
    if (offset === undefined) return null
    return offset === 0
      ? { label: 'no offset committed', kind: 'lacks' }
      : { label: `offset ${offset} committed`, hue: 7 }
  })
}

/** A record that was processed again, because its first reader had not committed the offset. */
export function drawRepeat(inquiry: Inquiry<Kafka>, { wrong, verdict }: Requested<Kafka>): void {
  const { trace, sketch } = inquiry
  const blamed = trace.firstNote('read', { seq: wrong?.seq })
  if (blamed === undefined) return
  const { partition } = blamed.note
  const start = trace.lastTrip('OffsetFetchReply', { to: blamed.process, arrivedBefore: blamed })
  const reads = trace.notes('read', { note: { partition } })
  const again = reads.find(({ process, seq }) => process === blamed.process && seq > (start?.arrival ?? Infinity))
  const first = again && reads.findLast(({ seq, note }) => seq < again.seq && note.offset === again.note.offset)
  if (start === undefined || again === undefined || first === undefined || again.seq > blamed.seq) return
  const reader = first.process
  const name = who(reader)
  const between = { after: first, before: again }
  const crash = trace.firstEvent('crashed', { ...between, process: reader })
  const left = trace.firstNote('pollTimedOut', { ...between, process: reader })
  const expelled = trace.notes('expelled', between).find(({ note }) => processOf(note.member) === reader)
  const until = (crash ?? left ?? start.sent).seq
  const done = reads.filter(({ process, seq }) => process === reader && seq >= first.seq && seq < until)
  const repeats = valuesOf(
    reads.filter(({ process, seq }) => process === again.process && seq >= again.seq && seq <= blamed.seq),
  )
  const word = rangeOf(repeats)
  const is = repeats.length > 1 ? 'are' : 'is'
  sketch.ask(
    left && !crash
      ? `Why does ${name} leave the group, and why ${is} ${word} repeated?`
      : `Why ${is} ${word} processed twice?`,
  )
  drawOffsets(inquiry, partition)
  sketch.cast(start.from, { role: 'coordinator' })
  const work = rangeOf(valuesOf(done))
  sketch.mark(done.at(-1) ?? first, `has processed ${work}`, {
    tell: `${name} processes ${work}, but has not committed the offset.`,
  })
  const fetched = fetchOf(trace, reader, partition, first.note.offset, first.seq)
  sketch.arrow(fetched, rangeOf(fetched?.message.records.map(({ value }) => value) ?? []), { hue: castOf(reader).hue })
  if (crash) sketch.mark(crash, 'crashes before committing', { tell: `${name} crashes.` })
  else if (left) drawSlowPoll(inquiry, left)
  else if (expelled) sketch.mark(expelled, `expels ${name}`, { tell: `The coordinator expels the silent ${name}.` })
  const commit = trace.lastTrip('OffsetCommit', { from: reader, sentAfter: first, sentBefore: again })
  if (commit && offsetIn(commit.message.positions, partition) > first.note.offset)
    sketch.arrow(commit, commit.fate === 'arrived' ? 'commit, too late' : 'commit')
  sketch.arrow(start, `start at offset ${again.note.offset}`, { hue: 7 })
  const tell = `${who(again.process)} starts at the committed offset, and processes ${word} again.`
  sketch.mark(blamed, `processes ${word} again`, { verdict, tell })
}

function drawSlowPoll({ trace, sketch }: Inquiry<Kafka>, left: Noted<Kafka, 'pollTimedOut'>): void {
  const { process: reader, note } = left
  const polled = trace.event(causeOf(trace.trigger(left), 'timer'))
  if (polled) sketch.wait(reader, polled, left, `works for ${sketch.between(polled, left)} without a poll`)
  sketch.arrow(trace.firstTrip('LeaveGroup', { from: reader, sentAfter: left }), 'I leave')
  const tell = `${who(reader)} misses max.poll.interval.ms with ${plural(note.unprocessed, 'record')} to go, and leaves the group.`
  sketch.mark(left, 'poll interval exceeded', { tell })
}

/** Records that nobody processes, because their reader committed the offset and then crashed. */
export function drawSkip(inquiry: Inquiry<Kafka>, { completed, wrong, verdict }: Requested<Kafka>): void {
  const { trace, sketch } = inquiry
  if (completed?.outcome.type !== 'ok' || completed.outcome.offset === null || wrong === null) return
  const { partition, offset } = completed.outcome
  const saved = trace.notes('saved').find(({ note }) => offsetIn(note.positions, partition) > offset)
  const reader = processOf(saved?.note.member ?? '')
  const crash = trace.lastEvent('crashed', { process: reader, until: wrong })
  const fetched = crash && fetchOf(trace, reader, partition, offset, crash.seq)
  if (saved === undefined || crash === undefined || fetched === undefined) return
  const position = offsetIn(saved.note.positions, partition)
  const done = trace.notes('read', { process: reader, note: { partition }, after: fetched.arrival, before: crash })
  const { records, offset: from } = fetched.message
  const values = records.map(({ value }) => value)
  const skipped = values.slice(Math.max(0, (done.at(-1)?.note.offset ?? -1) + 1 - from), position - from)
  const name = who(reader)
  sketch.ask(`Why ${skipped.length > 1 ? 'are' : 'is'} ${rangeOf(skipped)} never processed?`)
  drawOffsets(inquiry, partition)
  sketch.cast(saved.process, { role: 'coordinator' })
  sketch.arrow(fetched, rangeOf(values), { hue: castOf(reader).hue })
  sketch.arrow(trace.broughtBy(saved), `commit offset ${position}`, { hue: 7 })
  sketch.mark(saved, 'committed before the work', { tell: `${name} commits offset ${position} before doing the work.` })
  const last = done.at(-1)
  sketch.mark(last, `has processed ${rangeOf(valuesOf(done))}`)
  const start = trace
    .trips('OffsetFetchReply', { fate: 'arrived', arrivedAfter: crash })
    .find(({ message }) => offsetIn(message.positions, partition) >= position)
  const loss = `skips ${rangeOf(skipped)}`
  const tell = `${name} crashes before processing ${rangeOf(skipped)}.`
  sketch.mark(crash, start ? '' : loss, { verdict: start ? null : verdict, tell })
  if (!start?.end) return
  sketch.arrow(start, `start at offset ${position}`, { hue: 7 })
  sketch.mark(start.end, loss, { verdict, tell: `${who(start.to)} goes on from the committed offset.` })
}
