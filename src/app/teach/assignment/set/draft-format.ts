import { type AssignmentFile, hasPractice, protectionOf } from '../../../../assignments/assignment.ts'
import { plainId, practiceKey } from '../../../../assignments/practice-task.ts'
import { SECRET_FORMAT } from '../../../../assignments/secret.ts'

const questionsOf = ({ tasks }: AssignmentFile): string[] =>
  tasks.flatMap((task) => ('practice' in task ? [practiceKey(task)] : []))

/**
 * The format of a draft after a change. New questions need a secret. `earlier` is the draft when it last had questions
 * of an earlier format. Students may have begun those, so its format stays while its title and any of them do.
 */
export function formatOf(file: AssignmentFile, earlier: AssignmentFile | null): AssignmentFile['format'] {
  if (!hasPractice(file) || ['teacher-copy', 'student-copy'].includes(protectionOf(file))) return file.format
  if (earlier === null || plainId(earlier.title) !== plainId(file.title)) return SECRET_FORMAT
  return questionsOf(file).some((key) => questionsOf(earlier).includes(key)) ? earlier.format : SECRET_FORMAT
}
