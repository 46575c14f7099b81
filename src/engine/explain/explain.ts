import { type Namer, withNames } from '../../base/names.ts'
import type { Subject } from '../../features/cause/subject.ts'
import type { Explainer, Explanation } from '../../features/narration/explain.ts'
import type { Situate } from '../../features/situation/situation.ts'
import type { LabTypes, ProcessId } from '../../kernel/types.ts'
import { RunPast } from '../timeline/past.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { assemble } from './diagram/assemble.ts'
import { Inquirer, type Sketched } from './diagram/inquirer.ts'
import { sentencesOf } from './diagram/steps.ts'
import { stepQuestions } from './questions/step-questions.ts'
import { subjectsAt } from './scenario-subjects.ts'
import { eventOf } from './subject-event.ts'
import { summaryOf } from './summary.ts'
import { WhyChain } from './why-chain.ts'

export interface ExplainOptions {
  /** The lanes of a twin's diagram, which this one takes if it can. */
  lanes?: readonly ProcessId[] | undefined
  /** Also finds the question about each numbered step. */
  offersSteps?: boolean | undefined
}

/** Answers *Why?* with the lab's own steps. Where it has none, the chain of causes is summed up instead. */
export async function explain(
  timeline: Timeline,
  subject: Subject,
  names: Namer | null = null,
  { lanes = [], offersSteps = false }: ExplainOptions = {},
): Promise<Explanation> {
  const { lab } = timeline
  const moment = subject.type === 'moment' ? subject : undefined
  const [explainer, situate] = await Promise.all([lab.explain?.(), moment && lab.situation?.()])
  return withNames(names, () => {
    const { inquirer, sketched, about } = sketchOf(timeline, subject, { explainer, situate })
    const own = sketched ? finish(timeline, sketched, lanes, moment?.diagram !== false) : NO_ANSWER
    // A step's question opens at the displayed moment.
    const present = moment ? new Inquirer(timeline, explainer) : inquirer
    const further = sketched && offersSteps ? stepQuestions(present, sketched, own.steps) : []
    const past = timeline.past(RunPast)
    const event = eventOf(timeline, about, past)
    const chain = new WhyChain(lab, past)
    if (event !== null) chain.follow(event)
    const { lines, hops } = chain
    const summary = sketched === null ? summaryOf(timeline, lines, past) : []
    return { ...own, further, chain: { summary, lines, hops } }
  })
}

interface Narration {
  explainer: Explainer<LabTypes> | undefined
  situate: Situate<unknown> | undefined
}

/** The lab's sketch for a subject, if it has one. `about` is the subject itself, or the one that a scenario's words mean. */
export function sketchOf(timeline: Timeline, subject: Subject, { explainer, situate }: Narration) {
  const moment = subject.type === 'moment' ? subject : undefined
  const inquirer = new Inquirer(timeline, explainer, { until: moment?.at ?? Infinity })
  const isUnnamed = moment !== undefined && moment.of === undefined
  const candidates = [...(isUnnamed ? subjectsAt(timeline, moment.at, situate) : []), subject]
  for (const about of candidates) {
    const sketched = inquirer.sketch(about)
    if (sketched) return { inquirer, sketched, about }
  }
  return { inquirer, sketched: null, about: candidates[0] ?? subject }
}

type LabAnswer = Pick<Explanation, 'question' | 'steps' | 'diagram'>

const NO_ANSWER: LabAnswer = { question: null, steps: [], diagram: null }

function finish(timeline: Timeline, sketched: Sketched, lanes: readonly ProcessId[], mayDraw: boolean): LabAnswer {
  const { question, trace, draft } = sketched
  draft.imitate(lanes.filter((id) => trace.world.has(id)))
  const diagram = mayDraw ? assemble(timeline, trace, draft) : null
  return { question, steps: diagram?.steps ?? sentencesOf(trace, draft), diagram }
}
