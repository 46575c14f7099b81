import { type AssignmentFile, protectionOf } from '../../../assignments/assignment.ts'
import { plainId } from '../../../assignments/practice-task.ts'
import { originOf } from '../../../assignments/secret.ts'
import { same } from '../../../check/plain.ts'
import { keep } from '../../../ui/keep/kept.ts'
import { isObject, isText, plain, record } from '../../../ui/keep/shapes.ts'

const isCopy = (json: unknown): boolean =>
  isObject(json) && isText(json['title']) && isText(json['secret']) && Array.isArray(json['tasks'])

/**
 * Each assignment with a secret, as the teacher last saved it to a file or opened it from one. It outlasts the draft, so
 * this browser can mark whatever it has handed out.
 */
export const savedCopies = keep({
  key: 'assignment-secrets',
  name: 'the secrets of your assignments',
  shape: record(plain<AssignmentFile>(isCopy)),
})

const keyOf = (file: AssignmentFile): string => `${originOf(file).secretHash} ${plainId(file.title)}`

/** Notes that a file of the teacher's holds these assignments. */
export function noteSaved(files: readonly AssignmentFile[]): void {
  const copies = files.filter((file) => protectionOf(file) === 'teacher-copy').map((file) => [keyOf(file), file])
  if (copies.length > 0) savedCopies.set({ ...savedCopies.value, ...Object.fromEntries(copies) })
}

/** Whether a saved file can mark this teacher's copy as it is. A change to its note or its hints does not matter. */
export const isSaved = (file: AssignmentFile, copies: typeof savedCopies.value): boolean =>
  same(copies[keyOf(file)]?.tasks, file.tasks)
