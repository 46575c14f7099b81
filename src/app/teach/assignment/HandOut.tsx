import { type ReactNode, useRef, useState } from 'react'
import { type AssignmentFile, type Protection, protectionOf } from '../../../assignments/assignment.ts'
import type { Secrets } from '../../../assignments/secret.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { FileButton, Problem } from '../../frame/catalogue/sheet-parts.tsx'
import { BlankQuestions, Caution, hasBlankQuestion, SecretCaution } from './Caution.tsx'
import { hasOwnSecret } from './secrets.ts'
import { useTeachersCopy } from './use-teachers-copy.ts'

interface HandOutProps {
  /** One assignment, or those of a course. */
  assignments: readonly AssignmentFile[]
  /** The students' link. */
  link: ReactNode
  onSaveForStudents(): void
  /** Puts these secrets into the draft, and saves the teacher's file with all of its secrets. */
  onSaveCopy(secrets: Secrets): void
  /** More buttons. */
  children?: ReactNode
}

const ANSWERS_IN_FILE =
  'This browser does not store your model answers. Choose your last copy, and the page saves the new one with them.'
const STEPS = {
  save: 'Save your copy to get the link. Only that file has the secret that marks the questions.',
  'save-again': 'Save your copy to get the link. The page has seen no file with your latest changes.',
  choose: 'To save your copy, first choose your last one.',
  check: 'To get the link, choose the file that you have just saved, so that the page can check it.',
}

/** The link and the file for students. Both wait until the page has read a file of the teacher's with its secrets and model answers. */
export function HandOut({ assignments, link, onSaveForStudents, onSaveCopy, children }: HandOutProps) {
  const copy = useTeachersCopy(assignments, onSaveCopy)
  const { step } = copy
  // Titles of homework without a secret that students have begun, so that its questions must stay.
  const [begun, setBegun] = useState<readonly string[]>([])
  const buttons = useRef<HTMLDivElement>(null)
  const having = (protection: Protection) => assignments.filter((file) => protectionOf(file) === protection)
  const unprotected = having('earlier-format').filter(({ title }) => !begun.includes(title))
  const foreign = having('student-copy').filter((file) => !hasOwnSecret(file))
  const isReady = !copy.mustSave && unprotected.length + foreign.length === 0 && !assignments.some(hasBlankQuestion)
  const needsFile = step === 'choose' || step === 'check'
  // For a control that disappears after its use.
  const keepFocus = () => buttons.current?.querySelector('button')?.focus({ preventScroll: true })
  const onRenew = (files: readonly AssignmentFile[]) => (copy.renew(files), keepFocus())
  const take = (files: File[]) =>
    void (step === 'choose' ? copy.takeSecrets(files) : copy.check(files[0] as File)).then(keepFocus)
  const common = { isCourse: assignments.length > 1, onRenew }
  return (
    <>
      <BlankQuestions assignments={assignments} />
      <SecretCaution why="earlier-format" files={unprotected} {...common}>
        <LinkButton onClick={() => (setBegun(having('earlier-format').map(({ title }) => title)), keepFocus())}>
          Students have begun: keep the questions
        </LinkButton>
      </SecretCaution>
      <SecretCaution why="student-copy" files={foreign} {...common} />
      {step === 'save' && <SecretCaution why="saved-before" files={copy.savedBefore} {...common} />}
      <div role="status" className={step === 'done' || step === 'choose' ? 'visually-hidden' : 'set-caution'}>
        {step === 'done' ? isReady && 'The link is ready' : STEPS[step]}
      </div>
      {isReady && link}
      <div className="stack set-steps">
        <SecretCaution why="only-in-file" files={copy.missing} {...common} />
        {copy.missing.length === 0 && (
          <Caution files={copy.unanswered} isCourse={common.isCourse} text={ANSWERS_IN_FILE}>
            <LinkButton onClick={() => (copy.saveWithoutAnswers(), keepFocus())}>
              I have lost that file: save my copy without them
            </LinkButton>
          </Caution>
        )}
        {needsFile && <Problem text={copy.problem} />}
        <div className="row set-pair" ref={buttons}>
          <Tool className={copy.mustSave && !needsFile ? 'button primary' : 'button'} onClick={copy.save}>
            Save my copy
          </Tool>
          {needsFile && (
            <FileButton className="button primary" accept=".json,.yaml,.yml" onFiles={take}>
              {step === 'choose' ? 'Choose my last copy' : 'Check my copy'}
            </FileButton>
          )}
          {isReady && <Tool onClick={onSaveForStudents}>Save for students</Tool>}
          {children}
        </div>
      </div>
    </>
  )
}
