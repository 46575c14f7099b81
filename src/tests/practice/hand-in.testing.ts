import { type Assignment, type AssignmentFile, assignmentIn, type Task } from '../../assignments/assignment.ts'
import { type Answer, writeAnswers } from '../../assignments/hand-in.ts'
import { referenceOf, variantsOf } from '../../assignments/practice-task.ts'
import { catalogueOnDisk } from '../../cli/grade/catalogue.ts'
import { rightResponses } from '../../practice/answer.ts'
import { questionOf } from '../../practice/question.ts'

/** The hand-in of a student who has answered every question rightly, or none. `code` answers every program's task. */
export async function handInFor(file: AssignmentFile, { name = 'Ada', isBlank = false, code = '' } = {}) {
  const { tasks } = (await assignmentIn(file, catalogueOnDisk())) as Assignment
  const id = `${name} 7`
  const answerTo = async (task: Task): Promise<Answer> => {
    if (task.type !== 'practice') return { task: task.key, code }
    const questions = variantsOf(task, id).map(async (variant) => ({
      ...referenceOf(variant),
      responses: isBlank ? {} : rightResponses(await questionOf(task.kind, variant)),
    }))
    return { task: task.key, questions: await Promise.all(questions) }
  }
  return writeAnswers({ name, id }, file, await Promise.all(tasks.map(answerTo)))
}
