import type { Micros } from '../../../base/units.ts'
import type { ListedQuestion } from '../../../features/cause/question.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { RunPast } from '../../timeline/past.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import type { Sketched } from '../diagram/inquirer.ts'
import { sentencesOf } from '../diagram/steps.ts'
import { eventOf } from '../subject-event.ts'
import { summaryOf } from '../summary.ts'
import { WhyChain } from '../why-chain.ts'

/** The lab's own question. Null if its answer is over before `from`, and so is about something else. */
export function labQuestion({ question, trace, draft }: Sketched, subject: Subject, from: Micros = 0) {
  const last = sentencesOf(trace, draft).at(-1)
  if (last === undefined || last.when.at < from) return null
  const isPresent = trace.reachesPresent && last.when.seq === trace.instantOf(trace.end).seq
  return { text: question, subject, at: isPresent ? null : last.when.at } satisfies ListedQuestion
}

/** The question about an event or an answer that the lab does not draw. Null if its chain of causes adds nothing. */
export function chainQuestion(timeline: Timeline, past: RunPast, subject: Subject): ListedQuestion | null {
  const event = subject.type === 'event' || subject.type === 'operation' ? eventOf(timeline, subject, past) : null
  if (event === null || event.type === 'invoked') return null
  const chain = new WhyChain(timeline.lab, past)
  chain.follow(event)
  const summary = summaryOf(timeline, chain.lines, past)
  const result = summary.length > 1 && chain.lines[0]?.event.seq === event.seq ? summary.at(-1) : undefined
  return result === undefined ? null : { text: `Why is it that ${asClause(result)}?`, subject, at: event.at }
}

/** Any other first word may be a name. */
const COMMON_START = /^(?:The|An?|No|Nobody|Nothing|All|Both|Only|Every|One|Two|After|With|At|In)\b(?= [a-z\d])/

const asClause = (sentence: string): string =>
  sentence.replace(COMMON_START, (word) => word.toLowerCase()).replace(/[.!]$/, '')
