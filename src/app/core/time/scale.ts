import { firstWhere } from '../../../base/collections/binary-search.ts'
import type { Micros } from '../../../base/units.ts'
import type { EventLine } from '../../../engine/messages.ts'
import type { Tone } from '../../../features/narration/sentence.ts'

/** Stories that share a tick, represented by the most important one. */
export interface Mark {
  story: EventLine
  count: number
}

const WEIGHT: Record<Tone, number> = { plain: 0, good: 1, bad: 2, user: 3 }

/** One mark per bin at most: a long run has more stories than the strip has pixels. */
export function marksOf(stories: readonly EventLine[], bin: Micros): Mark[] {
  const marks = new Map<number, Mark>()
  for (const story of stories) {
    const n = Math.floor(story.at / bin)
    const known = marks.get(n)
    if (known === undefined) marks.set(n, { story, count: 1 })
    else if (WEIGHT[story.tone] > WEIGHT[known.story.tone]) marks.set(n, { story, count: known.count + 1 })
    else known.count++
  }
  return [...marks.values()]
}

/** Index of the last story that has happened by this event, or -1. */
export function lastLineBy(stories: readonly EventLine[], seq: number): number {
  return countOf(stories, (story) => story.seq <= seq) - 1
}

/** The stories of one instant, in their order. */
export function storiesAt(stories: readonly EventLine[], at: Micros): readonly EventLine[] {
  const before = countOf(stories, (story) => story.at < at)
  return stories.slice(
    before,
    countOf(stories, (story) => story.at <= at),
  )
}

/** The length of the prefix that satisfies `isSo`. */
function countOf(stories: readonly EventLine[], isSo: (story: EventLine) => boolean): number {
  return firstWhere(0, stories.length, (i) => !isSo(stories[i] as EventLine))
}

/** Whether a story gets a mark on the scrubber and in the diagram: a loss, an outcome, or a command. */
export const isMarked = ({ tone, kind }: Pick<EventLine, 'tone' | 'kind'>): boolean =>
  tone !== 'plain' || kind === 'command'
