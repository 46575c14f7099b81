import { MOST_BRANCHES } from '../../../features/run/branch.ts'
import type { Moment } from '../../../features/run/moment.ts'
import type { Controller } from '../controller/controller.ts'
import type { PageState } from '../state.ts'

/**
 * The state and the moment to keep. They include the commands that the engine has not answered yet, placed as
 * `Timeline.act` will place them, because a page that leaves cannot wait. Only the engine knows the outcome of
 * an undo, so until its frame the run on screen is kept. The moment is null while a run from elsewhere is opening.
 */
export function withUnanswered(page: Controller, state = page.state): { state: PageState; moment: Moment | null } {
  const { unanswered, restartsAt } = page.client
  const { run, frame, fired, tree } = state
  if (run === null || frame === null) return { state, moment: restartsAt }
  if (unanswered === null) {
    const reached = Math.max(state.reached, frame.reached)
    return { state: { ...state, reached }, moment: restartsAt ?? page.time.displayedMoment() }
  }
  const { at, steps } = unanswered.at
  const within = at === frame.moment.at ? frame.stepsHere : 0
  const added = unanswered.commands.map((one) => ({ at, within, ...one }))
  const id = 1 + Math.max(1, ...tree.branches.map((branch) => branch.id))
  const left = { id, name: tree.name, commands: run.commands, fired, reached: unanswered.reached }
  const forked = { ...tree, name: `Branch ${id}`, branches: [...tree.branches, left].slice(-MOST_BRANCHES) }
  const changed = {
    run: { ...run, commands: [...run.commands.slice(0, frame.commandsDone), ...added] },
    fired: fired.filter((part) => part.steps <= steps && part.at <= at),
    tree: unanswered.reached > at ? forked : tree,
  }
  return { state: { ...state, ...changed }, moment: { at, steps: steps + added.length } }
}
