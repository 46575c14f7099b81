import { type Event, type Inquiry, isLostTrip, type ProcessId } from '../../../../../kit/index.ts'
import type { Raft } from '../../../types.ts'
import { termHue } from '../../../view-model/term-hue.ts'
import { obstacleOf } from '../faults.ts'
import { entryWords, logIn } from '../lookups.ts'
import { carries } from './copies.ts'

/** Why a server lacks the entry at `index` at an event: a lost copy, a wipe or a late start. */
export function drawMissed(inquiry: Inquiry<Raft>, id: ProcessId, index: number, before: Event<Raft>): void {
  const { trace, sketch } = inquiry
  const sent = trace.trips('AppendEntries', { to: id, sentBefore: before })
  const lost = sent.filter((trip) => isLostTrip(trip) && carries(trip, index))
  const first = lost.find(({ message }) => message.term === lost.at(-1)?.message.term)
  const wipe = trace.lastEvent('wiped', { process: id, before })
  if (wipe && logIn(trace.worldBefore(wipe), id).length >= index) return void sketch.fault(wipe)
  const start = trace.events('started').find(({ process, restarted, at }) => process === id && !restarted && at > 0)
  if (start && index === 1 && sketch.fault(start, { on: id, tell: 'Its log is empty.' })) return
  const entry = first?.message.entries.find((one) => one.index === index)
  const carriers = sent.filter((trip) => carries(trip, index))
  const world = first?.end ? trace.worldAfter(first.end) : trace.worldBefore(before)
  const { causes } = obstacleOf(inquiry, first ? [first] : carriers, world)
  if (first && entry) {
    sketch.arrow(first, entryWords(trace, entry), { hue: termHue(entry.term) })
    sketch.fault(causes, { on: id })
  } else if (sketch.fault(causes)) sketch.arrow(carriers[0], 'new entries')
  else {
    // A leader sends no entries to a follower that has not answered its heartbeats.
    const beat = sent.findLast((trip) => isLostTrip(trip) && trip.fate !== 'loss')
    sketch.fault(beat, { on: id })
  }
}
