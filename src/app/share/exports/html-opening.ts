import { chosenServer } from '../../core/chosen-server.ts'
import type { PageState, PlannedScenario } from '../../core/state.ts'

/**
 * The scenario whose file gives the run on screen. One that came in a link has no file: it may have another seed, or
 * the script and lab's version of an earlier release.
 */
export function scenarioToOpen({ scenario, detour, run }: PageState): PlannedScenario | undefined {
  const hasStorySetup = JSON.stringify(detour?.run.setup) === JSON.stringify(run?.setup)
  const told = scenario ?? (hasStorySetup ? detour?.scenario : undefined)
  return told?.source && told
}

/** The opened server, unless an HTML file may begin before it has joined. */
export const serverToOpen = (state: PageState): string | undefined =>
  state.run?.setup.processes.find(({ id }) => id === chosenServer(state)?.server)?.id
