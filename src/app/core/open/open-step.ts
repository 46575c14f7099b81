import { stepWithWords } from '../../../files/scenario/steps.ts'
import { actions } from '../actions.ts'
import { goToStep, stepCount, stepWithin } from '../lesson/steps.ts'
import { hush } from '../notices.ts'
import { useStore } from '../store.ts'
import { openNamed } from './open-scenario.ts'
import { player } from '../time/playback.ts'
import { features, type LessonSteps } from '../features.ts'

/** Steps are counted from 1 in an address. */
export async function openStep(
  query: URLSearchParams,
  complaints: string[],
  readWhole: (query: URLSearchParams, key: string, min: number, max: number, complaints: string[]) => number | null,
): Promise<void> {
  const { steps, seek, mayShrink } = await lessonSteps()
  if (steps === 0) return void complaints.push('step: this scenario has no steps.')
  const step = readWhole(
    query,
    'step',
    1,
    mayShrink ? Math.max(steps, Number(query.get('step')) || 0) : steps,
    complaints,
  )
  if (step !== null && step > 1) await seek(Math.min(step, steps) - 1)
}

/** Goes to a step, counted from 0, if the open story or lesson has it. */
export async function openBeat(index: number): Promise<void> {
  const { steps, seek } = await lessonSteps()
  if (index < steps) await seek(index)
}

/** Leaves a shared moment, and the notice about it, for the first step of its scenario. */
export async function rewindLink(): Promise<void> {
  hush('plain')
  await openBeat(0)
}

/** Opens a built-in lesson at its first beat after the story that it begins with. */
export async function openAfterStory(id: string): Promise<void> {
  await openNamed(id)
  const { mode, scenario } = useStore.getState()
  const lesson = mode.type === 'comparison' ? await features.sidesLesson() : scenario
  const index = lesson?.steps.findIndex(({ isOpening }) => !isOpening) ?? 0
  if (index > 0) await (await lessonSteps()).seek(index)
}

/** Opens a built-in lesson at the step with these words. */
export async function openAtWords(id: string, words: string): Promise<void> {
  await openNamed(id)
  const index = stepWithWords(useStore.getState().scenario?.steps ?? [], words)
  if (index > 0) await openBeat(index)
}

/** The steps of the open story or lesson, of one lab or of two. */
export async function lessonSteps(): Promise<LessonSteps> {
  const state = useStore.getState()
  if (state.mode.type === 'comparison') return await features.sidesSteps()
  const steps = state.scenario === null || state.scenario.challenge !== null ? 0 : stepCount(state)
  const seek = async (index: number) => {
    actions.pause()
    await player.settled()
    await goToStep(index + 1)
  }
  return { steps, seek, mayShrink: stepWithin(state, Infinity) === steps }
}
