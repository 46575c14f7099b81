import { type TimeScale, xOf } from '../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../base/units.ts'
import type { Sentence } from '../../../features/narration/sentence.ts'
import { textWidth } from '../../stage/text/measure.ts'
import { placeSlots, type Slot } from './slots.ts'

/** An important event, named above the lanes. */
export interface LaneEvent extends Sentence {
  seq: number
  at: Micros
}

export interface EventLabel extends Slot {
  event: LaneEvent
  words: string
  x: number
}

/** A shorter clause says too little, and a longer one gives way to the event's `brief`. */
const LEAST_LETTERS = 9
const MOST_LETTERS = 30
/** The least gap between labels. */
const GAP = 12
const RANK: Record<Sentence['tone'], number> = { bad: 0, user: 0, plain: 1, good: 2 }

/** The first clause of a sentence: “n1 wins term 2 with 3 of 5 votes” becomes “n1 wins term 2”. */
export function shortWords(text: string, actor = ''): string {
  const said = text.slice(actor.length).trimStart()
  const [rest = ''] = said.slice(LEAST_LETTERS).split(/[:;.] | \(| with | because |, (?!\w+\d)/)
  return (said.slice(0, LEAST_LETTERS) + rest).replace(/\.$/, '')
}

/** Labels for as many events as have room. Losses and actions come first. `size` scales the letters. */
export function labelsOf(events: readonly LaneEvent[], scale: TimeScale, size = 1): EventLabel[] {
  const labels: EventLabel[] = []
  const drawn = events.filter(({ at }) => at >= scale.from && at <= scale.to)
  // Of a few events the latest matters most. Of many, each new one would displace all labels.
  const order = drawn.length > 8 ? 1 : -1
  for (const event of drawn.toSorted((a, b) => RANK[a.tone] - RANK[b.tone] || order * (a.at - b.at))) {
    const x = xOf(scale, event.at)
    if (labels.some(({ preferredX, width }) => x > preferredX - GAP && x < preferredX + width + GAP)) continue
    const clause = shortWords(event.text, event.actor)
    // The sentence about a dropped or delayed message has that message's id.
    const words = clause.length > MOST_LETTERS || event.command === 'message' ? (event.brief ?? clause) : clause
    const width = textWidth(words, 14 * size, 600) + GAP
    // Centred if there is room, else to either side of its line.
    const slot = { from: x - width + GAP / 2, to: x + width, preferredX: x - width / 2, width, y: 0, height: 1 }
    const preferredX = placeSlots([...labels, slot], 0, Infinity).at(-1) ?? null
    if (preferredX !== null) labels.push({ ...slot, preferredX, event, words, x })
  }
  return labels
}
