import { writtenIn } from '../../../../assignments/model-answers.ts'
import { writtenKey, type WrittenQuestion, type WrittenTask } from '../../../../assignments/written-task.ts'
import { Markdown, WrittenText } from '../../../learn/assignment/WrittenText.tsx'
import { MissingAnswer } from '../MissingAnswer.tsx'
import { modelAnswerOf, useAnswersRead } from '../saved-answers.ts'
import { useDraft } from '../set/draft.ts'
import { useMarking } from './mark-state.ts'

/** The question as the chosen assignment has it. A teacher may write its model answer after the table was made. */
function useChosenQuestion(key: string): WrittenQuestion | undefined {
  useAnswersRead()
  const draft = useDraft((s) => s.loaded)
  const chosen = useMarking(({ source, opened }) => (source === 'draft' ? draft : opened))
  return chosen === null ? undefined : writtenIn(chosen.file).find(({ title }) => writtenKey(title) === key)
}

/** A written question above the table. It asks for the teacher's copy if only that has the model answer. */
export function MarkedQuestion({ task }: { task: WrittenTask }) {
  const written = useChosenQuestion(task.key)
  return (
    <div className="mark-question">
      <b>{task.title}</b>
      <WrittenText written={task} />
      {written && modelAnswerOf(written) === null && <MissingAnswer written={written} />}
    </div>
  )
}

/** It stands beside a student's answer. */
export function ModelAnswer({ task }: { task: string }) {
  const written = useChosenQuestion(task)
  const text = written && modelAnswerOf(written)
  if (!text?.trim()) return null
  return (
    <div className="set-preview">
      <small>Model answer</small>
      <Markdown text={text} />
    </div>
  )
}
