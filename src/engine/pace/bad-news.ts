import type { Micros } from '../../base/units.ts'
import { harmCount, isBad, type RunResult } from '../../features/outcome/result.ts'
import { withoutCounts } from '../../features/pace/stretch.ts'
import { type OutcomeParts, outcomeOf } from '../outcome/outcome.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { type Narrator, situationNow } from './situation-now.ts'
import { seek, type Work } from './work.ts'

/** The amber and red results, worst first, by a key that is the same at any instant. Answers to requests are left out. */
export function badResults(timeline: Timeline, parts: OutcomeParts): Map<string, RunResult> {
  const keyOf = (one: RunResult) => JSON.stringify([one.id, one.grade, one.state, one.which, harmCount(one)])
  const results = outcomeOf(timeline, parts).filter(
    (one) => isBad(one) && one.request === undefined && one.id !== 'headline',
  )
  return new Map(results.map((one) => [keyOf(one), one]))
}

/** The headline, if it is amber or red. One that repeats for ever, like failing elections, is without its counts. */
export function badHeadline(timeline: Timeline, narrator: Narrator | undefined): string | undefined {
  if (narrator === undefined) return undefined
  const { headline, situation } = situationNow(timeline, narrator)
  if (headline.tone !== 'bad' && headline.tone !== 'allowed') return undefined
  return (situation.isRoutine ?? timeline.world.workload !== null) ? withoutCounts(headline.text) : headline.text
}

export interface NewsReader {
  parts: OutcomeParts
  narrator: Narrator | undefined
}

function* newsAt(timeline: Timeline, { parts, narrator }: NewsReader, at: Micros) {
  yield* seek(timeline, at)
  const headline = badHeadline(timeline, narrator)
  const results = badResults(timeline, parts)
  return { at, headline, results, all: [headline ?? [], ...results.keys()].flat() }
}

/**
 * Finds an instant that shows all the bad news which the page showed at `seen`. That is the timeline's own instant if it
 * does, and otherwise the one at which that news became complete, to within `precision`. `untold` is a result that came
 * so late, and changed no headline.
 */
export function* findBadNews(
  timeline: Timeline,
  reader: NewsReader,
  seen: Micros,
  precision: Micros,
): Work<{ at: Micros; untold?: RunResult | undefined }> {
  const first = yield* newsAt(timeline, reader, timeline.moment.at)
  const last = yield* newsAt(timeline, reader, seen)
  const isComplete = ({ all }: typeof last) => last.all.every((news) => all.includes(news))
  if (isComplete(first)) return { at: first.at }
  if (seen < first.at) return { at: seen }
  let before = first
  let after = last
  while (after.at - before.at > Math.max(1, precision)) {
    const middle = yield* newsAt(timeline, reader, Math.floor((before.at + after.at) / 2))
    if (isComplete(middle)) after = middle
    else before = middle
  }
  const late = [...after.results].flatMap(([key, result]) => (first.results.has(key) || result.isRepeat ? [] : result))
  return { at: after.at, untold: after.headline === before.headline ? late[0] : undefined }
}
