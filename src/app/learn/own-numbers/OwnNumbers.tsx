import { useCallback } from 'react'
import { create } from 'zustand'
import { must } from '../../../base/assert.ts'
import type { OwnNumbers as Solver } from '../../../features/practice/kind.ts'
import { answerTyped } from '../../../features/start/answer-typed.ts'
import { typedText } from '../../../features/start/rows.ts'
import { drawFigure } from '../../../practice/picture/draw.ts'
import type { Question } from '../../../practice/question.ts'
import { useLate } from '../../../ui/later.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { TypedQuestion } from '../../play/start/TypedQuestion.tsx'
import { FigureSvg } from '../practice/FigureSvg.tsx'
import { kindById } from '../practice/kinds.ts'
import { Heading } from '../practice/QuestionForm.tsx'
import { useSession } from '../practice/session.ts'
import './own-numbers.css'

const WIDTH = 400

/** The texts of each solver that the student has edited. They outlast the question. */
const useEdits = create<Record<string, Record<string, string> | undefined>>()(() => ({}))

/** The worked answer for whatever is typed. The fields start with an example, or after the key with the question's data. */
export function OwnNumbers({ question }: { question: Question }) {
  const { kind } = question.variant
  const load = useCallback(() => must(kindById(kind)?.own, 'a kind with own numbers')(), [kind])
  const solver = useLate(load, true)
  return solver && <Solved {...{ question, solver }} />
}

function Solved({ question, solver }: { question: Question; solver: Solver }) {
  const { label, fields, limits } = solver
  const edited = useEdits((all) => all[label])
  const isChecked = useSession((session) => session.isChecked)
  const typed = isChecked ? question.typed : undefined
  const texts =
    edited ?? Object.fromEntries(fields.map(({ name, example }) => [name, typedText(typed?.[name] ?? example)]))
  const answer = answerTyped(fields, texts, solver.solve)
  const { figure = [], findings } = answer.result ?? {}
  return (
    <div className="own-numbers">
      <header className="row">
        <Heading>{label}</Heading>
        <Tool onClick={() => useSession.setState({ isOwn: false })}>Back to the question</Tool>
      </header>
      <TypedQuestion
        {...{ fields, texts, findings, answer }}
        onChange={(name, text) => useEdits.setState({ [label]: { ...texts, [name]: text } })}
      >
        <p className="dim">Type your own numbers. {limits}</p>
        <div className="start-buttons row">
          <Tool onClick={() => useEdits.setState({ [label]: undefined })}>
            {typed ? 'Use the question’s numbers' : 'Use the example'}
          </Tool>
        </div>
        {figure.length > 0 && <FigureSvg {...drawFigure(figure, WIDTH)} width={WIDTH} />}
      </TypedQuestion>
    </div>
  )
}
