import type { ReactNode } from 'react'
import type { PartMark } from '../../../practice/answer.ts'
import { type Question, stepOf } from '../../../practice/question.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { lessonById } from '../../frame/catalogue/lessons.ts'
import { kindById } from './kinds.ts'
import { study } from './watch.ts'
import { willOpen } from '../../core/open/pending.ts'

interface RuleProps {
  question: Question
  mark: PartMark
  /** All of this answer. A rule is stated at the first wrong part that needs it. */
  marks: readonly PartMark[]
  children?: ReactNode
}

/** The rule of a wrong part, with a link to the step of the lesson that teaches it. */
export function Rule({ question, mark: { part }, marks, children }: RuleProps) {
  const kind = kindById(question.variant.kind)
  if (kind === undefined || marks.find((one) => one.score < 1 && one.part.rule === part.rule)?.part !== part)
    return null
  const [lesson, words] = stepOf(kind, part.id)
  return (
    <blockquote className="sheet-note stack practice-rule">
      <p>{part.rule}</p>
      {children}
      <LinkButton onClick={() => willOpen(study(lesson, words))}>Lesson: {lessonById(lesson)?.title}</LinkButton>
    </blockquote>
  )
}
