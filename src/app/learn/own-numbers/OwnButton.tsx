import { givenStateOf, type Question, solverPlaceOf } from '../../../practice/question.ts'
import { QuietButton } from '../../../ui/controls/buttons.tsx'
import { actions } from '../../core/actions.ts'
import { openScenario } from '../../core/open/open-scenario.ts'
import { kindById } from '../practice/kinds.ts'
import { useSession } from '../practice/session.ts'
import { leave, watch } from '../practice/watch.ts'
import { willOpen } from '../../core/open/pending.ts'

/** Opens the start dialog in the question's lab, filled with its data. */
async function openSetUp(question: Question): Promise<void> {
  const { askNext } = await import('../../play/start/start-run.ts')
  if ((await openScenario(givenStateOf(question))) !== null) return
  leave()
  askNext(question.asked)
  actions.openDialog('start')
}

/**
 * Leads to the place where this kind takes other data: its own fields, the start dialog, or the editor of histories. The last
 * two work out the question itself, so they wait for the key.
 */
export function OwnButton({ question }: { question: Question }) {
  const isChecked = useSession((session) => session.isChecked)
  const kind = kindById(question.variant.kind)
  const place = isChecked ? solverPlaceOf(question, kind) : kind?.own && 'fields'
  const open = {
    fields: () => useSession.setState({ isOwn: true }),
    setUp: () => willOpen(openSetUp(question)),
    history: () => willOpen(watch(question)),
  }
  return place && <QuietButton onClick={open[place]}>My own numbers</QuietButton>
}
