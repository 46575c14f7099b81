import { fail, ok, type Result } from '../../../base/result.ts'
import { isOwnCommand } from '../../../contract/situation/happened.ts'
import { scenarioOfRun } from '../../../files/scenario/scenario-export.ts'
import { viewOf } from '../../core/keep/shared-view.ts'
import { spelled } from '../../core/names.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { client } from '../../core/time/playback.ts'
import { type Draft, MOST_STEPS, newStep } from './draft.ts'

export const isPlayedByHand = ({ lab, run }: PageState): boolean =>
  lab !== null && run !== null && run.commands.some((one) => isOwnCommand(lab.engine, one))

/** The run on screen as a draft: a step before the user's first action, and one at each action's outcome. */
export async function playedDraft(): Promise<Result<Draft>> {
  const state = useStore.getState()
  const { lab, run, reached, violations } = state
  if (lab === null || run === null) return fail('No run is open')
  const speed = Math.max(0.01, state.isAuto ? state.speed : (state.usualSpeed ?? lab.engine.defaults.speed))
  const { picture } = viewOf(state)
  const viewer = { selected: null, window: {}, inputs: { picture } }
  const answer = await client.ask({ type: 'outcomes', speed, viewer })
  if (answer.type !== 'outcomes') return fail('The run changed while its steps were sought. Try again')
  // The last step plays the actions for which there are no more steps.
  const outcomes = answer.outcomes.filter((_, i, all) => i < MOST_STEPS - 1 || i === all.length - 1)
  const { title } = lab.engine.about
  const until = Math.max(reached, outcomes.at(-1)?.at ?? 0)
  const broken = [...new Set(violations.map(({ monitor }) => monitor))]
  const file = await scenarioOfRun(lab.engine, run, { title, about: '', until, broken, picture, marksScripted: true })
  if (!file.ok) return file
  // A file's `picture` names only the picture of a topic.
  const stage = picture !== undefined && file.value.picture === undefined && { stage: { picture } }
  const steps = outcomes.map(({ at, headline }) => ({ ...newStep(at, speed), ...stage, title: spelled(headline) }))
  return ok({ id: String(Date.now()), run: file.value, title: '', recap: '', pace: 'auto', steps, open: 0 })
}
