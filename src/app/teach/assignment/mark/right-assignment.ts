import type { Assignment } from '../../../../assignments/assignment.ts'
import type { Answer } from '../../../../assignments/hand-in.ts'
import { matchAssignment, statedOrigins } from '../../../../assignments/match-assignment.ts'
import type { ReadFile } from '../../../../assignments/unpack.ts'
import { restored, useCourseDraft } from '../../course/draft.ts'
import { loadedDraft } from '../set/draft.ts'

/** The assignment that these hand-ins were written for, among `first` and the others that the teacher has here. */
export async function assignmentFor(
  files: readonly ReadFile[],
  first: readonly (Assignment | null)[],
): Promise<Assignment | null> {
  const stated = statedOrigins(files)
  if (stated.length === 0) return null
  await restored
  const all = [...first, await loadedDraft(), ...useCourseDraft.getState().assignments.values()]
  const known = all.filter((one) => one !== null)
  const match = matchAssignment(
    known.map(({ file }) => file),
    stated,
  )
  return known.find(({ file }) => file === match) ?? null
}

/** Whether the hand-ins state a title, and none of them states that of this assignment. */
export function statesOtherTitle(files: readonly ReadFile[], { file }: Assignment): boolean {
  const stated = statedOrigins(files)
  return stated.length > 0 && matchAssignment([file], stated) === null
}

/**
 * Why these hand-ins cannot be marked with an assignment, or null. Another title alone is no reason, because the
 * teacher may have changed it: they must also answer other tasks. For an assignment that the teacher `hasChosen`, they
 * must answer only other tasks.
 */
export function mismatchOf(files: readonly ReadFile[], assignment: Assignment, hasChosen: boolean): string | null {
  const answers = files.flatMap(({ content }) =>
    content.ok && content.value.type === 'answers' ? content.value.answers : [],
  )
  const isOther = ({ task }: Answer) => !assignment.tasks.some(({ key }) => key === task)
  if (!statesOtherTitle(files, assignment) || !(hasChosen ? answers.every(isOther) : answers.some(isOther))) return null
  const theirs = statedOrigins(files)[0]?.title.slice(0, 200)
  return `These hand-ins are for ${quoted(theirs)}, not for ${quoted(assignment.file.title)}`
}

const quoted = (title = ''): string => (title === '' ? 'an untitled assignment' : `“${title}”`)
