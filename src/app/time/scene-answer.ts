import type { SceneAnswer } from '../../lab/scenario/answers.ts'
import { gestureOf } from '../../lab/script/gesture.ts'
import { keyPart } from '../../lab/script/script.ts'
import type { PageState } from '../state.ts'
import { isByUser } from './next-stop.ts'

type Known = Pick<PageState, 'scenario' | 'script' | 'fired' | 'run' | 'frame'>

/** The scenario's answer to what the user has done since its key moment, if it has one for exactly that. */
export function expectedAnswer({ scenario, script, fired, run, frame }: Known): SceneAnswer | undefined {
  if (scenario?.answers === undefined || run === null || frame === null) return undefined
  const pausedAt = fired[keyPart(script)]?.at ?? Infinity
  const actions = run.commands.filter((one) => isByUser(one) && one.joined !== true)
  if (actions.some(({ at }) => at < pausedAt || at > frame.moment.at)) return undefined
  const gestures = actions.map(({ command }) => gestureOf(command)).join()
  return scenario.answers.find((answer) => answer.gestures.join() === gestures)
}

/** The answer whose condition has come true in this run, and the instant of its pause. */
export const foundAnswer = ({ answered, generation }: Pick<PageState, 'answered' | 'generation'>) =>
  answered?.generation === generation ? answered : null
