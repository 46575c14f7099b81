import { answerTyped } from '../../../features/start/answer-typed.ts'
import type { JudgedStart, StartRead } from '../../../features/start/read-start.ts'
import type { StartFinding, StartModel, StartQuestion } from '../../../features/start/start-model.ts'
import { cellKey, type Draft } from './draft.ts'
import { Findings, type Players } from './StartFindings.tsx'
import { TypedQuestion } from './TypedQuestion.tsx'
import { Select } from '../../frame/fields/Select.tsx'

interface AnswersProps extends Players {
  model: StartModel
  read: StartRead
  /** Set if the state breaks an invariant. */
  verdict: StartFinding | null
  draft: Draft
  onChange(draft: Draft): void
}

/** What follows from the state, or the answer to the question that the user has chosen. */
export function StartAnswers({ model, read, verdict, draft, onChange, ...players }: AnswersProps) {
  const question = model.questions?.find(({ label }) => label === draft.question)
  return (
    <>
      {model.questions && (
        <label className="start-question">
          Question
          <Select
            options={[
              { value: '', label: 'What follows from this state?' },
              ...model.questions.map(({ label }) => label),
            ]}
            value={question?.label ?? ''}
            onChange={(label) => onChange({ ...draft, question: label })}
          />
        </label>
      )}
      {verdict && (
        <div className="start-verdict">
          <Findings findings={[verdict]} {...players} />
        </div>
      )}
      {read.type === 'unreadable' ? (
        <p className="dim">The answers appear when the marked field can be read.</p>
      ) : question ? (
        <Question {...{ question, read, draft, onChange }} {...players} />
      ) : (
        <Findings findings={model.findings?.(read.state, read)} {...players} />
      )}
    </>
  )
}

type QuestionProps = Omit<AnswersProps, 'model' | 'verdict'> & { question: StartQuestion; read: JudgedStart }

function Question({ question, read, draft, onChange, ...players }: QuestionProps) {
  const keyOf = (name: string) => cellKey(name, question.label)
  const texts = Object.fromEntries(
    question.fields.map(({ name, example }) => [name, draft.texts[keyOf(name)] ?? example]),
  )
  const answer = answerTyped(question.fields, texts, (given) => question.answer(given, read.state, read))
  return (
    <TypedQuestion
      {...{ texts, answer }}
      {...players}
      fields={question.fields}
      findings={answer.result}
      onChange={(name, text) => onChange({ ...draft, texts: { ...draft.texts, [keyOf(name)]: text } })}
    />
  )
}
