import { withNames } from '../../base/names.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { namerOf } from '../../features/narration/namer.ts'
import { type LabResults, type RunOutcome, worstFirst } from '../../features/outcome/result.ts'
import type { Situate } from '../../features/situation/situation.ts'
import { WHAT_HAPPENED } from '../../features/situation/what-happened.ts'
import { actionsIn } from '../../features/what-if/actions.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { situationNow } from '../pace/situation-now.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { requestResults } from './answers.ts'
import { headline, properties, runningServers, unpromisedProperties } from './common-results.ts'
import { lostWrites, returnedWrites } from './losses.ts'

/** The lab's functions from which an outcome is computed. They load on demand. */
export interface OutcomeParts {
  situate: Situate<unknown> | undefined
  results: LabResults<LabTypes> | undefined
}

export async function loadOutcomeParts(lab: AnyLab): Promise<OutcomeParts> {
  const [situate, results] = await Promise.all([lab.situation?.(), lab.results?.()])
  return { situate, results }
}

/** What came of the run up to the timeline's moment, with people's names as on the page. */
export function outcomeOf(timeline: Timeline, parts: OutcomeParts): RunOutcome {
  const { lab, world, witness } = timeline
  const { situate = () => ({ state: 'calm', text: '', subject: null }), results } = parts
  const narrator = { situate, inputs: {}, selected: null, window: {} }
  const { view, context, situation, ownHeadline } = situationNow(timeline, narrator)
  return withNames(namerOf(lab, world), () => {
    const isKnown = ({ seq }: { seq: number }) => seq <= timeline.seq
    const lines = (witness.near ?? timeline.chronicle).stories.filter(isKnown)
    const operations = timeline.chronicle.history.records.filter(({ callSeq }) => callSeq <= timeline.seq)
    const actions = actionsSoFar(timeline)
    const since = actions[0]?.at ?? lab.defaults.opensAt
    const played = { world, view, context, situation, ownHeadline, actions, since, lines, operations }
    const found = [
      ...requestResults(timeline, situation.state === 'stuck'),
      lostWrites(timeline),
      returnedWrites(timeline),
      properties(context.violations),
      unpromisedProperties(witness.watched(), context.violations, world.now),
      runningServers(world),
      ...(results?.(played) ?? []).map((one) => one && { at: world.now, ...one }),
    ].flatMap((one) => one || [])
    if (situation.text === '') return worstFirst(found)
    const mayBeStuck = situation.id === WHAT_HAPPENED && ownHeadline.state === 'stuck'
    return worstFirst([...found, headline(situation, mayBeStuck, found, world.now)])
  })
}

const actionsSoFar = (timeline: Timeline) => actionsIn(timeline.run()).filter(({ at }) => at <= timeline.moment.at)
