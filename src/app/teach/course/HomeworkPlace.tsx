import { Tool } from '../../../ui/Tool.tsx'
import { willOpen } from '../../core/open/pending.ts'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { draftId, useDraft } from '../assignment/set/draft.ts'
import { editedTitles } from '../assignment/set/kept-draft.ts'
import { homeworkIn, useCourseDraft } from './draft.ts'
import { addDraftToCourse, isSameHomework } from './edit-homework.ts'

/** The week with the homework that the draft is, or else with another version of it. */
function usePlace(): { week: number; isEdited: boolean } | undefined {
  const id = useDraft(draftId)
  const draft = useDraft((s) => s.file)
  const course = useCourseDraft((s) => s.file)
  const title = editedTitles.use(({ value }) => value[id])
  const edited = title === undefined ? undefined : homeworkIn(course, title)
  if (edited !== undefined) return { week: edited.week, isEdited: true }
  const other = homeworkIn(course, draft.title)
  return other === undefined || isSameHomework(other.file, draft) ? undefined : { week: other.week, isEdited: false }
}

export function HomeworkPlace() {
  const place = usePlace()
  if (place === undefined) return null
  return (
    <p className="set-caution">
      {place.isEdited
        ? `This is the homework of week ${place.week + 1}. Each change here changes your course.`
        : `Week ${place.week + 1} of your course has another version of this assignment.`}
    </p>
  )
}

/** Adds the draft to the course, or leads back to the course that has it. */
export function ToCourse() {
  const place = usePlace()
  const hasTitle = useDraft((s) => s.file.title.trim() !== '')
  if (place?.isEdited) return <Tool onClick={() => openAssignments('course')}>Back to my course</Tool>
  return (
    <Tool disabled={hasTitle ? null : 'Give it a title first'} onClick={() => willOpen(addDraftToCourse())}>
      {place === undefined ? 'Add to my course' : 'Update my course'}
    </Tool>
  )
}
