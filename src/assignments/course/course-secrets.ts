import { type AssignmentFile, protectionOf, withCopy } from '../assignment.ts'
import { originOf, SECRET_FORMAT, withoutSecret, withSecret } from '../secret.ts'
import type { CourseFile, ItemFile } from './course-file.ts'
import type { Course } from './read-course.ts'

/** The course's assignments, each once. */
export function assignmentsOf({ weeks }: CourseFile): AssignmentFile[] {
  const all = weeks.flatMap(({ items }) => items.flatMap((item) => ('assignment' in item ? [item.assignment] : [])))
  return [...new Map(all.map((file) => [file.title, file])).values()]
}

/** The course's file with another copy of each assignment. */
export function mapAssignments(course: CourseFile, copyOf: (file: AssignmentFile) => AssignmentFile): CourseFile {
  const copied = (item: ItemFile): ItemFile => ('assignment' in item ? { assignment: copyOf(item.assignment) } : item)
  return { ...course, weeks: course.weeks.map((week) => ({ ...week, items: week.items.map(copied) })) }
}

/** Like `mapAssignments`, for a loaded course. The copies may differ only in their formats and their secrets. */
export const withCopies = (
  { file, assignments }: Course,
  copyOf: (file: AssignmentFile) => AssignmentFile,
): Course => ({
  file: mapAssignments(file, copyOf),
  assignments: new Map([...assignments].map(([title, one]) => [title, withCopy(one, copyOf(one.file))])),
})

/** An assignment with the secret, or the hash, that the one of its title has among `others`. Formats 1 and 2 get none. */
export function withSecretFrom(file: AssignmentFile, others: readonly AssignmentFile[]): AssignmentFile {
  if (protectionOf(file) === 'earlier-format') return file
  const { secret, secretHash } = others.find(({ title }) => title === file.title) ?? {}
  if (secret !== undefined) return withSecret(file, secret)
  return secretHash === undefined ? file : { ...withoutSecret(file), format: SECRET_FORMAT, secretHash }
}

/**
 * An assignment without a secret takes over that of the one of its title that it replaces. A teacher who opens a
 * corrected file without secrets must not change the questions that students have begun.
 */
export const withInheritedSecret = (file: AssignmentFile, replaced: readonly AssignmentFile[]): AssignmentFile =>
  originOf(file).secretHash === undefined ? withSecretFrom(file, replaced) : file
