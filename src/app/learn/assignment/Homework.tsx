import { useCallback, useState } from 'react'
import { onSubmit } from '../../frame/controls/on-submit.ts'
import { MAX_NAME } from '../../../assignments/hand-in.ts'
import { plainId, type PracticeTask, variantsOf } from '../../../assignments/practice-task.ts'
import { readResponse, type Responses } from '../../../practice/answer.ts'
import { questionOf, variantText } from '../../../practice/question.ts'
import { Button, PrimaryButton, QuietButton } from '../../../ui/controls/buttons.tsx'
import { TextField } from '../../../ui/controls/TextField.tsx'
import { useLate } from '../../../ui/later.ts'
import { Footer, Heading, QuestionForm } from '../practice/QuestionForm.tsx'
import { changeWork, closeQuestions, openTask, record, useWork } from './work.ts'
import { willOpen } from '../../core/open/pending.ts'

/** A student's own questions of one task. Answers are kept as they are typed, and are not judged here. */
export function Homework({ task }: { task: PracticeTask }) {
  const id = useWork((work) => plainId(work.id))
  return id === '' ? <AskForId /> : <Questions key={`${task.key} ${id}`} {...{ task, id }} />
}

function AskForId() {
  const [id, setId] = useState('')
  return (
    <form className="student-id" onSubmit={onSubmit(() => changeWork({ id }))}>
      <Heading>Your own questions</Heading>
      <TextField
        required
        label="Student ID"
        hint="Your questions depend on it, so check it now. Letter case and spaces make no difference."
        maxLength={MAX_NAME}
        value={id}
        onChange={setId}
      />
      <PrimaryButton type="submit">Show my questions</PrimaryButton>
    </form>
  )
}

const setPlace = (place: number) => useWork.setState({ place })

function Questions({ task, id }: { task: PracticeTask; id: string }) {
  const kept = useWork(({ tasks }) => tasks[task.key]?.answered) ?? {}
  const tasks = useWork(({ assignment }) => assignment?.tasks) ?? []
  const place = useWork((work) => work.place)
  const load = useCallback(
    () => Promise.all(variantsOf(task, id).map((variant) => questionOf(task.kind, variant))),
    [task, id],
  )
  const question = useLate(load, true)?.[place]
  if (question === undefined) return null
  const key = variantText(question.variant)
  const keep = (responses: Responses) => {
    const answered = question.parts.filter((part) => readResponse(part, responses[part.id]).ok).length
    const parts = { answered, of: question.parts.length }
    record(task.key, { answered: { ...kept, [key]: { responses, isComplete: answered === parts.of, parts } } })
  }
  const number = tasks.findIndex((one) => one.key === task.key) + 1
  const next = tasks[number]?.type === 'practice' ? tasks[number] : undefined
  const isLast = place + 1 === task.points
  const goOn = () => (!isLast ? setPlace(place + 1) : next ? willOpen(openTask(next)) : closeQuestions())
  return (
    <QuestionForm
      key={key}
      question={question}
      responses={kept[key]?.responses ?? {}}
      onChange={keep}
      onSubmit={goOn}
      aside={
        <p>
          Task {number} of {tasks.length}
          {task.points > 1 && `, question ${place + 1} of ${task.points}`}
        </p>
      }
    >
      <Footer>
        <PrimaryButton type="submit">{!isLast ? 'Next question' : next ? 'Next exercise' : 'Done'}</PrimaryButton>
        {place > 0 && <Button onClick={() => setPlace(place - 1)}>Previous</Button>}
        {!kept[key]?.isComplete && <QuietButton onClick={goOn}>Skip</QuietButton>}
      </Footer>
      <small>Your teacher marks the answers. You can change them until you hand in.</small>
    </QuestionForm>
  )
}
