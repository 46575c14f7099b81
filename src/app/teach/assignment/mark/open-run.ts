import type { Check } from '../../../../assignments/job.ts'
import { readShared } from '../../../../files/saved-runs/read.ts'
import { actions } from '../../../core/actions.ts'
import { openRead } from '../../../core/open/open-shared.ts'
import { catalogue } from '../../../learn/assignment/catalogue.ts'
import { tools } from '../../../play/program/program-tools.ts'
import { useMarking } from './mark-state.ts'

/** Opens the run of a failed test, the student's run of a challenge, or a question with its answer. */
export async function openRun(place: number, key: string, { run, question }: Check): Promise<void> {
  const student = useMarking.getState().plan?.students[place]
  if (question !== undefined) {
    const { show } = await import('../../../learn/practice/session.ts')
    return await show(question, { responses: question.responses, isChecked: true, student: student?.name ?? '' })
  }
  const answer = student?.answers.find(({ task }) => task === key)
  actions.openDialog(null)
  // The title has no name, because the browser keeps runs beyond this tab.
  if (run !== undefined) await tools.open({ ...run, title: `Hand-in · ${run.title}` })
  else await openRead(await readShared(catalogue.labs, answer?.run, catalogue.findScenario, 'This run'))
}
