import { useId } from 'react'
import { IconButton } from '../../../ui/controls/buttons.tsx'
import { type DraftQuestion, MOST_CHOICES } from './draft.ts'
import { Field } from './Field.tsx'

interface QuestionFormProps {
  question: DraftQuestion
  /** Null removes the question. */
  onChange(question: DraftQuestion | null): void
}

/** A question, its choices with the right one ticked, and the reason. Empty choices are left out of the lesson. */
export function QuestionForm({ question, onChange }: QuestionFormProps) {
  const { ask, choices, right, why } = question
  const name = useId()
  const edit = (change: Partial<DraftQuestion>) => onChange({ ...question, ...change })
  // One empty choice is always waiting after the filled ones.
  const shown = choices.includes('') || choices.length >= MOST_CHOICES ? choices : [...choices, '']
  return (
    <div className="maker-question">
      <div className="maker-row">
        <Field label="Question" className="maker-ask" value={ask} isFirst onChange={(text) => edit({ ask: text })} />
        <IconButton icon="close" className="quiet" label="Remove the question" onClick={() => onChange(null)} />
      </div>
      <div className="maker-choices">
        {shown.map((choice, i) => (
          // Choices are identified by their place.
          // oxlint-disable-next-line react/no-array-index-key
          <div key={i} data-right={right === i || undefined} data-empty={choice === '' || undefined}>
            <input
              type="radio"
              name={name}
              aria-label={`Choice ${i + 1} is right`}
              title="Tick the right choice"
              checked={right === i}
              onChange={() => edit({ right: i })}
            />
            <Field
              label={`Choice ${i + 1}`}
              placeholder={i < 2 ? `Choice ${i + 1}` : 'More'}
              wraps
              value={choice}
              onChange={(text) => edit({ choices: shown.with(i, text) })}
            />
          </div>
        ))}
      </div>
      <Field
        label="Reason"
        placeholder={right === null ? 'Tick the right choice, and say why here' : 'Why is it right? (optional)'}
        className="maker-why"
        value={why}
        onChange={(text) => edit({ why: text })}
      />
    </div>
  )
}
