import { create } from 'zustand'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { useSuggestion } from './suggestion.ts'

const useUnfolded = create<boolean>()(() => false)

/** Shows the whole dock for the rest of this story. */
export const unfoldDock = (): void => useUnfolded.setState(true)

const idOf = ({ mode, scenario }: PageState) => (mode.type === 'comparison' ? mode.id : scenario?.id)

useStore.subscribe((state, before) => {
  if (idOf(state) !== idOf(before)) useUnfolded.setState(false)
})

const useDriven = create<boolean>()(() => false)

/** A program drives the page, and may press any control of a scenario. */
export const keepControls = (): void => useDriven.setState(true)

/** Where a scenario has *Back* and *Next*. An embed has none if its host does the stepping. */
export function useScenarioWays(): 'dock' | 'caption' | null {
  const isUnfolded = useUnfolded()
  const isDriven = useDriven()
  const embedded = useStore((s) => s.embedded)
  const needsDock = useStore((s) => s.presenting !== null || s.timeline)
  if (!embedded) return isUnfolded || isDriven || needsDock ? 'caption' : 'dock'
  const query = new URLSearchParams(location.search)
  const isHosted = query.get('size') === 'slide' || (query.get('stepwise') ?? 'false') !== 'false'
  return document.documentElement.dataset['controls'] === 'all' && !isHosted ? 'caption' : null
}

/** Only beats say which controls they need. A task that names neither a control nor a move may need any. */
function mayFold({ scenario, step, embedded, presenting, timeline }: PageState): boolean {
  if (embedded || presenting !== null || timeline || scenario?.playback.dock !== 'folded') return false
  const task = scenario.steps[step]?.task
  return task === undefined || (task.control ?? task.label) !== undefined
}

/** The controls that a story's beat names, while the dock shows no others. Undefined while it shows all. */
export function useNeededControls(): string[] | undefined {
  const isStory = useStore(mayFold)
  const isUnfolded = useUnfolded()
  const suggested = useSuggestion((s) => s.name)
  const task = useStore((s) => s.scenario?.steps[s.step]?.task)
  if (!isStory || isUnfolded) return undefined
  // A task's moves have their own buttons.
  if (task?.label !== undefined) return []
  return [suggested, task?.control, ...(task?.wrong ?? []).map(({ control }) => control)].flatMap((name) => name ?? [])
}

export const foldAgain = (): void => [useUnfolded, useDriven].forEach((one) => one.setState(false))
