import { ok } from '../base/result.ts'
import type { Assignment } from './assignment.ts'
import type { Answer } from './hand-in.ts'
import { type Origin, plainId } from './practice-task.ts'
import { originOf, SECRET_FORMAT } from './secret.ts'
import { baseName, type ReadFile } from './unpack.ts'

/** Turns a hand-in for another assignment into a file that gets no mark, so that it neither counts nor replaces one. */
export function refusedIfOther(file: ReadFile, assignment: Assignment): ReadFile {
  if (!file.content.ok || file.content.value.type !== 'answers') return file
  const { author, answers } = file.content.value
  const why = refusalOf(answers, assignment)
  return why === null
    ? file
    : { ...file, content: ok({ type: 'damaged', author, why: `${baseName(file.path)}: ${why}` }) }
}

/** Without a secret, programs and challenges still count after the teacher has changed the title. */
function refusalOf(answers: readonly Answer[], { file, tasks }: Assignment): string | null {
  const own = originOf(file)
  const stated = answers[0]?.origin
  if (stated === undefined) return null
  // An assignment that has never been handed out has only its title to go by.
  if (own.format === SECRET_FORMAT && own.secretHash === undefined && plainId(own.title) === plainId(stated.title))
    return null
  const counts = ({ task }: Answer) => tasks.some(({ key, type }) => key === task && type !== 'practice')
  return stated.secretHash === undefined && answers.some(counts) ? null : otherOrigin(own, stated)
}

/** Why answers with the `stated` origin are for other questions, or null. */
export function otherOrigin(own: Origin | null, stated: Origin | undefined): string | null {
  if (own === null || stated === undefined) return null
  if (plainId(own.title) !== plainId(stated.title))
    return `These answers are for an assignment with the title “${stated.title.slice(0, 100)}”. Mark them under that title`
  if (own.format !== stated.format)
    return `These answers are for an assignment in format ${stated.format}. Mark them with the file that you sent`
  return own.secretHash === stated.secretHash
    ? null
    : 'These answers are for an assignment with another secret. Mark them with the copy that you saved for their link'
}
