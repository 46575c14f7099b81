import type { PageState } from '../state.ts'

/**
 * The script part at which the run pauses, if any. In a lesson, playback stops at the next step, and a jump stops at
 * the first unreached step, so that none is skipped. Otherwise only playback stops, at a part with `pause`.
 */
export function nextStop(state: PageState, jump: boolean): number | undefined {
  const { scenario, step, fired } = state
  const steps = scenario?.steps ?? []
  if (steps.length === 0) return jump ? undefined : nextPause(state)
  return (jump ? steps.find(({ part }) => part >= fired.length) : steps[step + 1])?.part
}

function nextPause({ script, fired, frame, run }: PageState): number | undefined {
  const now = frame?.moment.at ?? -1
  const next = script.findIndex(({ pause }, i) => pause === true && (fired[i]?.at ?? Infinity) > now)
  return next < 0 || run?.commands.some(isByUser) === true ? undefined : next
}

/** The index of the last part of the welcome's story that has happened, or -1. */
export const welcomePart = ({ fired, frame }: Pick<PageState, 'fired' | 'frame'>): number =>
  fired.findLast(({ at }) => at <= (frame?.moment.at ?? 0))?.index ?? -1

/** A script marks its commands, and commands written by hand in a file have no `within`. */
export const isByUser = ({ scripted, within }: NonNullable<PageState['run']>['commands'][number]): boolean =>
  scripted !== true && within !== undefined

/** The kind of guide shown beside the stage. Null if the scenario is only narrated. */
export function guideOf(scenario: PageState['scenario']): 'steps' | 'challenge' | null {
  if (scenario === null) return null
  return scenario.challenge !== null ? 'challenge' : scenario.steps.length > 0 ? 'steps' : null
}

/** An embedded lesson shows its card only with `&card`; otherwise the slide around it has the words. */
const hasCard = (): boolean => new URLSearchParams(location.search).has('card')

/** Whether the lesson card stands in for the caption and the dock. */
export const isLessonNarrating = ({ scenario, embedded }: Pick<PageState, 'scenario' | 'embedded'>): boolean =>
  guideOf(scenario) === 'steps' && (!embedded || hasCard())
