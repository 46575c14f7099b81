import { create } from 'zustand'

/** The reader's answers and the right ones, by step and question. */
export interface Guesses {
  guessed: Readonly<Record<string, string>>
  /** The choices that are true in this run. Normally one, unless the reader changed the run. */
  found: Readonly<Record<string, readonly string[]>>
  /** The recap card is shown in place of the last step. */
  atRecap: boolean
  /** The lesson that they belong to. */
  lesson: object | null
}

const NONE: Guesses = { guessed: {}, found: {}, atRecap: false, lesson: null }

export const useGuesses = create<Guesses>()(() => NONE)

/** Starts afresh for another lesson. A reader who leaves a lesson and comes back keeps their answers. */
export function guessesFor(lesson: object | null): void {
  if (lesson !== null)
    useGuesses.setState(lesson === useGuesses.getState().lesson ? { atRecap: false } : { ...NONE, lesson })
}

export const questionKey = (step: number, question: number): string => `${step}.${question}`

export const guess = (key: string, choice: string): void =>
  useGuesses.setState(({ guessed }) => ({ guessed: { ...guessed, [key]: choice } }))

/** Forgets guess and answer of those questions among `keys` that the run has answered. */
export function askAgain(keys: readonly string[]): void {
  const { guessed, found } = useGuesses.getState()
  const stays = ([key]: [string, unknown]): boolean => !(keys.includes(key) && key in found)
  useGuesses.setState({
    guessed: Object.fromEntries(Object.entries(guessed).filter(stays)),
    found: Object.fromEntries(Object.entries(found).filter(stays)),
  })
}
