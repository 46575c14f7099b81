import { useId } from 'react'
import { MAX_WRITTEN_ANSWER, type WrittenTask } from '../../../assignments/written-task.ts'
import { plural } from '../../../kit/text.ts'
import { TextField } from '../../../ui/controls/TextField.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { TaskPicture } from '../../frame/catalogue/sheet-parts.tsx'
import { withWrittenText, writtenTextOf } from './kept-work.ts'
import { record, useWork } from './work.ts'
import { WrittenText } from './WrittenText.tsx'

const AT_LIMIT = 'Your answer has reached the limit. Text beyond it is left out.'

/** A written question in the list of tasks, with the field for its answer. The text is kept as it is typed. */
export function WrittenRow({ task }: { task: WrittenTask }) {
  const { key, title, points } = task
  const id = useId()
  const text = useWork(({ tasks }) => writtenTextOf(tasks[key]))
  const isDone = text.trim() !== ''
  return (
    <li className="sheet-card student-written" data-done={isDone || undefined}>
      <TaskPicture id="" sign="Aa" />
      <div>
        <h2>{title}</h2>
        <small>
          {isDone && <Icon name="check" />}
          {isDone ? 'Answered' : 'In your own words'}. Your teacher gives up to {plural(points, 'point')}.
        </small>
      </div>
      <div role="group" aria-labelledby={id}>
        <div id={id} className="student-question">
          <WrittenText written={task} />
        </div>
        <TextField
          hideLabel
          label={`Your answer: ${title}`}
          placeholder="Your answer"
          rows={7}
          dir="auto"
          spellCheck
          autoCapitalize="sentences"
          maxLength={MAX_WRITTEN_ANSWER}
          hint={`${text.length.toLocaleString('en')} of ${MAX_WRITTEN_ANSWER.toLocaleString('en')} characters`}
          problem={text.length >= MAX_WRITTEN_ANSWER ? AT_LIMIT : null}
          value={text}
          onChange={(next) => record(key, withWrittenText(next))}
        />
      </div>
    </li>
  )
}
