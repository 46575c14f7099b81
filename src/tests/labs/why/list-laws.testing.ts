import { who, withNames } from '../../../base/names.ts'
import { explain } from '../../../engine/explain/explain.ts'
import { listQuestions } from '../../../engine/explain/questions/questions.ts'
import { subjectOfLoss } from '../../../engine/outcome/losses.ts'
import type { Timeline } from '../../../engine/timeline/timeline.ts'
import { type Focus, type ListedQuestion, MOST_QUESTIONS } from '../../../features/cause/question.ts'
import type { Explanation } from '../../../features/narration/explain.ts'
import { namerOf } from '../../../features/narration/namer.ts'
import { ask } from './asked.testing.ts'
import { expectTrue } from './diagram-laws.testing.ts'
import { brokenLaws } from './laws.testing.ts'

const namesOf = ({ lab, world }: Timeline) => namerOf(lab, world)

/** The clients that an answer says are waiting, although the ledger has no open request of theirs. */
export function falseWaits(timeline: Timeline, { question, steps }: Explanation): string[] {
  const words = `${question} ${steps.at(-1)?.text}`
  const { records } = timeline.chronicle.history
  const waiting = records.filter(({ id }) => timeline.ledger.isOpen(id)).map(({ client }) => client)
  const idle = [...new Set(records.map(({ client }) => client))].filter((id) => !waiting.includes(id))
  const waits = (name: string) =>
    [' still wait', ' waits until', ' get no answer yet'].some((claim) => words.includes(name + claim))
  return withNames(namesOf(timeline), () => idle.map((id) => who(id)))
    .filter(waits)
    .map((name) => `“${question}”: ${name} has no open request`)
}

/** An entry opens on its own words and ends at its own time, and its answer keeps the laws of all answers. */
function faultsInAnswer(timeline: Timeline, { text, subject, at }: ListedQuestion, answer: Explanation): string[] {
  const { question, steps, diagram, chain } = answer
  const end = question === null ? chain.lines[0]?.event : steps.at(-1)?.when
  const isOwn = question === null ? text.startsWith('Why is it that ') && chain.summary.length > 1 : question === text
  if (diagram !== null) expectTrue(timeline, diagram)
  return [
    ...(isOwn ? [] : [`“${text}” opens on “${question}”`]),
    ...(at === null || at === end?.at ? [] : [`“${text}” is listed at ${at} µs, but ends at ${end?.at}`]),
    ...(/^Why .*\?$/.test(text) ? [] : [`“${text}” is no question`]),
    ...brokenLaws(timeline, { text: '', about: [], subject }, answer),
    ...falseWaits(timeline, answer),
  ]
}

/** Asks each question of a list, and those about the steps of their answers. */
export async function faultsInList(timeline: Timeline, focus: Focus | null) {
  const before = timeline.fingerprint()
  const { questions, keys, errors } = await listQuestions(timeline, focus, namesOf(timeline))
  const faults = [...errors]
  const toAsk = new Map(questions.map((one) => [JSON.stringify(one.subject), one]))
  for (const one of toAsk.values()) {
    const answer = await explain(timeline, one.subject, namesOf(timeline), { offersSteps: questions.includes(one) })
    faults.push(...faultsInAnswer(timeline, one, answer))
    for (const next of answer.further.filter((found) => found !== null))
      if (!toAsk.has(JSON.stringify(next.subject))) toAsk.set(JSON.stringify(next.subject), next)
  }
  if (new Set(questions.map(({ text }) => text)).size < questions.length) faults.push('a question is listed twice')
  if (questions.length > MOST_QUESTIONS) faults.push('the list is too long')
  if (timeline.fingerprint() !== before) faults.push('asking has changed the run')
  return { faults, keys }
}

/** The latest lost write must have an answer of the lab's own. */
export async function unexplainedLosses(timeline: Timeline): Promise<string[]> {
  const lost = timeline.ledger.lostWrites().at(-1)
  if (lost === undefined) return []
  const { question } = await ask(timeline, subjectOfLoss(lost))
  return question === null ? [`the write that is lost at ${lost.at} µs has no answer`] : []
}
