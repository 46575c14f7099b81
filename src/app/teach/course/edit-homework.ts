import type { AssignmentFile } from '../../../assignments/assignment.ts'
import { keep } from '../../../ui/keep/kept.ts'
import { isSameJson, isText, plain, record } from '../../../ui/keep/shapes.ts'
import { openAssignments } from '../../core/pages/open-assignments.ts'
import { willOpen } from '../../core/open/pending.ts'
import { afterDraftChange, draftId, followOtherTab, replaceDraft, useDraft } from '../assignment/set/draft.ts'
import { afterCourseChange, homeworkIn, useCourseDraft, withHomework } from './draft.ts'

/*
 * *Edit* in a week makes that homework the draft under *Assign*. Until another assignment takes its place there, a
 * change to either one is a change to both.
 */

/** The title that the course has for each draft that is one of its homeworks, by the draft's id. */
export const editedTitles = keep({
  key: 'assignment-in-course',
  name: 'your assignment',
  shape: record(plain<string>(isText)),
})

/** More than anybody has tabs. */
const MOST_DRAFTS = 30

const editedTitle = (): string | undefined => editedTitles.latest()[draftId()]

function setEditedTitle(title: string | undefined): void {
  const others = Object.entries(editedTitles.latest()).filter(([id]) => id !== draftId())
  const all = title === undefined ? others : [...others, [draftId(), title] as const]
  editedTitles.set(Object.fromEntries(all.slice(-MOST_DRAFTS)))
}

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
  setEditedTitle(file.title)
  openAssignments('set')
}

async function copyToCourse(): Promise<void> {
  const title = editedTitle()
  const { file } = useDraft.getState()
  if (title === undefined) return
  const change = await withHomework(title, file)
  // A later change is on its way.
  if (useDraft.getState().file !== file || editedTitle() !== title) return
  if (typeof change === 'string')
    return useDraft.setState({ problem: `Your course does not have this change: ${change}` })
  copying(change)
  setEditedTitle(file.title)
}

afterDraftChange.add((isOther) => {
  if (!isCopying && !isOther) willOpen(copyToCourse())
})

afterCourseChange.add((before) => {
  const title = editedTitle()
  if (isCopying || title === undefined) return
  const now = homeworkIn(useCourseDraft.getState().file, title)?.file
  if (now === undefined) setEditedTitle(undefined)
  else if (!isSameJson(now, homeworkIn(before, title)?.file)) copying(() => replaceDraft(now))
})

useCourseDraft.subscribe(({ file }, before) => {
  if (isCopying || file === before.file) return
  const title = editedTitle()
  if (title === undefined) return
  const [now, old] = [file, before.file].map((course) => homeworkIn(course, title)?.file)
  if (now !== undefined && old !== undefined && !isSameJson(now, old)) followOtherTab(now)
})
