import { type Namer, withNames } from '../../../base/names.ts'
import { type Focus, type ListedQuestion, MOST_QUESTIONS, type QuestionList } from '../../../features/cause/question.ts'
import { loadOutcomeParts, outcomeOf } from '../../outcome/outcome.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import { Inquirer } from '../diagram/inquirer.ts'
import { sentencesOf } from '../diagram/steps.ts'
import { type Candidate, Candidates, shapeOf } from './candidates.ts'

/** Each stretch of the run that the list replays takes as long as an answer. */
const MOST_STRETCHES = 3
/** The same question about other servers would crowd out the rest. */
const MOST_ALIKE = 2

/**
 * The questions that *Why?* offers at the timeline's moment. The lab's `draw` words each of them, as it does when the
 * question is asked, so an entry reads as the heading of its answer.
 */
export async function listQuestions(
  timeline: Timeline,
  focus: Focus | null = null,
  names: Namer | null = null,
): Promise<QuestionList> {
  const [explainer, parts] = await Promise.all([timeline.lab.explain?.(), loadOutcomeParts(timeline.lab)])
  if (explainer === undefined) return { questions: [], keys: [], errors: [] }
  const candidates = new Candidates(timeline, explainer)
  const inquirer = new Inquirer(timeline, explainer, { mostStretches: MOST_STRETCHES })
  const questions: ListedQuestion[] = []
  const errors: string[] = []
  for (const candidate of candidates.ranked(outcomeOf(timeline, parts), focus)) {
    if (questions.length === MOST_QUESTIONS) break
    try {
      const question = withNames(names, () => questionOf(inquirer, candidate))
      if (question && !isRepeat(question.text, questions, candidate)) questions.push(question)
    } catch (error) {
      errors.push(`${JSON.stringify(candidate.subject)}: ${error instanceof Error ? error.stack : String(error)}`)
    }
  }
  const now = timeline.moment.at + 1
  return { questions: questions.toSorted((a, b) => (b.at ?? now) - (a.at ?? now)), keys: candidates.keys(), errors }
}

/** Null if the lab has no question for it, or answers with something that was over before it. */
function questionOf(inquirer: Inquirer, { subject, at }: Candidate): ListedQuestion | null {
  const answer = inquirer.sketch(subject, at)
  const last = answer && sentencesOf(answer.trace, answer.draft).at(-1)
  if (!answer || !last || last.when.at < (at ?? 0)) return null
  const isPresent = answer.trace.reachesPresent && last.when.seq === answer.trace.instantOf(answer.trace.end).seq
  return { text: answer.question, subject, at: isPresent ? null : last.when.at }
}

/** A sentence without its numbers, except those in names such as n3. */
const seriesOf = (text: string): string => text.replaceAll(/\b\d[\d.]*/g, '#')

function isRepeat(text: string, listed: readonly ListedQuestion[], { isUnique }: Candidate): boolean {
  const alike = listed.filter((one) => shapeOf(one.text) === shapeOf(text))
  if (isUnique) return alike.some((one) => one.text === text)
  return alike.length >= MOST_ALIKE || alike.some((one) => seriesOf(one.text) === seriesOf(text))
}
