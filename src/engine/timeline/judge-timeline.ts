import type { Evidence } from '../../check/answers/evidence.ts'
import { judgeAnswers } from '../../check/answers/judge-answers.ts'
import type { JudgedAnswer } from '../../check/answers/judged-answer.ts'
import type { Timeline } from './timeline.ts'

/** What is known of the answers up to the timeline's moment. */
export const evidenceOf = ({ chronicle, witness, seq }: Timeline, stories = chronicle.stories): Evidence => ({
  ...witness.evidence(seq),
  stories,
})

/** The judged answers up to the timeline's moment: all, or the `latest` ones. */
export const judgeTimeline = (
  timeline: Timeline,
  latest?: number,
  stories = timeline.chronicle.stories,
): JudgedAnswer[] => judgeAnswers(timeline.lab, evidenceOf(timeline, stories), latest)
