import { activeFaults } from '../../../contract/situation/active-faults.ts'
import type { Question } from '../../../contract/survey/survey.ts'
import type { PageState } from '../../core/state.ts'
import { isByUser } from '../../core/time/next-stop.ts'

export const lastActionOf = ({ run, frame }: PageState) =>
  run?.commands.findLast((one) => isByUser(one) && one.at <= (frame?.moment.at ?? 0))

/** The value of the run on the stage, if the user did what the survey does, on a healthy cluster. */
export function ownResult(question: Question, state: PageState): number | null {
  const { lab, run, frame, stories } = state
  if (lab === null || run === null || frame === null) return null
  const { view, world, moment } = frame
  const last = lastActionOf(state)
  const value = question.shown?.({ view, last, lines: stories.filter(({ steps }) => steps <= moment.steps) }) ?? null
  if (value === null) return null
  const down = world.processes.filter(({ status }) => status !== 'up').length
  const faults = activeFaults(lab.engine, world, run, moment.at).filter(
    ({ kind }) => kind !== 'down' && kind !== 'loss',
  )
  return faults.length === 0 && down === Number(last?.command.type === 'crash') ? value : null
}
