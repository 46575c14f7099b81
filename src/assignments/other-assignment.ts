import { ok } from '../base/result.ts'
import type { Assignment } from './assignment.ts'
import type { Answer } from './hand-in.ts'
import { statedOrigins } from './match-assignment.ts'
import { type Origin, plainId } from './practice-task.ts'
import { originOf, SECRET_FORMAT } from './secret.ts'
import { answersIn, baseName, type ReadFile } from './unpack.ts'

/** Says why a hand-in's answers are for another assignment, or returns null. */
type Refusal = (stated: Origin, answers: readonly Answer[]) => string | null

/**
 * Turns each hand-in for another assignment into a file that gets no mark, so that it neither counts nor replaces one.
 * Without an `assignment`, the table is for the title that most hand-ins state.
 */
export function refuseOthers(files: readonly ReadFile[], assignment: Assignment | null): ReadFile[] {
  const refusalOf = assignment === null ? refusalByMajority(files) : refusalBy(assignment)
  return files.map((file) => {
    if (!file.content.ok || file.content.value.type !== 'answers') return file
    const { author, answers } = file.content.value
    const stated = answers[0]?.origin
    const why = stated === undefined ? null : refusalOf(stated, answers)
    if (why === null) return file
    return { ...file, content: ok({ type: 'damaged', author, why: `${baseName(file.path)}: ${why}` }) }
  })
}

/**
 * A hand-in without a secret may be from before the teacher added questions, and so a secret. Its programs and
 * challenges also count after a change of the title.
 */
function refusalBy({ file, tasks }: Assignment): Refusal {
  const own = originOf(file)
  const typeOf = ({ task }: Answer) => tasks.find(({ key }) => key === task)?.type
  // An assignment that has never been handed out has only its title to go by.
  const hasOnlyTitle = own.format === SECRET_FORMAT && own.secretHash === undefined
  return (stated, answers) => {
    if (hasOnlyTitle && isSameTitle(own, stated)) return null
    const counts = (type = '') =>
      type === 'exercise' || type === 'challenge' || (type === 'written' && isSameTitle(own, stated))
    return stated.secretHash === undefined && answers.map(typeOf).some(counts) ? null : otherOrigin(own, stated)
  }
}

/** A hand-in without a secret that has the same tasks under another title is for the same assignment, renamed. */
function refusalByMajority(files: readonly ReadFile[]): Refusal {
  const own = commonestOf(statedOrigins(files))
  if (own === undefined) return () => null
  const ownAnswers = files.flatMap(answersIn).filter(({ origin }) => origin !== undefined && isSameTitle(own, origin))
  const keys = new Set(ownAnswers.map(({ task }) => task))
  return (stated, answers) => {
    const isRenamed =
      stated.secretHash === undefined && answers.length === keys.size && answers.every(({ task }) => keys.has(task))
    return isSameTitle(own, stated) || isRenamed ? null : otherOrigin(own, stated)
  }
}

/** The first of those whose title is the most frequent. */
function commonestOf(origins: readonly Origin[]): Origin | undefined {
  const counts = new Map<string, number>()
  for (const { title } of origins) counts.set(plainId(title), (counts.get(plainId(title)) ?? 0) + 1)
  const most = Math.max(...counts.values())
  return origins.find(({ title }) => counts.get(plainId(title)) === most)
}

const isSameTitle = (a: Origin, b: Origin): boolean => plainId(a.title) === plainId(b.title)

/** Why answers with the `stated` origin are for other questions, or null. */
export function otherOrigin(own: Origin | null, stated: Origin | undefined): string | null {
  if (own === null || stated === undefined) return null
  if (!isSameTitle(own, stated))
    return `These answers are for an assignment with the title “${stated.title.slice(0, 100)}”. Mark them under that title`
  if (own.format !== stated.format)
    return `These answers are for an assignment in format ${stated.format}. Mark them with the file that you sent`
  if (own.secretHash === stated.secretHash) return null
  return stated.secretHash === undefined
    ? 'These answers are for an assignment without a secret. Mark them with the file that you sent'
    : 'These answers are for an assignment with another secret. Mark them with the copy that you saved for their link'
}
