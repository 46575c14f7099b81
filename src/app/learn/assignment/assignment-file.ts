import { type Assignment, readAssignmentText } from '../../../assignments/assignment.ts'
import { ok, type Result } from '../../../base/result.ts'
import { textOf } from '../../core/open/file-text.ts'
import { catalogue } from './catalogue.ts'

export async function readAssignmentFile(file: File): Promise<Result<Assignment>> {
  const decoded = await textOf(file)
  if (!decoded.ok) return decoded
  const { text, warning } = decoded.value
  const read = await readAssignmentText(text, file.name, catalogue)
  return read.ok ? ok({ ...read.value, warning }) : read
}
