import { useState } from 'react'
import { same } from '../../../check/plain.ts'
import { listOf, plural } from '../../../kit/text.ts'
import { type Assignment, needsId, type Task } from '../../../assignments/assignment.ts'
import { MAX_NAME } from '../../../assignments/hand-in.ts'
import { weightOf } from '../../../assignments/marks.ts'
import { hasModelAnswer } from '../../../assignments/model-answers.ts'
import { Icon } from '../../../ui/icons.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { useOwnCourse } from '../own-course/current.ts'
import { Sheet } from '../../frame/catalogue/Sheet.tsx'
import { Meter, Problem, summaryOf, TaskPicture } from '../../frame/catalogue/sheet-parts.tsx'
import { allWork, begunParts, isForOtherId, isUntested, markOf, type Work } from './kept-work.ts'
import { changeWork, closeQuestions, leaveAssignment, type OpenedTask, openTask, saveHandIn, useWork } from './work.ts'
import { EarlierAnswers } from './EarlierAnswers.tsx'
import { Homework } from './Homework.tsx'
import { WrittenRow } from './WrittenRow.tsx'
import { willOpen } from '../../core/open/pending.ts'
import './student.css'

const KEPT =
  'Your work stays in this browser. A private window forgets it, and Safari may after a week without a visit, so save the hand-in after each sitting.'

const OTHER_ID =
  'You answered the questions of another student ID. Enter that ID again to get your answers back, or answer the new questions'

const TEACHERS_COPY =
  'This is the teacher’s copy, which can show the answers. Students should get the link, or the file from “Save for students”'

const TO_TASKS = (
  <Tool className="button quiet" onClick={closeQuestions}>
    Whole assignment
  </Tool>
)

const TO_COURSE = (
  <Tool className="button quiet" label="Back to the course" onClick={() => actions.openDialog('course')}>
    <span className="sheet-wide">Back to the course</span>
    <span className="sheet-narrow">Course</span>
  </Tool>
)

/** A student's tasks, progress and hand-in. */
export function StudentPage() {
  const work = useWork()
  const { assignment } = work
  const isInCourse = useOwnCourse(({ course }) => course !== null)
  if (assignment === null) return null
  if (work.questions !== null)
    return (
      <Sheet title="Assignment" tools={TO_TASKS}>
        <Homework task={work.questions} />
      </Sheet>
    )
  const { file, tasks } = assignment
  const open = tasks.filter((task) => markOf(task, work) < task.points)
  const leave = (
    <Tool className="button quiet" title="The link brings back your work" onClick={leaveAssignment}>
      <span>
        Leave<span className="sheet-wide"> the assignment</span>
      </span>
    </Tool>
  )
  return (
    <Sheet title="Assignment" tools={isInCourse ? TO_COURSE : leave}>
      <div className="sheet-columns student">
        <div>
          <h1>{file.title || 'Assignment'}</h1>
          <p className="sheet-lead">
            {tasks.length - open.length} of {plural(tasks.length, 'exercise')} done.
            {!file.hints && ' Hints are switched off.'}
          </p>
          {!allWork.hasUnsaved && <p className="sheet-lead">{KEPT}</p>}
          <Problem text={file.secret !== undefined || hasModelAnswer(file) ? TEACHERS_COPY : null} />
          <div className="student-meter" aria-hidden="true">
            {tasks.map((task) => (
              <Meter key={task.key} share={markOf(task, work) / task.points} style={{ flex: weightOf(task) || 1 }} />
            ))}
          </div>
          <ol className="stack plain-list student-tasks">
            {tasks.map((task) =>
              task.type === 'written' ? (
                <WrittenRow key={task.key} task={task} />
              ) : (
                <TaskRow key={task.key} task={task} isNext={task === open[0]} />
              ),
            )}
          </ol>
          <EarlierAnswers assignment={assignment} />
        </div>
        <HandIn assignment={assignment} open={open.length} />
      </div>
    </Sheet>
  )
}

function answeredText(task: Task, work: Work): string {
  const whole = `${markOf(task, work)} of ${task.points} answered`
  const parts = task.type === 'practice' ? begunParts(task, work) : null
  if (!parts?.answered) return whole
  const some = `${parts.answered} of ${parts.of} parts`
  return task.points === 1 ? `${some} answered` : `${whole}, and ${some} of those begun`
}

function TaskRow({ task, isNext }: { task: OpenedTask; isNext: boolean }) {
  const mark = useWork((work) => markOf(task, work))
  const isBegun = useWork(({ tasks }) => task.key in tasks)
  const hasChanged = useWork(({ tasks }) => isUntested(tasks[task.key]))
  const answered = useWork((work) => answeredText(task, work))
  const isDone = mark === task.points
  const action = isDone ? 'Open' : isBegun ? 'Continue' : 'Start'
  const worth = plural(weightOf(task), 'point')
  const states = {
    practice: isBegun ? answered : `Questions, ${worth}`,
    challenge: isDone ? 'Solved' : `In the lab, ${worth}`,
    exercise: isBegun ? `${mark} of ${plural(task.points, 'test')} passed` : `Program, ${worth}`,
  }
  return (
    <li className="sheet-card" data-done={isDone || undefined}>
      {task.type === 'practice' ? (
        <TaskPicture id={task.kind.lessons[0] ?? ''} sign="?" />
      ) : (
        <TaskPicture id={task.key} />
      )}
      <div>
        <h2>{task.title}</h2>
        <p>
          {task.type === 'practice'
            ? `${plural(task.points, 'question')}, drawn for your student ID.`
            : summaryOf(task)}
        </p>
        <small>
          {isDone && <Icon name="check" />}
          {hasChanged ? 'Untested changes' : states[task.type]}
        </small>
      </div>
      <Tool
        className={isNext ? 'button primary' : 'button'}
        label={`${action}: ${task.title}`}
        onClick={() => willOpen(openTask(task))}
      >
        {action}
      </Tool>
    </li>
  )
}

function HandIn({ assignment: { file, tasks }, open }: { assignment: Assignment; open: number }) {
  const { name, id, saved, tasks: answers } = useWork()
  const [hasTried, setTried] = useState(false)
  const missing = name.trim() === '' ? 'name' : needsId(file) && id.trim() === '' ? 'student ID' : null
  const isCurrent = saved?.name === name && saved.id === id && same(saved.tasks, answers)
  return (
    <form
      className="sheet-card sheet-panel student-hand-in"
      aria-label="Hand in"
      onSubmit={(event) => {
        event.preventDefault()
        setTried(missing !== null)
        if (missing === null) saveHandIn()
      }}
    >
      <h2>Hand in</h2>
      <p>Save one file with all your answers, and give it to your teacher. This page sends nothing.</p>
      {file.note.trim() !== '' && (
        <blockquote className="sheet-note">
          <small>From your teacher</small>
          {file.note}
        </blockquote>
      )}
      <AuthorFields isIdRequired={needsId(file)} missing={hasTried ? missing : null} />
      <Problem text={tasks.some((task) => isForOtherId(task, { name, id, tasks: answers })) ? OTHER_ID : null} />
      <Untested tasks={tasks} />
      <Tool submits className={open === 0 ? 'button primary' : 'button'}>
        Save hand-in
      </Tool>
      <div role="status">
        {saved !== null && (
          <p className="sheet-note student-saved" data-current={isCurrent || undefined}>
            {isCurrent
              ? `Saved ${saved.file}. Upload or send it, unchanged.`
              : 'You have changed something. Save again.'}
          </p>
        )}
      </div>
      <small>
        {open > 0 && `${open === 1 ? '1 task is' : `${open} tasks are`} not finished; you can hand in anyway. `}
        {tasks.some(({ type }) => type === 'exercise') &&
          'The file holds your programs as they are in the editor. They are marked with other random faults.'}
      </small>
    </form>
  )
}

function AuthorFields({ isIdRequired, missing }: { isIdRequired: boolean; missing: 'name' | 'student ID' | null }) {
  const { name, id } = useWork()
  return (
    <>
      <label className="sheet-field">
        Your name
        <input
          className="input"
          autoComplete="name"
          maxLength={MAX_NAME}
          aria-invalid={missing === 'name'}
          value={name}
          onChange={({ target }) => changeWork({ name: target.value })}
        />
      </label>
      <label className="sheet-field">
        {isIdRequired ? 'Student ID' : 'Student ID (optional)'}
        <input
          className="input"
          placeholder="Student number or e-mail"
          autoCapitalize="off"
          spellCheck={false}
          maxLength={MAX_NAME}
          aria-required={isIdRequired}
          aria-invalid={missing === 'student ID'}
          value={id}
          onChange={({ target }) => changeWork({ id: target.value })}
        />
      </label>
      <Problem text={missing && `Enter your ${missing} first`} />
    </>
  )
}

function Untested({ tasks }: Pick<Assignment, 'tasks'>) {
  const answers = useWork((work) => work.tasks)
  const titles = tasks.filter(({ key }) => isUntested(answers[key])).map(({ title }) => title)
  const text = `${listOf(titles)} ${titles.length === 1 ? 'has' : 'have'} untested changes. They are handed in too, so run the tests first`
  return <Problem text={titles.length === 0 ? null : text} />
}
