import { must } from '../../../base/assert.ts'
import { who, withNames } from '../../../base/names.ts'
import type { Subject } from '../../../features/cause/subject.ts'
import type { Explanation } from '../../../features/narration/explain.ts'
import { namerOf } from '../../../features/narration/namer.ts'
import { wrongAnswersOf } from '../../../engine/timeline/answers-of.ts'
import { RunPast } from '../../../engine/timeline/past.ts'
import type { Timeline } from '../../../engine/timeline/timeline.ts'
import type { ProcessId } from '../../../kernel/types.ts'

/** A headline or a result, and what it says that it is about. */
export interface Claim {
  text: string
  about: readonly ProcessId[]
  subject: Subject
  /** The words that the page shows if the lab has no steps. */
  why?: string | undefined
}

/** A diagram has five lanes, so a claim about more processes may leave some out. */
const MOST_NAMED = 3

const wordsOf = ({ question, steps, diagram }: Explanation): string =>
  [
    question,
    ...steps.map(({ text }) => text),
    ...[...(diagram?.arrows ?? []), ...(diagram?.bars ?? []), ...(diagram?.marks ?? [])].map(({ label }) => label),
    ...(diagram?.marks ?? []).flatMap(({ shows }) => shows.flatMap(({ cells }) => cells.map(({ text }) => text))),
  ].join('\n')

/** The event on which the explanation of this subject must end. Undefined if the subject is a state. */
function endOf(timeline: Timeline, subject: Subject): number | undefined {
  if (subject.type === 'event') return subject.seq
  if (subject.type !== 'operation') return undefined
  const wrong = wrongAnswersOf(timeline).find(({ operation }) => operation === subject.id)
  const seq = wrong?.seq ?? timeline.chronicle.operation(subject.id)?.returnSeq ?? Infinity
  return seq <= timeline.seq ? seq : undefined
}

/** Law 1: the last step is the subject, and each server, key and value of the claim appears. */
function missedSubject(timeline: Timeline, { text, about, subject }: Claim, answer: Explanation): string[] {
  const words = wordsOf(answer)
  const end = timeline.past(RunPast).event(endOf(timeline, subject) ?? 0)
  const last = must(answer.steps.at(-1), 'a step')
  const drawn = answer.diagram?.lanes.flatMap(({ ids }) => ids) ?? []
  const named = withNames(namerOf(timeline.lab, timeline.world), () => about.map((id) => ({ id, name: who(id) })))
  const absent = named.filter(({ id, name }) => text.includes(name) && !drawn.includes(id) && !words.includes(name))
  // A later sentence may be news of another request.
  const claim = text.split(/(?<=\.) /).find((sentence) => /\w\s=\s\w/.test(sentence)) ?? ''
  const values = [...claim.matchAll(/(\w+)\s=\s(\w+)/g)].flatMap((found) => found.slice(1))
  return [
    ...(end !== null && last.when.at < end.at
      ? [`it ends at ${last.when.at} µs, before its subject at ${end.at}`]
      : []),
    ...(about.length <= MOST_NAMED ? absent.map(({ name }) => `${name} is missing`) : []),
    ...values.filter((value) => !words.includes(value)).map((value) => `“${value}” is missing`),
  ]
}

/** Law 2, as far as it is the same in all labs: the steps are events of the run, in its order. */
function wrongOrder(timeline: Timeline, { steps }: Explanation): string[] {
  const past = timeline.past(RunPast)
  return steps.flatMap(({ when, text }, i) => [
    ...(past.event(when.seq)?.at === when.at && when.seq <= timeline.seq ? [] : [`“${text}” is no event of the run`]),
    ...(when.seq < (steps[i - 1]?.when.seq ?? 0) ? [`“${text}” is out of order`] : []),
  ])
}

/** What is wrong with a lab's answer to *Why?*. */
export function brokenLaws(timeline: Timeline, claim: Claim, answer: Explanation): string[] {
  // A button always gives something: the lab's steps, the headline's words or the chain of causes.
  if (answer.question === null)
    return claim.why || answer.chain.summary.length > 0
      ? []
      : [`“${claim.text}”: nothing explains ${JSON.stringify(claim.subject)}`]
  if (answer.steps.length === 0) return [`“${answer.question}” has no steps`]
  const repeats = answer.steps.every(({ text }) => claim.text.includes(text))
  return [
    ...missedSubject(timeline, claim, answer),
    ...wrongOrder(timeline, answer),
    ...(repeats ? ['it only repeats the claim'] : []),
    ...(/undefined|NaN|\[object/.test(wordsOf(answer)) ? ['a value is not filled in'] : []),
  ].map((fault) => `“${claim.text}”, “${answer.question}”: ${fault}`)
}
