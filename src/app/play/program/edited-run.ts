import type { ScenarioFile } from '../../../files/scenario/scenario-schema.ts'
import type { TimedCommand } from '../../../kernel/run.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { newId } from '../../../storage/new-id.ts'
import { controller } from '../../core/controller/page.ts'
import type { Identity } from '../../core/keep/kept-runs.ts'
import { isChanged } from '../../core/keep/origin.ts'
import { withUnanswered } from '../../core/keep/unanswered.ts'
import { openScenario } from '../../core/open/open-scenario.ts'

/** The runs that an edit began. Only their entries in *Last runs* may be overwritten by the next edit. */
const edited = new WeakSet<Identity>()

/** The identity of the run after an edit. `losesWork` says that the present run holds something that the next lacks. */
function identityAfter(present: Identity, losesWork: boolean): Identity {
  const identity = edited.has(present) && !losesWork ? present : { id: newId() }
  edited.add(identity)
  return identity
}

/** Replays the current run's commands with another program, up to the same instant. Branches are left behind. */
export function replaceProgram(code: string, page = controller): void {
  const { client } = page
  const { state, moment } = withUnanswered(page)
  const { run, script, tree, frame } = state
  if (run === null || moment === null) return
  const { setup, commands } = run
  const again = {
    ...run,
    setup: { ...setup, config: { ...setup.config, code } },
    commands: commands.filter(({ scripted }) => scripted !== true).map(atItsInstant),
  }
  client.open(again, script, client.expectations, moment.at, {
    identity: identityAfter(client.identity, tree.branches.length > 0),
    tree: { ...tree, branches: [], redoable: false },
  })
  // Without a frame the stage would unmount, and the editor would lose its focus.
  client.keepPicture(frame)
}

/** Opens a test's run. It keeps the page's heading, so that the editor does not jump. */
export function showTestRun(file: ScenarioFile, page = controller): Promise<string | null> {
  const { question } = page.state
  const chooseIdentity = () => {
    const { state } = withUnanswered(page)
    return identityAfter(page.client.identity, state.scenario?.title !== file.title || isChanged(state))
  }
  return openScenario({ ...file, ...(question !== undefined && { question }) }, '', { chooseIdentity }, page)
}

/** Another program takes other steps, so a command has no place among those of its instant. */
function atItsInstant(timed: TimedCommand<LabTypes>): TimedCommand<LabTypes> {
  const { within: _, ...command } = timed
  return command
}
