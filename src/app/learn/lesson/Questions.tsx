import { nameIds } from '../../../base/names.ts'
import { useId, useRef } from 'react'
import { Icon } from '../../../ui/icons.tsx'
import { useMark } from '../../../ui/use-mark.ts'
import type { Asked } from '../../core/lesson/pages.ts'
import { useLabels } from '../../frame/caption/language.ts'
import type { Labeller } from '../../../files/scenario/language/labels.ts'

interface ChoicesProps {
  asked: Asked
  guessed: string | undefined
  /** A guess can be changed until the run has answered. */
  isAnswered: boolean
  onGuess(choice: string): void
}

/** The numbered choices of a question. */
export function Choices({ asked, guessed, isAnswered, onGuess }: ChoicesProps) {
  const name = useId()
  const say = useLabels()
  const choices = useRef<HTMLFieldSetElement>(null)
  useMark(choices, 'data-choosing')
  return (
    <fieldset ref={choices} className="beat-choices" aria-label={nameIds(asked.ask)} disabled={isAnswered}>
      {asked.choices.map(({ text }) => (
        <label key={text} data-chosen={guessed === text || undefined}>
          <input
            type="radio"
            name={name}
            checked={guessed === text}
            onChange={() => onGuess(text)}
            // After a click, the arrow keys mean Back and Next again.
            onClick={({ currentTarget }) => currentTarget.matches(':focus-visible') || currentTarget.blur()}
          />
          {nameIds(choiceText(text, say))}
        </label>
      ))}
    </fieldset>
  )
}

/** A tick or a cross, if the reader guessed. */
export function VerdictMark({ found, guessed }: { found: readonly string[]; guessed: string | undefined }) {
  if (guessed === undefined || found.length === 0) return null
  return <Mark isRight={found.includes(guessed)} />
}

export function Mark({ isRight }: { isRight: boolean }) {
  return (
    <span className="beat-mark" data-right={isRight}>
      <Icon name={isRight ? 'check' : 'close'} />
    </span>
  )
}

export function verdictText(found: readonly string[], guessed: string | undefined, say: Labeller): string {
  if (found.length === 0) return say('noAnswer')
  const named = (choice: string) => quoted(choiceText(choice, say), say)
  const answer = found.map(named).join(` ${say('and')} `)
  if (guessed === undefined) return say('answerIs', { answer })
  if (found.includes(guessed)) return say('right', { answer })
  return `${say('youSaid', { guess: named(guessed) })} ${say('answerIs', { answer })}`
}

/** A question without choices of its own has these two. */
const choiceText = (choice: string, say: Labeller): string =>
  choice === 'Yes' ? say('yes') : choice === 'No' ? say('no') : choice

/** A choice of several words is quoted, so that it reads well inside a sentence. */
const quoted = (choice: string, say: Labeller): string =>
  choice.includes(' ') ? say('quote', { choice: choice.replace(/\.$/, '') }) : choice
