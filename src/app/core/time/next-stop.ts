import type { Fired, Moment } from '../../../engine/messages.ts'
import type { Step, WrongMove } from '../../../files/scenario/steps.ts'
import type { PageState } from '../state.ts'
import { stopsOf } from './autoplay.ts'

/**
 * The script part at which the run pauses, if any. In a lesson, playback stops at the next step, and a jump stops at
 * the first unreached step, so that none is skipped. Otherwise only playback stops, at a part with `pause`.
 */
export function nextStop(state: PageState, jump: boolean): number | undefined {
  const { scenario, step, fired } = state
  const stops = stopsOf(scenario)
  if (state.aside !== null || stops === 'answer') return undefined
  if (stops === 'pauses') return jump ? undefined : nextPause(state)
  if (jump && scenario?.playback.isStory) return undefined
  const steps = scenario?.steps ?? []
  const isNext = ({ run, part }: Step, i: number) =>
    run === steps[step]?.run && (jump ? part >= fired.length : i > step)
  return steps.find(isNext)?.part
}

/** The instant at which the run pauses between two parts of its script: to explain a wrong move, or for an answer. */
export function haltOf({ wrong, scenario, step }: PageState, jump: boolean): number {
  return (wrong ?? (jump ? undefined : scenario?.steps[step + 1]?.answer?.arrival))?.at ?? Infinity
}

/** The reader's wrong move, once it has played out. */
export const explainedMove = ({ wrong, frame }: PageState): WrongMove | undefined =>
  wrong !== null && (frame?.moment.at ?? 0) >= wrong.at ? wrong.move : undefined

/** When the run on screen reached a lesson's step; undefined if it has not, or if the step is in another run. */
export function arrivalOf(state: PageState, index: number): Fired | undefined {
  const { scenario, step, fired } = state.aside ?? state
  const target = scenario?.steps[index]
  return target !== undefined && target.run === scenario?.steps[step]?.run
    ? (target.answer?.arrival ?? fired[target.part])
    : undefined
}

export const isAt = (a: Moment | undefined, b: Moment | undefined): boolean =>
  a !== undefined && a.at === b?.at && a.steps === b.steps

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
