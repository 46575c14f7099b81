import { shownTopic } from '../../../contract/definition/topics.ts'
import { useInputs } from '../../../ui/controls/row/inputs.ts'
import { isExperimentOpening, openBuiltIn, openExperiment } from '../../core/open/open-actions.ts'
import { setupNow } from '../../../contract/controls/new-run.ts'
import { beginUndoably } from '../dock/press.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { startText } from '../../../contract/start/start-of.ts'
import { isExperiment } from '../../core/mode.ts'
import { clusterOf } from '../../core/address/place.ts'
import { features } from '../../core/features.ts'
import { willOpen } from '../../core/open/pending.ts'

/** The labs that have a tab, and its name. */
export const MAIN_LABS = { raft: 'Raft', gossip: 'Gossip', ring: 'Hash ring' }

/** The lab's topics, the one that the run belongs to, and how to open another: its story, or the next experiment. */
export function useTopics() {
  const lab = useStore((s) => s.lab?.engine)
  const topics = lab?.topics ?? []
  const picture = useInputs((inputs) => inputs['picture'])
  const current = useStore((s) => (topics.length < 2 ? undefined : currentTopic(s, picture)))
  const choose = (id: string) => {
    if (lab === undefined || !isExperimenting())
      openBuiltIn(`${lab?.id}/${topics.find((topic) => topic.id === id)?.opening}`)
    else if (id !== current?.id || isExperimentOpening()) openExperiment(lab.id, id)
  }
  return { topics, current, choose }
}

const isExperimenting = (): boolean => isExperiment(useStore.getState()) || isExperimentOpening()

/** Opens a main lab's experiment, unless it is open already. */
export function openTab(lab: string): void {
  const state = useStore.getState()
  if (state.lab?.engine.id !== lab || !isExperiment(state) || isExperimentOpening()) openExperiment(lab)
}

/** Opens the experiment of the topic on screen. */
export function experimentHere(): void {
  const { lab } = useStore.getState()
  if (lab !== null) openExperiment(lab.engine.id, topicHere()?.id)
}

/** Opens the story of the topic on screen. */
export const storyHere = (): void => openBuiltIn(`${useStore.getState().lab?.engine.id}/${topicHere()?.opening}`)

const topicHere = () =>
  currentTopic(useStore.getState(), useInputs.getState()['picture']) ?? useStore.getState().lab?.engine.topics?.[0]

/** Whether the run began from a state that was given. */
export const isSetUp = ({ run }: PageState): boolean => run !== null && startText(run.setup.config) !== ''

/** A lesson, a challenge and a comparison have their own ways back. */
export const mayStartAgain = ({ mode, welcome, scenario }: PageState): boolean =>
  !welcome && ['free', 'experiment', 'story'].includes(mode.type) && scenario?.id !== ''

/** Returns to the given state or to the start of the scenario. Any other run begins afresh, and keeps its settings. */
export function startAgain(): void {
  const state = useStore.getState()
  const { lab, run, frame, scenario, place, detour } = state
  if (lab === null || run === null || frame === null) return
  const cluster = clusterOf(place)
  const kept = { ...setupNow(lab.engine, run.setup, frame.world), processes: run.setup.processes }
  if (isSetUp(state)) willOpen(features.restartRun())
  else if (scenario?.id) openBuiltIn(scenario.id)
  else if (cluster) openExperiment(lab.engine.id, topicHere()?.id, cluster, kept)
  else if (detour !== null) experimentHere()
  else beginUndoably({})
}

function currentTopic({ lab, run, frame, scenario, step }: PageState, picture: string | undefined) {
  if (run === null || run.lab !== lab?.engine.id) return undefined
  const { processes, config } = run.setup
  const setup = { processes, config: frame?.world.config ?? config }
  return shownTopic(lab.engine, setup, scenario?.steps[step]?.stage?.picture ?? picture) ?? undefined
}
