import type { Micros } from '../../base/units.ts'
import { type Subject, subjects } from '../../features/cause/subject.ts'
import type { Situate } from '../../features/situation/situation.ts'
import { situationNow } from '../pace/situation-now.ts'
import { wrongAnswersOf } from '../timeline/answers-of.ts'
import { pageRecorders } from '../timeline/recorders.ts'
import { Timeline } from '../timeline/timeline.ts'

/**
 * What a scenario's answer can be about if its author has named no subject, best first: the latest wrong answer, a
 * broken property, the request that the script ended on, and the subject of the headline that free play would show.
 */
export function subjectsAt(shown: Timeline, at: Micros, situate: Situate<unknown> | undefined): Subject[] {
  const timeline = at < shown.moment.at ? replayUntil(shown, at) : shown
  const { chronicle, seq } = timeline
  const isPast = (one: { seq: number }) => one.seq <= seq
  const wrong = wrongAnswersOf(timeline).findLast(isPast)
  const last = timeline.run().commands.findLast((one) => one.at <= at)
  const request = chronicle.history.records.findLast(({ byCommand, callSeq }) => byCommand && callSeq <= seq)
  const headline = situate && situationNow(timeline, { situate, inputs: {}, selected: null, window: {} }).headline
  return [
    subjects.request(wrong && { id: wrong.operation }),
    subjects.event(chronicle.violations.findLast(isPast)),
    subjects.request(last?.command.type === 'invoke' ? request : null),
    headline?.subject,
  ].filter((subject) => subject != null)
}

function replayUntil(shown: Timeline, at: Micros): Timeline {
  const timeline = new Timeline(shown.lab, shown.run(), { recorders: pageRecorders })
  timeline.seek(at)
  return timeline
}
