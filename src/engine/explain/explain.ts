import { type Namer, withNames } from '../../base/names.ts'
import type { Subject } from '../../features/cause/subject.ts'
import type { Explanation } from '../../features/narration/explain.ts'
import type { ProcessId } from '../../kernel/types.ts'
import { RunPast } from '../timeline/past.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { assemble } from './diagram/assemble.ts'
import { Inquirer, type Sketched } from './diagram/inquirer.ts'
import { sentencesOf } from './diagram/steps.ts'
import { subjectsAt } from './scenario-subjects.ts'
import { eventOf } from './subject-event.ts'
import { summaryOf } from './summary.ts'
import { WhyChain } from './why-chain.ts'

/** Answers *Why?* with the lab's own steps. Where it has none, the chain of causes is summed up instead. */
export async function explain(
  timeline: Timeline,
  subject: Subject,
  names: Namer | null = null,
  lanes: readonly ProcessId[] = [],
): Promise<Explanation> {
  const { lab } = timeline
  const explainer = await lab.explain?.()
  const moment = subject.type === 'moment' ? subject : undefined
  const inquirer = explainer && new Inquirer(timeline, explainer, { until: moment?.at ?? Infinity })
  const isUnnamed = moment !== undefined && moment.of === undefined
  const candidates = [...(isUnnamed ? subjectsAt(timeline, moment.at, await lab.situation?.()) : []), subject]
  return withNames(names, () => {
    let sketched: Sketched | null | undefined
    const answered = candidates.find((one) => (sketched = inquirer?.sketch(one)))
    const own = sketched ? finish(timeline, sketched, lanes, moment?.diagram !== false) : NO_ANSWER
    const event = eventOf(timeline, answered ?? candidates[0] ?? subject)
    const chain = new WhyChain(lab, timeline.past(RunPast))
    if (event !== null) chain.follow(event)
    const { lines, hops } = chain
    return { ...own, chain: { summary: answered === undefined ? summaryOf(timeline, lines) : [], lines, hops } }
  })
}

type LabAnswer = Pick<Explanation, 'question' | 'steps' | 'diagram'>

const NO_ANSWER: LabAnswer = { question: null, steps: [], diagram: null }

/** @param lanes The lanes of a twin's diagram. */
function finish(timeline: Timeline, sketched: Sketched, lanes: readonly ProcessId[], mayDraw: boolean): LabAnswer {
  const { question, trace, draft } = sketched
  draft.imitate(lanes.filter((id) => trace.world.has(id)))
  const diagram = mayDraw ? assemble(timeline, trace, draft) : null
  return { question, steps: diagram?.steps ?? sentencesOf(trace, draft), diagram }
}
