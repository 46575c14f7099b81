import { reportNamer } from '../../base/names.ts'
import { namerOf, ownNamesOf } from '../../features/narration/namer.ts'
import { explain } from '../explain/explain.ts'
import { listQuestions } from '../explain/questions/questions.ts'
import type { Answer, Question } from '../messages.ts'
import type { Timeline } from '../timeline/timeline.ts'

type WhyQuestion = Extract<Question, { type: 'why' | 'questions' }>

/** An explanation works on replays, so a fault in it does no harm to the run and must not stop it. */
export async function answerWhy(timeline: Timeline, question: WhyQuestion): Promise<Answer> {
  const { lab, world } = timeline
  const names = question.keepsIds === true ? reportNamer(ownNamesOf(world)) : namerOf(lab, world)
  try {
    return question.type === 'why'
      ? { type: 'why', explanation: await explain(timeline, question.subject, names, question) }
      : { type: 'questions', list: await listQuestions(timeline, question.focus, names) }
  } catch (error) {
    return { type: 'error', text: error instanceof Error ? error.message : String(error) }
  }
}
