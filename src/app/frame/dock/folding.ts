import { create } from 'zustand'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { hasOwnSteps, isStoryInBeats } from '../../core/time/next-stop.ts'
import { useSuggestion } from './suggestion.ts'

const useUnfolded = create<boolean>()(() => false)

/** Shows the whole dock for the rest of this story. */
export const unfoldDock = (): void => useUnfolded.setState(true)

useStore.subscribe(({ scenario }, before) => {
  if (scenario?.id !== before.scenario?.id) useUnfolded.setState(false)
})

/** Only beats say which controls they need. A task that names neither a control nor a move may need any. */
function mayFold({ scenario, step, embedded, presenting, timeline }: PageState): boolean {
  if (embedded || presenting !== null || timeline || !isStoryInBeats(scenario) || !hasOwnSteps(scenario)) return false
  const task = scenario?.steps[step]?.task
  return task === undefined || (task.control ?? task.label) !== undefined
}

/** The controls that a story's beat names, while the dock shows no others. Undefined while it shows all. */
export function useNeededControls(): string[] | undefined {
  const [isStory, isUnfolded] = [useStore(mayFold), useUnfolded()]
  const suggested = useSuggestion((s) => s.name)
  const task = useStore((s) => s.scenario?.steps[s.step]?.task)
  if (!isStory || isUnfolded) return undefined
  // A task's moves have their own buttons.
  if (task?.label !== undefined) return []
  return [suggested, task?.control, ...(task?.wrong ?? []).map(({ control }) => control)].flatMap((name) => name ?? [])
}
