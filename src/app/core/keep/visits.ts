import { defaultSetup } from '../../../features/definition/setup.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { useInputs } from '../../../ui/controls/row/inputs.ts'
import { placeText } from '../address/entries.ts'
import { DEFAULT_SEED } from '../address/place.ts'
import { captureRun, type LeftRun, leftRuns, type Visit } from '../address/left-runs.ts'
import { scenarioBehind, topicIdOf } from '../address/whereabouts.ts'
import { isFrozen } from '../frozen.ts'
import { EXPERIMENT, isExperiment } from '../mode.ts'
import type { PageState } from '../state.ts'
import { useStore } from '../store.ts'
import { autoplay } from '../time/autoplay.ts'
import { isByUser } from '../time/next-stop.ts'
import { keptId } from './keeper.ts'
import { hasActed } from './origin.ts'

/** Names a topic's experiment. Without a topic, it is the lab's latest. */
export const experimentKey = (lab: string, topic = ''): string => `experiment ${lab}/${topic}`

/** Names the experiment that was last set aside for the one at `key`. */
export const asideKey = (key: string): string => `${key} aside`

/** Keeps the run on screen, if the header should return to it: each topic's experiments, and one for each story. */
export function noteVisit(): Visit | undefined {
  const state = useStore.getState()
  const { run, frame, welcome, cameFrom } = state
  const guide = scenarioBehind(state)
  if (run === null || frame === null || state.scenario?.playback.isLocked || isFrozen(state) || isUntouched(state))
    return undefined
  const { lab } = run
  const topic = topicIdOf(state)
  const scenario = guide?.id
  const key = scenario ?? experimentKey(lab, topic)
  // A look at a run of a chart or an exercise does not replace the user's own.
  if (cameFrom !== null || givesWayTo(key, state)) return undefined
  const here = state.place.welcome === undefined ? state : { ...state, place: { lab } }
  const left = captureRun(
    welcome
      ? { ...here, welcome: false, mode: EXPERIMENT, run: adopted(run), script: [], fired: [], playing: true }
      : here,
  )
  if (left !== undefined && guide === null) setAside(key, left, topic)
  if (guide !== null) leftRuns.delete(key)
  if (left === undefined) return undefined
  const visit = { ...left, id: keptId(), lab, topic, scenario }
  leftRuns.set(key, visit)
  if (guide === null) for (const name of [key, experimentKey(lab)]) leftRuns.nameStored(name, visit.id)
  return visit
}

/** Lets the header of the tab's next page return to the experiment on screen. */
export function noteLastVisit(): void {
  const state = useStore.getState()
  if (hasActed(state) || isExperiment(state)) noteVisit()
}

/** Whether the user has only looked at the welcome, or at a run that a link opened, and has work at `key`. */
function givesWayTo(key: string, state: PageState): boolean {
  const before = leftRuns.find(key)
  if (!before?.hasActed) return false
  const isLinked = leftRuns.get(key) === undefined || state.generation === autoplay.linkedRun
  return isLookAtWelcome(state) || (isLinked && before.id !== keptId() && !hasActed(state))
}

/**
 * Only a new start at the same address replaces the user's work. A run that comes from elsewhere, as when its settings
 * have made it this topic's, is kept beside it.
 */
function setAside(key: string, { place }: LeftRun, topic: string | undefined): void {
  const before = leftRuns.find(key)
  const wasAside = leftRuns.delete(`${key} ${keptId()}`) || leftRuns.find(asideKey(key))?.id === keptId()
  if (!before?.hasActed || before.id === keptId()) return
  const left = leftRuns.get(key)
  const isSamePlace = left !== undefined && placeText(left.place) === placeText(place)
  if (!wasAside && isSamePlace && (place.topic ?? topic) === topic) return
  if (left !== undefined) leftRuns.set(`${key} ${before.id}`, left)
  leftRuns.nameStored(asideKey(key), before.id)
}

/** Also after a dialog or a reload has closed the welcome, until the user does more than crash and restart. */
const isLookAtWelcome = ({ welcome, place, run }: PageState): boolean =>
  (welcome || place.welcome !== undefined) &&
  (run?.commands ?? []).filter(isByUser).every(({ command }) => command.type === 'crash' || command.type === 'restart')

/** The run with its script's commands as the user's own. */
const adopted = (run: NonNullable<PageState['run']>) => ({
  ...run,
  commands: run.commands.map((one) => {
    const { scripted: _, ...own } = one
    return own
  }),
})

/** A lab's default run, as a bare address opens it. It gives way to the topic's experiment. */
function isUntouched(state: PageState): boolean {
  const { lab, run, scenario, tree } = state
  if (lab === null || run === null || scenario !== null || isExperiment(state)) return false
  if (run.commands.length + tree.branches.length > 0 || useInputs.getState()['picture'] !== undefined) return false
  const usual = defaultSetup<LabTypes>(lab.engine, DEFAULT_SEED, lab.engine.defaults.servers)
  return JSON.stringify(run.setup) === JSON.stringify(usual)
}
