import type { CauseStep } from '../../../features/cause/diagram.ts'
import type { ListedQuestion } from '../../../features/cause/question.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { AnyEvent } from '../../messages.ts'
import type { Inquirer, Sketched } from '../diagram/inquirer.ts'
import type { Recording } from '../diagram/recording.ts'
import { labQuestion } from './wording.ts'

const MOST_TRIED = 4

/** For each step of an answer, the lab's question about that step, if it has another than the one that is answered. */
export function stepQuestions(
  inquirer: Inquirer,
  { question, trace }: Sketched,
  steps: readonly CauseStep[],
): (ListedQuestion | null)[] {
  const asked = new Set([question])
  return steps.map((step, i) => {
    if (i === steps.length - 1) return null
    for (const { seq, at } of eventsOf(trace, step).slice(0, MOST_TRIED)) {
      const subject: Subject = { type: 'event', seq }
      const sketched = inquirer.sketch(subject, at)
      const found = sketched && labQuestion(sketched, subject, at)
      if (found === null || asked.has(found.text)) continue
      asked.add(found.text)
      return found
    }
    return null
  })
}

/** The decisions and answers of a step, and then the event that began it. A command needs no reason. */
function eventsOf(trace: Recording, { when }: CauseStep): AnyEvent[] {
  const first = trace.event(when.seq)
  if (first === null || first.type === 'commanded') return []
  const results = trace.events('noted', 'completed').filter((event) => trace.isSameStep(event, first))
  return [...results, first]
}
