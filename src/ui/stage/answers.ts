import { createContext, useContext } from 'react'
import type { JudgedAnswer } from '../../features/definition/cures.ts'

export const AnswersContext = createContext<readonly JudgedAnswer[]>([])

/** The latest answers up to the moment on stage, and all lost ones, in the order in which they were judged. */
export const useAnswers = (): readonly JudgedAnswer[] => useContext(AnswersContext)

const SIGNS = { kept: '✓', allowed: '⚠\uFE0E', broken: '✕' }
const COLORS = { kept: 'var(--ok)', allowed: 'var(--warn)', broken: 'var(--bad)' }

/** A title after the sign of an answer's verdict. The sign tells the three colours apart. */
export const signed = ({ promise }: Pick<JudgedAnswer, 'promise'>, title: string): string =>
  `${SIGNS[promise]} ${title}`

/** The words and colour of a `Bubble` for an answer. Bad news can be clicked. */
export const answerBubble = ({ promise, title, note, operation }: JudgedAnswer) => ({
  title: signed({ promise }, title),
  text: note === '' ? undefined : note,
  color: COLORS[promise],
  subject: promise === 'kept' ? undefined : ({ type: 'operation', id: operation } as const),
})
