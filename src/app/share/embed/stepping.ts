import { arm } from '../../../ui/stage/verbs/armed.ts'
import { actions } from '../../core/actions.ts'
import { covering } from '../../core/covering.ts'
import { displayedStep, goToStep, stepCount, stepWithin } from '../../core/lesson/steps.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { isMotionReduced } from '../../core/time/autoplay.ts'
import { isByUser } from '../../core/time/next-stop.ts'
import { lastFrame } from '../../core/worker/wait-for-frame.ts'
import { hideFailure } from './failure.ts'
import { setImprovising } from './improvising.ts'
import { IS_STEPWISE, isPlaying, isWanted, pause, play } from './playing.ts'
import { narratorOf } from '../../core/time/playback-now.ts'

const get = useStore.getState

/** The step that the lab is playing to. */
let heading: number | null = null
/** Opens the shared moment again. It is step 1 of a stepwise lab that shows a run. */
let reopen: (() => Promise<unknown>) | null = null

export const setFirstStep = (open: typeof reopen): void => void (reopen = open)

/** The step of the speaker, who may have left the beats by an action. */
export function stepsOf(state: PageState): { step: number; steps: number } {
  const { detour, scenario } = state
  if (scenario === null && detour !== null && detour.scenario.playback.stops === 'steps')
    return { step: detour.step + 1, steps: detour.scenario.steps.length }
  return { step: displayedStep(state) + (isArriving(state) ? 1 : 0), steps: stepCount(state) }
}

/** Whether the lab is playing from one beat to the next. */
export const isArriving = (state: PageState): boolean =>
  state.playing && state.scenario !== null && heading === displayedStep(state) + 1

/** Goes to a step, counted from 1. Returns null, or why there is no such step. */
export function stepTo(to: number, { isJump = false } = {}): Promise<string | null> {
  const both = covering()?.state()
  if (both) return goTo(Math.min(to, both.scenario === null ? to : both.steps))
  const state = get()
  const story = state.scenario === null && state.detour?.scenario.playback.stops === 'steps' ? state.detour : null
  return goTo(stepWithin({ ...state, ...(story && { scenario: story.scenario }) }, to), isJump)
}

export const stepBy = (by: 1 | -1): Promise<string | null> => goTo((covering()?.state() ?? stepsOf(get())).step + by)

/** A menu would stay over the next picture. */
export function putToolsAway(): void {
  if (get().menu !== null) actions.closeMenu()
  arm(null)
}

/** Keeps the play state. A stepwise lab that is playing shows the way to its next beat. */
async function goTo(to: number, isJump = false): Promise<string | null> {
  const both = covering()
  const { step: from, steps } = both?.state() ?? stepsOf(get())
  if (to < 1 || to > steps) return `step: expected a whole number from 1 to ${steps}, found ${to}`
  putToolsAway()
  setImprovising(false)
  if (both !== null) return await both.toStep(to).then(() => null)
  const plays = isWanted()
  const isShown = !isJump && IS_STEPWISE && isPlaying() && to === from + 1 && !isMotionReduced()
  heading = null
  pause()
  if (to === 1 && reopen !== null) return await reopen().then(() => null)
  await dropActions()
  if (isShown && (await playFrom(from))) return null
  const found = await goToStep(to)
  if (plays) play()
  if (found) hideFailure()
  return found ? null : `step: the scenario ends before its step ${to}`
}

/** A beat's words are about its own picture, so what the speaker did at the beat before is taken back. */
async function dropActions(): Promise<void> {
  const { scenario, detour, run } = get()
  // Its commands are its author's: one of the speaker's would have left the steps.
  const isReplay = scenario?.playback.pace === 'replay' && narratorOf(get()) === 'steps'
  if (scenario === null && detour?.scenario.playback.stops === 'steps')
    (await import('../../core/lesson/detour.ts')).backToLesson()
  else if (IS_STEPWISE && scenario?.playback.stops === 'steps' && !isReplay && run?.commands.some(isByUser))
    (await import('../../core/lesson/task.ts')).rewindTo(get(), get().step)
  await lastFrame()
}

/** Plays from a beat to the next. Returns false if there is nothing to play between them. */
async function playFrom(from: number): Promise<boolean> {
  if (get().scenario?.playback.stops !== 'steps') return false
  const { playOn, playsToNext } = await import('../../core/lesson/lesson-controller.ts')
  if (!(await goToStep(from)) || !playsToNext(get())) return false
  heading = from + 1
  playOn()
  return true
}
