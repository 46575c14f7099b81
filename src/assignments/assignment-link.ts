import { readFileLink } from '../files/saved-runs/file-link.ts'
import { fail, ok, type Result } from '../base/result.ts'
import { pack } from '../files/saved-runs/link.ts'
import { type Assignment, type AssignmentFile, assignmentIn, type Catalogue, problemText } from './assignment.ts'
import { studentsCopy } from './model-answers.ts'

/**
 * The students' link as a URL fragment without `#`: `assignment=1.`, a few letters of the title, then a checksum and
 * the compressed file. It has no secret and no model answers.
 */
export const writeAssignmentLink = (file: AssignmentFile): string => writeTitledLink('assignment', studentsCopy(file))

export function writeTitledLink(kind: 'assignment' | 'course', file: { title: string }): string {
  const words =
    file.title
      .normalize('NFD')
      .replaceAll(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z\d]+/g) ?? []
  return `${kind}=1.${words.join('-').slice(0, 24)}.${pack(file)}`
}

export async function readAssignmentLink(fragment: string, from: Catalogue): Promise<Result<Assignment>> {
  const file = await readFileLink('assignment', fragment)
  if (!file.ok) return file
  const read = await assignmentIn(file.value, from)
  return 'why' in read ? fail(`This assignment cannot be opened. ${problemText(read)}`) : ok(read)
}
