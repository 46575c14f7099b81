import { must } from '../../../base/assert.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { Explanation } from '../../../features/narration/explain.ts'
import { namerOf } from '../../../features/narration/namer.ts'
import { explain } from '../../../engine/explain/explain.ts'
import type { Timeline } from '../../../engine/timeline/timeline.ts'
import type { Player } from '../free-play/player.testing.ts'

/** The answer to *Why?*, with the names that the page shows. */
export const ask = (timeline: Timeline, subject: Subject): Promise<Explanation> =>
  explain(timeline, subject, namerOf(timeline.lab, timeline.world))

/** Presses *Why?* beside the headline. Null if the headline has no subject. */
export async function askHeadline(player: Player): Promise<Explanation | null> {
  const { subject } = player.look().headline
  return subject ? ask(player.timeline, subject) : null
}

/** An answer as it reads with its sentences, and as it looks with them covered. */
export function readAnswer(answer: Explanation | null) {
  const { question, steps, diagram } = must(answer, 'an answer')
  const { arrows = [], bars = [], marks = [], regions = [], lanes = [] } = diagram ?? {}
  return {
    question,
    steps: steps.map(({ text }) => text),
    lanes: lanes.flatMap(({ ids }) => ids),
    labels: [...arrows, ...bars, ...marks, ...regions].map(({ label }) => label),
    cards: marks.flatMap(({ shows }) =>
      shows.map(({ name, cells }) => [name, ...cells.map(({ text }) => text)].join(' ')),
    ),
  }
}
