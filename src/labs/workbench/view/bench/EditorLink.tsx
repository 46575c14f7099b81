import { useLayoutEffect } from 'react'
import { type LabProps, MODIFIER, setInputs, useAssigned, useInputs } from '../../../../ui/index.ts'
import type { WorkbenchConfig } from '../../protocol/config.ts'
import type { WorkbenchView } from '../../view-model/view-types.ts'
import { useBench } from '../bench-store.ts'
import { exercises } from '../exercise-files.ts'
import { write } from '../program-store.ts'
import { filledIn, saving, SAVING_RUN } from './first-steps.ts'
import { showCrash } from './replay.ts'
import { openExercise, useWorkspace, type Workspace } from './use-workspace.ts'

/** Tells the dock's controls what the editor offers, and does what they ask for in the input `pressed`. */
export function EditorLink({ world, programs }: LabProps<WorkbenchView>) {
  const workspace = useWorkspace(world.config as WorkbenchConfig, programs)
  const { hint, showsReference, isSolved } = useBench()
  const allowsHints = useAssigned(({ hints }) => hints)
  const isAssigned = useAssigned(({ tasks }) => tasks.length > 0)
  const { title = '', hints = [] } = workspace?.exercise ?? {}
  const index = hint?.title === title ? hint.index + 1 : 0
  const isOver = index >= hints.length
  const nextHint = isOver ? 'Hide hint' : `Hint ${index + 1} of ${hints.length}`
  const isTesting = workspace?.tests?.isRunning === true && workspace.tests.code === workspace.text
  const step = workspace && nextStep(workspace, isSolved, !isAssigned)
  const offers = {
    modifier: MODIFIER,
    // For Try every order.
    exerciseServers: workspace?.exercise.servers.join('\n'),
    exerciseChecks: workspace?.exercise.checks?.join('\n'),
    step: step?.id,
    refusal: workspace?.refusal ?? (isTesting ? 'The tests are running' : undefined),
    hint: allowsHints && !isSolved && hints.length > 0 ? nextHint : undefined,
    reference: showsReference ? 'open' : undefined,
  }
  const inputs = useInputs()
  useLayoutEffect(() => {
    if (Object.entries(offers).some(([name, value]) => inputs[name] !== value)) setInputs(offers)
    // A press waits until the editor has loaded.
    const { pressed } = useInputs.getState()
    if (pressed === undefined || workspace === null) return
    setInputs({ pressed: undefined })
    if (pressed === 'run-tests') void workspace.run('here')
    else if (pressed === 'hint') useBench.setState({ hint: isOver ? null : { title, index } })
    else if (pressed === 'reference') useBench.setState({ showsReference: !showsReference })
    else step?.run()
  })
  return null
}

/** A better next step than running the tests, if there is one. An assignment gets no help, and has its own order. */
function nextStep(workspace: Workspace, isSolved: boolean, mayLead: boolean): { id: string; run(): void } | null {
  const { tools, exercise, text, running, replay } = workspace
  const isForgetful = exercise === exercises[1] && running === exercise.starter && useBench.getState().showsCrash
  if (mayLead && isForgetful && [running, saving(running)].includes(text))
    return { id: 'save-count', run: () => save(workspace) }
  if (!mayLead || text !== running) return null
  const following = exercises.includes(exercise) ? exercises[exercises.indexOf(exercise) + 1] : undefined
  if (isSolved && replay?.failure === '') return null
  if (isSolved && following) return { id: 'next-exercise', run: () => openExercise(tools, following, true) }
  const filled = replay?.isSimplest && replay.failure ? filledIn(text) : null
  return filled === null ? null : { id: 'fill-in', run: () => void workspace.run('here', filled) }
}

function save({ tools, exercise, running }: Workspace): void {
  const text = saving(running)
  write(exercise.title, { text, ran: [text, running] })
  showCrash(tools, SAVING_RUN, text)
}
