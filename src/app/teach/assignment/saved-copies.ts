import { type AssignmentFile, protectionOf } from '../../../assignments/assignment.ts'
import { assignmentsOf } from '../../../assignments/course/course-secrets.ts'
import { statedOrigins } from '../../../assignments/match-assignment.ts'
import { type Origin, plainId } from '../../../assignments/practice-task.ts'
import { originOf } from '../../../assignments/secret.ts'
import type { ReadFile } from '../../../assignments/unpack.ts'
import { same } from '../../../check/plain.ts'
import { keep } from '../../../ui/keep/kept.ts'
import { isObject, isText, plain, record } from '../../../ui/keep/shapes.ts'
import { kindOf } from '../../core/open/file-kind.ts'
import { readAssignmentFile } from '../../learn/assignment/assignment-file.ts'
import { readCourseFiles } from '../../learn/own-course/open-course.ts'

const isCopy = (json: unknown): boolean =>
  isObject(json) && isText(json['title']) && isText(json['secret']) && Array.isArray(json['tasks'])

/**
 * Each assignment with a secret, as the page last read it from a file of the teacher's. It outlasts the draft, so this
 * browser can mark whatever it has handed out.
 */
export const savedCopies = keep({
  key: 'assignment-secrets',
  name: 'the secrets of your assignments',
  shape: record(plain<AssignmentFile>(isCopy)),
})

const keyOfOrigin = ({ secretHash, title }: Origin): string => `${secretHash} ${plainId(title)}`

const keyOf = (file: AssignmentFile): string => keyOfOrigin(originOf(file))

const copiesOf = (files: readonly AssignmentFile[]): typeof savedCopies.value =>
  Object.fromEntries(files.filter((file) => protectionOf(file) === 'teacher-copy').map((file) => [keyOf(file), file]))

/** Notes that a file of the teacher's holds these assignments. */
export function noteSaved(files: readonly AssignmentFile[]): void {
  const copies = copiesOf(files)
  if (Object.keys(copies).length > 0) savedCopies.set({ ...savedCopies.value, ...copies })
}

/**
 * Whether a file has the title and the secret of most hand-ins, which only their teacher knows. Those in the table count
 * too if they have one of its titles, so that a late student cannot outvote the class.
 */
export async function hasSecretOf(
  file: File,
  added: readonly ReadFile[],
  table: readonly ReadFile[],
): Promise<boolean> {
  const copies = copiesOf(await assignmentsIn(file))
  const titles = Object.values(copies).map(({ title }) => plainId(title))
  const earlier = statedOrigins(table).filter(({ title }) => titles.includes(plainId(title)))
  const stated = [...earlier, ...statedOrigins(added)]
  return 2 * stated.filter((origin) => keyOfOrigin(origin) in copies).length > stated.length
}

/** Whether a saved file can mark this teacher's copy as it is. A change to its note or its hints does not matter. */
export const isSaved = (file: AssignmentFile, copies: typeof savedCopies.value): boolean =>
  same(copies[keyOf(file)]?.tasks, file.tasks)

/** Notes the `expected` assignments as saved if this file holds them. Returns a problem, or null. */
export async function checkCopy(file: File, expected: readonly AssignmentFile[]): Promise<string | null> {
  const found = copiesOf(await assignmentsIn(file))
  if (!expected.every((one) => isSaved(one, found)))
    return `${file.name} is not your latest copy. Choose another file, or save your copy again`
  noteSaved(expected)
  return null
}

/** Empty if the file cannot be read. */
async function assignmentsIn(file: File): Promise<AssignmentFile[]> {
  if ((await kindOf(file)) === 'course') {
    const course = await readCourseFiles(file, [])
    return course.ok ? assignmentsOf(course.value.file) : []
  }
  const read = await readAssignmentFile(file)
  return read.ok ? [read.value.file] : []
}
