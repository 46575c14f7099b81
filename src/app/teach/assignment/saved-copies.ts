import type { AssignmentFile } from '../../../assignments/assignment.ts'
import { assignmentsOf } from '../../../assignments/course/course-secrets.ts'
import { statedOrigins } from '../../../assignments/match-assignment.ts'
import { plainId } from '../../../assignments/practice-task.ts'
import type { ReadFile } from '../../../assignments/unpack.ts'
import { listOf } from '../../../kit/text.ts'
import { kindOf } from '../../core/open/file-kind.ts'
import { readAssignmentFile } from '../../learn/assignment/assignment-file.ts'
import { readCourseFiles } from '../../learn/own-course/open-course.ts'
import { copiesOf, hashIn, isSaved, keyOfOrigin, noteSaved, rememberSecrets, savedCopies } from './secrets.ts'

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

/** Notes the assignments of this file as saved if it holds the `expected` ones. Returns a problem, or null. */
export async function checkCopy(file: File, expected: readonly AssignmentFile[]): Promise<string | null> {
  const found = await assignmentsIn(file)
  if (!expected.every((one) => isSaved(one, copiesOf(found))))
    return `${file.name} is not your latest copy. Choose another file, or save your copy again`
  noteSaved(found)
  return null
}

/**
 * Takes the secrets from any of the teacher's copies, however old, and so leaves the saved assignments as they are.
 * Returns a problem if the files have the secret of none of the `wanted` assignments.
 */
export async function readSecrets(files: readonly File[], wanted: readonly AssignmentFile[]): Promise<string | null> {
  const found = (await Promise.all(files.map(assignmentsIn))).flat().filter(({ secret }) => secret !== undefined)
  const hashes = new Set(found.map(hashIn))
  rememberSecrets(found)
  noteSaved(Object.values(savedCopies.latest()).filter((one) => hashes.has(hashIn(one))))
  if (wanted.some((one) => hashes.has(hashIn(one)))) return null
  return `Found no such secret in ${listOf(
    files.map(({ name }) => name),
    { max: 2 },
  )}. Choose a file that you saved with “Save my copy”`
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
