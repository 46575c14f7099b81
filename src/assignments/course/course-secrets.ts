import { type AssignmentFile, loadedWithSecret, protectionOf } from '../assignment.ts'
import type { Secrets } from '../secret.ts'
import type { CourseFile, ItemFile } from './course-file.ts'
import type { Course } from './read-course.ts'

/** The course's assignments, each once. */
export function assignmentsOf({ weeks }: CourseFile): AssignmentFile[] {
  const all = weeks.flatMap(({ items }) => items.flatMap((item) => ('assignment' in item ? [item.assignment] : [])))
  return [...new Map(all.map((file) => [file.title, file])).values()]
}

/** The course with these secrets in its assignments. */
export function courseWithSecrets({ file, assignments: before }: Course, secrets: Secrets): Course {
  const assignments = new Map(before)
  for (const [title, secret] of secrets) {
    const assignment = before.get(title)
    if (assignment !== undefined) assignments.set(title, loadedWithSecret(assignment, secret))
  }
  const renewed = (item: ItemFile): ItemFile =>
    'assignment' in item ? { assignment: assignments.get(item.assignment.title)?.file ?? item.assignment } : item
  const weeks = file.weeks.map((week) => ({ ...week, items: week.items.map(renewed) }))
  return { file: { ...file, weeks }, assignments }
}

/**
 * The secrets that assignments take over from those that they replace. A teacher who corrects a file without secrets
 * and opens it again must not change the questions that students have begun.
 */
export function inheritedSecrets(files: readonly AssignmentFile[], replaced: readonly AssignmentFile[]): Secrets {
  const waiting = files.filter((file) => protectionOf(file) === 'no-secret-yet').map(({ title }) => title)
  return new Map(replaced.flatMap(({ title, secret }) => (secret && waiting.includes(title) ? [[title, secret]] : [])))
}
