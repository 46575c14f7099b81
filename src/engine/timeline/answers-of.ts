import { answersIn, findingAt } from '../../check/answers/answers.ts'
import type { JudgedAnswer } from '../../check/answers/judged-answer.ts'
import type { Timeline } from './timeline.ts'

/** The stale, lost and wrong answers up to the timeline's moment or an earlier event, of the requests that the run keeps. */
export function wrongAnswersOf({ lab, chronicle, seq: now }: Timeline, seq = now): JudgedAnswer[] {
  const wrong = chronicle.history.records.filter((record) => findingAt(record, seq) !== undefined)
  return answersIn(lab, wrong, seq)
}
