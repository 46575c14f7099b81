import { givenStateOf, type Question } from '../../../practice/question.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { openScenario } from '../../core/open/open-scenario.ts'
import { kindById } from '../practice/kinds.ts'
import { useSession } from '../practice/session.ts'
import { leave, watch } from '../practice/watch.ts'
import { willOpen } from '../../core/open/pending.ts'

/** Opens *Set up* in the question's lab, filled with its data. */
export async function openSetUp(question: Question): Promise<void> {
  if ((await openScenario(givenStateOf(question))) !== null) return
  leave()
  actions.openDialog('start')
}

/**
 * Leads to the place where this kind takes other data: its own fields, *Set up*, or the editor of histories. The last
 * two work out the question itself, so they wait for the key.
 */
export function OwnButton({ question }: { question: Question }) {
  const isChecked = useSession((session) => session.isChecked)
  const open = kindById(question.variant.kind)?.own
    ? () => useSession.setState({ isOwn: true })
    : isChecked &&
      (question.history === undefined
        ? givenStateOf(question) && (() => willOpen(openSetUp(question)))
        : () => willOpen(watch(question)))
  return (
    open && (
      <Tool className="button quiet" onClick={open}>
        My own numbers
      </Tool>
    )
  )
}
