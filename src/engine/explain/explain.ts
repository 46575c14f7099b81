import { type Namer, withNames } from '../../base/names.ts'
import type { Subject } from '../../features/cause/subject.ts'
import type { Explanation } from '../../features/narration/explain.ts'
import type { ProcessId } from '../../kernel/types.ts'
import { RunPast } from '../timeline/past.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { drawCause, NO_ANSWER } from './diagram/draw-cause.ts'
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
  const asking = { timeline, explainer, lanes, until: moment?.at ?? Infinity, mayDraw: moment?.diagram !== false }
  const isUnnamed = moment !== undefined && moment.of === undefined
  const candidates = [...(isUnnamed ? subjectsAt(timeline, moment.at, await lab.situation?.()) : []), subject]
  return withNames(names, () => {
    let own = NO_ANSWER
    const answered = candidates.find((one) => (own = drawCause(one, asking)).question !== null)
    const event = eventOf(timeline, answered ?? candidates[0] ?? subject)
    const chain = new WhyChain(lab, timeline.past(RunPast))
    if (event !== null) chain.follow(event)
    const { lines, hops } = chain
    return { ...own, chain: { summary: answered === undefined ? summaryOf(timeline, lines) : [], lines, hops } }
  })
}
