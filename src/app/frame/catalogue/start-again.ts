import { mendedSetup } from '../../../features/controls/mended-setup.ts'
import { startText } from '../../../features/start/start-of.ts'
import { captureRun, offerUndo, SETTINGS_KEPT } from '../../core/address/left-runs.ts'
import { clusterOf } from '../../core/address/place.ts'
import { topicIdOf, wayOf } from '../../core/address/whereabouts.ts'
import { features } from '../../core/features.ts'
import { modes } from '../../core/mode-actions.ts'
import { startAfresh } from '../../core/open/afresh.ts'
import { openBuiltIn, openExperiment } from '../../core/open/open-actions.ts'
import { willOpen } from '../../core/open/pending.ts'
import { useStore } from '../../core/store.ts'
import { isByUser } from '../../core/time/next-stop.ts'

/** Returns to the given state or to the start of the scenario. Any other run begins afresh, and keeps its settings. */
export function startAgain(): void {
  const state = useStore.getState()
  const { lab, run, frame, scenario, place, detour } = state
  if (lab === null || run === null || frame === null) return
  const cluster = clusterOf(place)
  const kept = mendedSetup(lab.engine, run, frame.world, frame.moment.at)
  if (startText(run.setup.config) !== '') willOpen(features.restartRun())
  else if (scenario?.id) openBuiltIn(scenario.id)
  else if (cluster) openExperiment(lab.engine.id, topicIdOf(state), cluster, kept)
  else if (detour !== null && wayOf(state) === 'story') openBuiltIn(detour.scenario.id)
  else {
    if (scenario === null && run.commands.some(isByUser)) offerUndo(captureRun(), SETTINGS_KEPT)
    startAfresh(kept)
    // An untouched default run would give way to the run that was kept before.
    if (detour === null) modes.experiment()
  }
}
