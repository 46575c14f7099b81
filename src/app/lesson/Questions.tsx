import { useId } from 'react'
import type { Glossary } from '../../lab/definition/glossary.ts'
import { Icon } from '../../ui/icons.tsx'
import { Words } from './Words.tsx'

/** A question, the reader's choice, and the right choices once they are known. */
export interface Asked {
  ask: string
  choices: readonly string[]
  /** Markdown, shown with the answer. */
  why: string
  guessed: string | undefined
  /** Normally one. Undefined until the run has answered. */
  found: readonly string[] | undefined
  onGuess(choice: string): void
}

/** Choices with more characters than this in all are stacked on a phone. */
const FIT_IN_A_ROW = 54

/** A prediction. It can be changed until the run answers it. */
export function Question({ ask, choices, guessed, found, onGuess }: Asked) {
  const name = useId()
  return (
    <fieldset className="lesson-question" disabled={found !== undefined}>
      <legend>{ask}</legend>
      <div className="lesson-choices" data-long={choices.join('').length > FIT_IN_A_ROW || undefined}>
        {choices.map((text) => (
          <label key={text} data-chosen={guessed === text || undefined}>
            <input
              type="radio"
              name={name}
              checked={guessed === text}
              onChange={() => onGuess(text)}
              // After a click, the arrow keys mean Back and Next again.
              onClick={({ currentTarget }) => currentTarget.matches(':focus-visible') || currentTarget.blur()}
            />
            {text}
          </label>
        ))}
      </div>
    </fieldset>
  )
}

export function Answer({ ask, why, guessed, found, glossary }: Asked & { glossary: Glossary }) {
  if (found === undefined) return null
  const isRight = guessed === undefined || found.length === 0 ? undefined : found.includes(guessed)
  return (
    <div className="lesson-answer" data-right={isRight}>
      <Icon name={isRight === undefined ? 'arrow' : isRight ? 'check' : 'close'} />
      <div>
        <p className="lesson-asked">{ask}</p>
        <p className="lesson-verdict">{verdictText(found, guessed)}</p>
        <Words text={why} glossary={glossary} />
      </div>
    </div>
  )
}

function verdictText(found: readonly string[], guessed: string | undefined): string {
  if (found.length === 0) return 'None of the choices: your actions changed the run.'
  const answer = found.map(quoted).join(' and ')
  if (guessed === undefined) return `The answer is ${answer}.`
  return found.includes(guessed) ? `Right: ${answer}.` : `You said ${quoted(guessed)}. The answer is ${answer}.`
}

/** A choice of several words is quoted, so that it reads well inside a sentence. */
const quoted = (choice: string): string => (choice.includes(' ') ? `“${choice.replace(/\.$/, '')}”` : choice)
