import { type Assignment, assignmentIn } from '../../../../assignments/assignment.ts'
import { assignmentsOf } from '../../../../assignments/course/course-secrets.ts'
import type { Answer } from '../../../../assignments/hand-in.ts'
import { matchAssignment, statedOrigins } from '../../../../assignments/match-assignment.ts'
import { answersIn, type ReadFile } from '../../../../assignments/unpack.ts'
import { fail, ok, type Result } from '../../../../base/result.ts'
import { catalogue } from '../../../learn/assignment/catalogue.ts'
import { restored, useCourseDraft } from '../../course/draft.ts'
import { readCourseHomework } from '../course-homework.ts'
import { noteMarked, revealed, savedCopies } from '../secrets.ts'
import { loadedDraft } from '../set/draft.ts'

/** The assignments of the course file that was last opened for marking. */
let ofOpenedCourse: readonly Assignment[] = []

/** Reads a course file, and returns its assignment for these hand-ins. Without hand-ins, that is its first. */
export async function assignmentInCourse(
  course: File,
  chosen: readonly File[],
  files: readonly ReadFile[],
): Promise<Result<Assignment>> {
  const read = await readCourseHomework(course, chosen)
  if (!read.ok) return read
  const own = assignmentsOf(read.value.file)
  noteMarked(own)
  ofOpenedCourse = [...read.value.assignments.values()]
  const stated = statedOrigins(files)
  const match = stated.length === 0 ? own[0] : matchAssignment(own, stated)
  const assignment = match && read.value.assignments.get(match.title)
  if (assignment) return ok({ ...assignment, warning: read.value.warnings?.join('. ') || undefined })
  const [missing] = read.value.missing
  if (missing !== undefined) return fail(`${course.name}: ${missing}`)
  const wanted = stated[0] ? `${quoted(stated[0].title.slice(0, 200))}, which the hand-ins are for` : 'an assignment'
  return fail(`${course.name}: expected ${wanted}, found none in this course`)
}

/** The assignment that these hand-ins were written for, among `first` and the others that the teacher has here. */
export async function assignmentFor(
  files: readonly ReadFile[],
  first: readonly (Assignment | null)[],
): Promise<Assignment | null> {
  const stated = statedOrigins(files)
  if (stated.length === 0) return null
  await restored
  const all = [...first, ...ofOpenedCourse, await loadedDraft(), ...useCourseDraft.getState().assignments.values()]
  const known = all.filter((one) => one !== null)
  const copies = [...known.map(({ file }) => file), ...Object.values(savedCopies.latest())].map(revealed)
  const match = matchAssignment(copies, stated)
  if (match === null) return null
  const read = known[copies.indexOf(match)] ?? (await assignmentIn(match, catalogue))
  return 'why' in read ? null : read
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
  const answers = files.flatMap(answersIn)
  const isOther = ({ task }: Answer) => !assignment.tasks.some(({ key }) => key === task)
  if (!statesOtherTitle(files, assignment) || !(hasChosen ? answers.every(isOther) : answers.some(isOther))) return null
  const theirs = statedOrigins(files)[0]?.title.slice(0, 200)
  return `These hand-ins are for ${quoted(theirs)}, not for ${quoted(assignment.file.title)}`
}

const quoted = (title = ''): string => (title === '' ? 'an untitled assignment' : `“${title}”`)
