import { withNames } from '../../base/names.ts'
import { latestAnswers } from '../../check/answers/answers.ts'
import { namerOf } from '../../features/narration/namer.ts'
import type { Viewer } from '../../features/pace/stretch.ts'
import { happened } from '../../features/situation/happened.ts'
import { headlineOf } from '../../features/situation/headline.ts'
import type { Situate } from '../../features/situation/situation.ts'
import type { SuggestionContext } from '../../features/situation/suggestion.ts'
import { withinLimits } from '../../features/situation/what-happened.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { viewWorld } from '../worker/world-view.ts'

/** A lab's situation, with the choices of the person who reads it. */
export interface Narrator extends Viewer {
  situate: Situate<unknown>
}

/** The situation and the headline that the page would show at the timeline's moment. */
export function situationNow(timeline: Timeline, narrator: Narrator) {
  const { lab, world, chronicle } = timeline
  const view = lab.observe(world, narrator.window, chronicle)
  const context = contextNow(timeline, narrator)
  const told = withNames(namerOf(lab, world), () => {
    const ownHeadline = narrator.situate(view, context)
    return { ownHeadline, situation: withinLimits(ownHeadline, context) }
  })
  return { view, context, ...told, headline: headlineOf(told.situation, context) }
}

/** What has happened by the timeline's moment, with people's names as on the page. */
export function contextNow(timeline: Timeline, { inputs, selected }: Omit<Viewer, 'window'>): SuggestionContext {
  const { lab, world, chronicle, witness } = timeline
  const { stories, history } = witness.near ?? chronicle
  return withNames(namerOf(lab, world), () => {
    const shown = viewWorld(lab, world, witness.losses.at(world.now))
    const now = { world: shown, at: world.now, playing: true, selected, inputs, mayBegin: true }
    const context = happened(lab, now, timeline.seq, {
      run: timeline.run(),
      stories,
      operations: history.records,
      violations: chronicle.violations.map(withNamedText),
      answers: latestAnswers(lab, history.records, timeline.seq),
    })
    context.events = context.events.map(withNamedText)
    return context
  })
}

const withNamedText = <T extends { text: string; named?: string }>(line: T): T =>
  line.named === undefined ? line : { ...line, text: line.named }
