import { type Assignment, readAssignmentText } from '../../../assignments/assignment.ts'
import type { Result } from '../../../base/result.ts'
import { textOf } from '../../core/open/file-text.ts'
import { catalogue } from './catalogue.ts'

export async function readAssignmentFile(file: File): Promise<Result<Assignment>> {
  const text = await textOf(file)
  return text.ok ? await readAssignmentText(text.value, file.name, catalogue) : text
}
