import { type Event, type Inquiry, isLostTrip, type ProcessId } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { obstacleOf } from '../faults.ts'
import { entryWords, logIn } from '../lookups.ts'
import { carries } from './copies.ts'

/** Why a server lacks the entry at `index` at an event: a lost copy, a wipe or a late start. Returns whether one is known. */
export function drawMissed(inquiry: Inquiry<Raft>, id: ProcessId, index: number, before: Event<Raft>): boolean {
  const { trace, sketch } = inquiry
  const sent = trace.trips('AppendEntries').filter((trip) => trip.to === id && trip.sent.seq < before.seq)
  const lost = sent.filter((trip) => isLostTrip(trip) && carries(trip, index))
  const first = lost.find(({ message }) => message.term === lost.at(-1)?.message.term)
  const wipe = trace.events('wiped').findLast(({ process, seq }) => process === id && seq < before.seq)
  if (wipe && logIn(trace.worldBefore(wipe), id).length >= index) return sketch.fault(wipe)
  const start = trace.events('started').find(({ process, restarted, at }) => process === id && !restarted && at > 0)
  if (start && index === 1 && sketch.fault(start, { on: id, tell: 'Its log is empty.' })) return true
  const entry = first?.message.entries.find((one) => one.index === index)
  const world = trace.worldBefore(before)
  const { causes } = obstacleOf(
    inquiry,
    first ? [first] : sent.filter((trip) => carries(trip, index)),
    first?.end ? trace.worldAfter(first.end) : world,
  )
  if (first && entry) {
    sketch.arrow(first, entryWords(trace, entry), { hue: termHue(entry.term) })
    sketch.fault(causes, { on: id })
    return true
  }
  if (sketch.fault(causes)) {
    sketch.arrow(
      sent.find((trip) => carries(trip, index)),
      'new entries',
    )
    return true
  }
  // A leader sends no entries to a follower that has not answered its heartbeats.
  const beat = sent.findLast((trip) => isLostTrip(trip) && trip.fate !== 'loss')
  return sketch.fault(beat, { on: id })
}
