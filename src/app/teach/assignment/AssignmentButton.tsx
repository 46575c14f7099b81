import { useAssigned } from '../../../ui/assigned.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { narratorOf } from '../../core/time/playback-now.ts'

/** Leads from a task back to the assignment, from a student's run to the marks, and from a question's story to it. */
export function AssignmentButton() {
  const { tasks, done, hasMarks } = useAssigned()
  const cameFrom = useStore((s) => (narratorOf(s) === 'steps' ? s.cameFrom : null))
  if (hasMarks || cameFrom)
    return (
      <Button className="top-assignment" onClick={() => (cameFrom ? cameFrom.open() : openAssignments('mark'))}>
        {cameFrom ? 'Question' : 'Marks'}
      </Button>
    )
  if (tasks.length === 0) return null
  return (
    <Button
      className="top-assignment"
      aria-label={`Assignment: ${done} of ${tasks.length} done`}
      onClick={() => actions.openDialog('assignment')}
    >
      <span>Assignment</span> {done}/{tasks.length}
    </Button>
  )
}
