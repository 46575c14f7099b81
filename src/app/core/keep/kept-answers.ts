import * as v from 'valibot'
import { hashString } from '../../../base/hash.ts'
import { writeText } from '../../../ui/keep/storage.ts'
import type { ToldStep } from '../lesson/pages.ts'
import { type Reading, useReading } from '../lesson/reading.ts'
import { keptByTab } from './tab.ts'

const KEY = 'answers'

const schema = v.object({
  lesson: v.number(),
  guessed: v.record(v.string(), v.string()),
  found: v.record(v.string(), v.array(v.string())),
})

/** Differs once a teacher has changed a question. */
const digestOf = (key: string, steps: readonly ToldStep[]): number =>
  hashString(JSON.stringify([key, steps.map(({ questions }) => questions)]))

/** The steps that were on screen first. Opening the same lesson again starts it afresh. */
let first: readonly ToldStep[] | undefined

/** The reader's answers from before a reload of this lesson. */
export function keptAnswers(key: string, steps: readonly ToldStep[]): Partial<Reading> {
  first ??= steps
  try {
    const { lesson, ...answers } = v.parse(schema, JSON.parse(keptByTab(KEY) ?? ''))
    return first === steps && lesson === digestOf(key, steps) ? answers : {}
  } catch {
    return {}
  }
}

/** Stores the answers for a reload, until the returned function is called. */
export function keepAnswers(key: string, steps: readonly ToldStep[]): () => void {
  const lesson = digestOf(key, steps)
  const keep = ({ lesson: shown, guessed, found }: Reading): void => {
    // A question that was not answered can still be, after a reload.
    const decided = Object.fromEntries(Object.entries(found).filter(([question]) => question in guessed))
    if (shown === steps) writeText('tab', KEY, JSON.stringify({ lesson, guessed, found: decided }))
  }
  keep(useReading.getState())
  return useReading.subscribe(keep)
}
