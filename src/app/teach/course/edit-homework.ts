import type { AssignmentFile } from '../../../assignments/assignment.ts'
import { keep } from '../../../ui/keep/kept.ts'
import { isSameJson, isText, plain } from '../../../ui/keep/shapes.ts'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { willOpen } from '../../core/open/pending.ts'
import { afterDraftChange, replaceDraft, useDraft } from '../assignment/set/draft.ts'
import { afterCourseChange, homeworkIn, useCourseDraft, withHomework } from './draft.ts'

/*
 * *Edit* in a week makes that homework the draft under *Assign*. Until another assignment takes its place there, a
 * change to either one is a change to both.
 */

/** The title that the course has for the draft. Undefined if the draft is no homework of the course. */
export const editedTitle = keep({
  key: 'assignment-in-course',
  name: 'your assignment',
  shape: plain<string | undefined>(isText),
})

/** A change is being copied from one to the other, and must not be copied back. */
let isCopying = false

function copying(copy: () => void): void {
  isCopying = true
  try {
    copy()
  } finally {
    isCopying = false
  }
}

export function editHomework(file: AssignmentFile): void {
  copying(() => replaceDraft(file))
  editedTitle.set(file.title)
  openAssignments('set')
}

async function copyToCourse(): Promise<void> {
  const title = editedTitle.latest()
  const { file } = useDraft.getState()
  if (title === undefined) return
  const change = await withHomework(title, file)
  // A later change is on its way.
  if (useDraft.getState().file !== file || editedTitle.value !== title) return
  if (typeof change === 'string')
    return useDraft.setState({ problem: `Your course does not have this change: ${change}` })
  copying(change)
  editedTitle.set(file.title)
}

afterDraftChange.add((isOther) => {
  if (isCopying) return
  if (isOther) editedTitle.set(undefined)
  else willOpen(copyToCourse())
})

afterCourseChange.add((before) => {
  const title = editedTitle.latest()
  if (isCopying || title === undefined) return
  const now = homeworkIn(useCourseDraft.getState().file, title)?.file
  if (now === undefined) editedTitle.set(undefined)
  else if (!isSameJson(now, homeworkIn(before, title)?.file)) copying(() => replaceDraft(now))
})
