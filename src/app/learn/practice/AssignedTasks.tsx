import type { Task } from '../../../assignments/assignment.ts'
import { listOf, plural } from '../../../kit/text.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { orderAssignment } from './export-order.ts'
import { KindPicture } from './KindPicture.tsx'

/** The tasks of an assignment that go into the export, and those that cannot. */
export function AssignedTasks({ tasks }: { tasks: readonly Task[] }) {
  const leftOut = tasks.filter(({ type }) => type === 'exercise' || type === 'challenge')
  const questions = tasks.filter((task) => task.type === 'practice')
  const written = tasks.filter((task) => task.type === 'written')
  return (
    <>
      <ol className="sheet-grid plain-list" aria-label="Exported exercises">
        {questions.map((task) => (
          <li key={task.key} className="sheet-card">
            <KindPicture kind={task.kind} />
            <span>
              {task.title} <small>{plural(task.points, 'question')}</small>
            </span>
          </li>
        ))}
        {written.map((task) => (
          <li key={task.key} className="sheet-card">
            <span>
              {task.title} <small>Written question, {plural(task.points, 'point')}</small>
            </span>
          </li>
        ))}
      </ol>
      {leftOut.length > 0 && (
        <p className="sheet-lead">
          Programs and challenges need this page, so the export leaves out{' '}
          {listOf(leftOut.map(({ title }) => `“${title}”`))}.
        </p>
      )}
      <p className="sheet-lead">
        <LinkButton onClick={() => openAssignments('set')}>Change the assignment</LinkButton>, or{' '}
        <LinkButton onClick={() => orderAssignment(null)}>export other questions</LinkButton>.
      </p>
    </>
  )
}
