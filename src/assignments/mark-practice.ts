import { same } from '../check/plain.ts'
import { markQuestion, promptOf, rightText } from '../practice/answer.ts'
import { questionOf } from '../practice/question.ts'
import type { Answer } from './hand-in.ts'
import type { Check } from './job.ts'
import { MISSING, rounded, type TaskMark } from './marks.ts'
import { otherOrigin } from './other-assignment.ts'
import { type Origin, plainId, type PracticeTask, referenceOf, variantsOf } from './practice-task.ts'
import { SECRET_FORMAT } from './secret.ts'

export const NEEDS_SECRET = 'Questions are marked only with the teacher’s copy of their assignment'

/** Without its assignment, a task has the origin that the hand-in states. */
export const lacksSecret = ({ origin, hasSecret }: PracticeTask, stated?: Origin): boolean =>
  !hasSecret && ((origin ?? stated)?.format ?? 1) >= SECRET_FORMAT

/** Derives the student's questions again. An answer to any other question earns nothing. */
export async function markPractice(
  task: PracticeTask,
  id: string,
  { questions = [], origin }: Omit<Answer, 'task'>,
): Promise<TaskMark> {
  const none = (problem: string) => ({ task: task.key, mark: 0, of: task.points, checks: [], problem })
  if (questions.length === 0) return none(MISSING)
  if (lacksSecret(task, origin)) return none(NEEDS_SECRET)
  if (plainId(id) === '') return none('The hand-in has no student ID, from which its questions are derived')
  const own = variantsOf(task, id, origin).map((variant) => ({
    variant,
    given: questions.find((one) => same(one, { ...referenceOf(variant), responses: one.responses })),
  }))
  if (own.every(({ given }) => given === undefined))
    return none(otherOrigin(task.origin, origin) ?? `These answers are not for the questions of the ID “${id}”`)
  const checks: Check[] = []
  let sum = 0
  for (const { variant, given: { responses = {} } = {} } of own) {
    const { score, marks } = markQuestion(await questionOf(task.kind, variant), responses)
    const title = `Question ${checks.length + 1}`
    const part = marks.find((mark) => mark.score < 1)?.part
    const why =
      part &&
      `${title}. ${promptOf(part)} Expected ${rightText(part)}, found ${responses[part.id] ? `“${responses[part.id]}”` : 'no answer'}`
    checks.push({
      title,
      passed: score === 1,
      mark: rounded(score),
      question: { ...variant, responses },
      ...(why && { why }),
    })
    sum += score
  }
  return { task: task.key, mark: rounded(sum), of: task.points, checks, problem: null }
}
