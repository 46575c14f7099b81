import type { ReactNode } from 'react'
import { type AssignmentFile, blankQuestions } from '../../../assignments/assignment.ts'
import { listOf } from '../../../kit/text.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'

const CAUTIONS = {
  'earlier-format': 'Without a secret, students can get the answers by marking their own hand-in.',
  'student-copy': 'This is the students’ copy, which cannot mark the questions. Open your own copy.',
  'saved-before': 'You have saved homework of this title before, so “Save my copy” gives it the same secret.',
  'only-in-file':
    'This browser does not store the secret. Choose your last copy, and the page saves the new one with the same secret. You need a new secret only if you have lost that file.',
}

export const quotedList = (titles: readonly string[]): string =>
  listOf(
    titles.map((title) => `“${title}”`),
    { max: 2 },
  )

interface CautionProps {
  files: readonly AssignmentFile[]
  isCourse: boolean
  children?: ReactNode
}

/** A caution about these assignments, if there are any. In a course, it names them. */
export function Caution({ files, isCourse, text, children }: CautionProps & { text: string }) {
  if (files.length === 0) return null
  return (
    <div className="set-caution">
      <p>
        {isCourse && `${quotedList(files.map(({ title }) => title))}: `}
        {text}
      </p>
      {children}
    </div>
  )
}

interface SecretCautionProps extends CautionProps {
  why: keyof typeof CAUTIONS
  onRenew(files: readonly AssignmentFile[]): void
}

/** Says what the teacher must know about the secrets of these assignments, and offers a new secret for them. */
export const SecretCaution = ({ why, onRenew, children, ...props }: SecretCautionProps) => (
  <Caution {...props} text={`${CAUTIONS[why]} With a new secret, students get other questions and must begin again.`}>
    <LinkButton onClick={() => onRenew(props.files)}>Save my copy with a new secret</LinkButton>
    {children}
  </Caution>
)

export const hasBlankQuestion = (file: AssignmentFile): boolean => blankQuestions(file).length > 0

/** Says why there is no link while a written question has no words. */
export function BlankQuestions({ assignments }: { assignments: readonly AssignmentFile[] }) {
  const file = assignments.find(hasBlankQuestion)
  if (file === undefined) return null
  return (
    <div className="set-caution">
      To get the link, write the text of {quotedList(blankQuestions(file))}
      {assignments.length > 1 && ` in “${file.title}”`}.
    </div>
  )
}
