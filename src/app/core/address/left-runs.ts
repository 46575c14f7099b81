import { setInputs, useInputs } from '../../../ui/controls/row/inputs.ts'
import { client, displayedMoment } from '../time/playback.ts'
import { keepAs, keptId } from '../keep/keeper.ts'
import { keptRun } from '../keep/kept-runs.ts'
import { hasActed, hasAddedCommands } from '../keep/origin.ts'
import { rememberAt, runLeftAt } from '../keep/tab.ts'
import type { PageState } from '../state.ts'
import { useStore } from '../store.ts'
import { enterLab } from '../open/enter-lab.ts'
import type { Place } from './place.ts'
import { runModeOf, makingOf } from '../mode.ts'
import { modes } from '../mode-actions.ts'
import { sayAndOffer, hush } from '../notices.ts'
import { runOwner } from '../worker/filters.ts'

/** A run that the user has left. */
export interface LeftRun {
  place: Place
  hasActed: boolean
  hasAddedCommands?: boolean
  /** Shows it again as it was. */
  resume(): void
}

/** A run that the header returns to. */
export interface Visit extends LeftRun {
  /** Its id in the browser's storage. */
  id: string
  lab: string
  topic: string | undefined
  /** Undefined for a topic's experiment. */
  scenario: string | undefined
}

const inMemory = new Map<string, LeftRun | Visit>()

/**
 * The runs that the user has left in this tab, by name. Back and Forward name a run by the place in its address, and
 * the header by its topic or story. After a reload or a link, only the browser's storage has them.
 */
export const leftRuns = {
  get: (name: string): LeftRun | undefined => inMemory.get(name),
  set(name: string, left: LeftRun | Visit): void {
    inMemory.delete(name)
    inMemory.set(name, left)
  },
  delete: (name: string): boolean => inMemory.delete(name),
  clear: (): void => inMemory.clear(),
  /** With their names, the latest last. */
  visits: () => [...inMemory].filter((entry): entry is [string, Visit] => 'id' in entry[1]),
  /** Gives a stored run a name that lasts as long as the tab. */
  nameStored: rememberAt,
  /** The visit with this name, or else the stored run. */
  find(name: string): Pick<Visit, 'id' | 'hasActed'> | undefined {
    const left = inMemory.get(name)
    if (left !== undefined && 'id' in left) return left
    return keptRun(runLeftAt(name))
  },
}

/** The run on screen. Undefined for a built-in lesson that nobody has changed, because its address has the step. */
export function captureRun(state = useStore.getState()): LeftRun | undefined {
  const isChanged = hasActed(state) || hasAddedCommands(state)
  return state.scenario?.id && !isChanged && !state.scenario.playback.isStory ? undefined : captureAnyRun(state)
}

export function captureAnyRun(state: PageState): LeftRun | undefined {
  const { lab, run, script, fired, tree, origin, question, place, welcome } = state
  const { speed, isAuto, usualSpeed, playing, panel, selected, mix, program, configFile } = state
  const moment = displayedMoment()
  if (lab === null || run === null || moment === null || makingOf(state) !== null || runOwner() !== undefined)
    return undefined
  const inputs = useInputs.getState()
  const id = keptId()
  const { expectations } = client
  const view = { speed, isAuto, usualSpeed, playing, panel, selected, mix, program, configFile }
  const resume = (): void => {
    enterLab(lab, { mode: runModeOf(state.mode), origin, question, welcome, ...view }, place)
    setInputs(inputs)
    client.open(run, script, expectations, moment.at, {
      fired,
      steps: moment.steps,
      tree: { ...tree, redoable: false },
    })
    modes.markWrongMove(state.wrong, state.aside)
    keepAs(id)
  }
  return { place, hasActed: hasActed(state), hasAddedCommands: hasAddedCommands(state), resume }
}

const isHere = ({ place }: LeftRun): boolean => JSON.stringify(place) === JSON.stringify(useStore.getState().place)

export const SETTINGS_KEPT = 'New run, with your settings.'

/** Offers the way back to a run that was replaced at the same address, where the browser's Back cannot reach it. */
export function offerUndo(left: LeftRun | undefined, text = 'The run has started again.'): void {
  if (left === undefined || !isHere(left)) return
  // A double click must not replace the work that Undo returns to.
  if (!left.hasAddedCommands && useStore.getState().notices.plain === text) return
  sayAndOffer({ text, label: 'Undo', take: left.resume }, 'plain')
  const here = useStore.getState().place
  const stop = useStore.subscribe(({ place }) => {
    if (place === here || isHere(left)) return
    stop()
    hush('plain', text)
  })
}
