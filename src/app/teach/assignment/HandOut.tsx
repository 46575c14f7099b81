import type { ReactNode } from 'react'
import { type AssignmentFile, type Protection, protectionOf } from '../../../assignments/assignment.ts'
import { newSecret, type Secrets, withSecret } from '../../../assignments/secret.ts'
import { listOf } from '../../../kit/text.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { isSaved, noteSaved, savedCopies } from './saved-copies.ts'

interface HandOutProps {
  /** One assignment, or those of a course. */
  assignments: readonly AssignmentFile[]
  /** The students' link. */
  link: ReactNode
  onSaveForStudents(): void
  /** Puts the new secrets into the draft, and saves the teacher's file. */
  onSaveCopy(secrets: Secrets): void
  /** More buttons. */
  children?: ReactNode
}

const FIRST_SAVE =
  'Save your copy to get the link for your students. Your copy gets a secret, which is needed to mark the questions and show their answers.'
const NEXT_SAVE = 'A title or an exercise has changed. Save your copy again to get the new link.'

const CAUTIONS = {
  'earlier-format': 'Without a secret, students can get the answers by marking their own hand-in.',
  'student-copy': 'This is the students’ copy, which cannot mark the questions. Open your own copy.',
}

/** The link and the file for students. Both wait until the teacher has saved a copy that can mark their questions. */
export function HandOut({ assignments, link, onSaveForStudents, onSaveCopy, children }: HandOutProps) {
  const copies = savedCopies.use(({ value }) => value)
  const having = (protection: Protection) => assignments.filter((file) => protectionOf(file) === protection)
  const isNew = having('no-secret-yet').length > 0
  const hasChanged = having('teacher-copy').some((file) => !isSaved(file, copies))
  const mustSave = isNew || hasChanged
  const isReady = !mustSave && having('student-copy').length === 0
  const saveCopy = (renewed: readonly AssignmentFile[]) => {
    const secrets = new Map([...having('no-secret-yet'), ...renewed].map(({ title }) => [title, newSecret()]))
    onSaveCopy(secrets)
    noteSaved(
      assignments.map((file) => {
        const secret = secrets.get(file.title)
        return secret === undefined ? file : withSecret(file, secret)
      }),
    )
  }
  const caution = (protection: keyof typeof CAUTIONS) => {
    const files = having(protection)
    const titles = files.map(({ title }) => `“${title}”`)
    return (
      files.length > 0 && (
        <p className="set-caution">
          {assignments.length > 1 && `${listOf(titles, { max: 2 })}: `}
          {CAUTIONS[protection]} A new secret draws other questions, so create one only if no student has begun.{' '}
          <button type="button" className="link-button" onClick={() => saveCopy(files)}>
            Save my copy with a new secret
          </button>
        </p>
      )
    )
  }
  return (
    <>
      {caution('earlier-format')}
      {caution('student-copy')}
      {mustSave && <p className="set-caution">{isNew ? FIRST_SAVE : NEXT_SAVE}</p>}
      <span className="visually-hidden" role="status">
        {isReady ? 'The link for your students is ready' : 'There is no link for your students yet'}
      </span>
      {isReady && link}
      <div className="set-pair">
        {isReady && <Tool onClick={onSaveForStudents}>Save for students</Tool>}
        <Tool className={mustSave ? 'button primary' : 'button'} onClick={() => saveCopy([])}>
          Save my copy
        </Tool>
        {children}
      </div>
    </>
  )
}
