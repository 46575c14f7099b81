import type { Cluster } from '../address/place.ts'
import type { LabTypes, Setup } from '../../../kernel/types.ts'
import type { PageState } from '../state.ts'
import { willOpen } from './pending.ts'

// These are apart from `actions`, because the code that they load uses `actions`.
const opening = async () => await import('./open-scenario.ts')

/** Opens a built-in scenario, such as `raft/leader-crash`. */
export const openBuiltIn = (id: string): void => willOpen(opening().then((code) => code.openUndoably(id)))

/** Opens a lab at its opening story. */
export const openStory = (lab: string): void => willOpen(opening().then((code) => code.openFirstTopic(lab)))

let experiments: Promise<unknown> = Promise.resolve()
let waiting = 0

/** Opens the cluster of a lab's topic, without a script and with things to try. Of two quick presses, the second wins. */
export function openExperiment(lab: string, topic?: string, cluster?: Cluster, kept?: Setup<LabTypes>): void {
  const open = async () => await (await import('./open-experiment.ts')).openExperiment(lab, topic, cluster, {}, kept)
  waiting++
  experiments = experiments.then(open, open).finally(() => waiting--)
  willOpen(experiments)
}

export const isExperimentOpening = (): boolean => waiting > 0

/** Shows an imported history, or the run's own for null. */
export const showHistory = (foreign: PageState['foreign']): void =>
  willOpen(opening().then((code) => code.showForeign(foreign)))
