import { type Namer, withNames } from '../../../base/names.ts'
import { type Focus, type ListedQuestion, MOST_QUESTIONS, type QuestionList } from '../../../features/cause/question.ts'
import { loadOutcomeParts, outcomeOf } from '../../outcome/outcome.ts'
import { RunPast } from '../../timeline/past.ts'
import type { Timeline } from '../../timeline/timeline.ts'
import { Inquirer } from '../diagram/inquirer.ts'
import { type Candidate, Candidates, shapeOf } from './candidates.ts'
import { chainQuestion, labQuestion } from './wording.ts'

/** Each stretch of the run that the list replays takes as long as an answer. */
const MOST_STRETCHES = 2
/** The same question about other servers would crowd out the rest. */
const MOST_ALIKE = 2
/** A list with fewer of the lab's own questions is filled up with those that the chain of causes answers. */
const LEAST_QUESTIONS = 4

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
  const candidates = new Candidates(timeline, explainer)
  const inquirer = new Inquirer(timeline, explainer, { mostStretches: MOST_STRETCHES })
  const past = timeline.past(RunPast)
  const questions: ListedQuestion[] = []
  const errors: string[] = []
  const undrawn: Candidate[] = []
  const add = (question: ListedQuestion | null, candidate: Candidate) => {
    if (question && !isRepeat(question.text, questions, candidate)) questions.push(question)
  }
  const ranked = candidates.ranked(outcomeOf(timeline, parts), focus)
  withNames(names, () => {
    for (const candidate of ranked) {
      if (questions.length === MOST_QUESTIONS) break
      const { subject, at = inquirer.timeOf(subject), isVital } = candidate
      if (!inquirer.reaches(at)) continue
      try {
        const sketched = inquirer.sketch(subject, at)
        if (sketched) add(labQuestion(sketched, subject, candidate.at), candidate)
        else if (isVital) add(chainQuestion(timeline, past, subject), candidate)
        else undrawn.push(candidate)
      } catch (error) {
        errors.push(`${JSON.stringify(subject)}: ${error instanceof Error ? error.stack : String(error)}`)
      }
    }
    for (const candidate of undrawn)
      if (questions.length < LEAST_QUESTIONS) add(chainQuestion(timeline, past, candidate.subject), candidate)
  })
  const now = timeline.moment.at + 1
  return { questions: questions.toSorted((a, b) => (b.at ?? now) - (a.at ?? now)), keys: candidates.keys(), errors }
}

/** A sentence without its numbers, except those in names such as n3. */
const seriesOf = (text: string): string => text.replaceAll(/\b\d[\d.]*/g, '#')

function isRepeat(text: string, listed: readonly ListedQuestion[], { isVital }: Candidate): boolean {
  const alike = listed.filter((one) => shapeOf(one.text) === shapeOf(text))
  if (isVital) return alike.some((one) => one.text === text)
  return alike.length >= MOST_ALIKE || alike.some((one) => seriesOf(one.text) === seriesOf(text))
}
