import type { AssignmentFile } from '../../../assignments/assignment.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { draftId, useDraft } from '../assignment/set/draft.ts'
import { AddToCourse } from './AddToCourse.tsx'
import { homeworkIn, useCourseDraft } from './draft.ts'
import { editedTitles } from './edit-homework.ts'

/** The index of the week whose homework is being edited. */
function useEditedWeek(): number | undefined {
  const id = useDraft(draftId)
  const title = editedTitles.use(({ value }) => value[id])
  return useCourseDraft(({ file }) => (title === undefined ? undefined : homeworkIn(file, title)?.week))
}

export function HomeworkPlace() {
  const week = useEditedWeek()
  if (week === undefined) return null
  return <p className="set-caution">This is the homework of week {week + 1}. Each change here changes your course.</p>
}

/** Adds the assignment to the course, or leads back to the course that has it. */
export function ToCourse({ file }: { file: AssignmentFile }) {
  if (useEditedWeek() !== undefined) return <Tool onClick={() => openAssignments('course')}>Back to my course</Tool>
  return (
    <AddToCourse item={{ assignment: file }} disabled={file.title.trim() === '' ? 'Give it a title first' : null} />
  )
}
