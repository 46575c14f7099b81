import type { PageState } from '../../core/state.ts'

/** The words above the stage: a story's question, or else a scenario's title. A lesson has its title in the header. */
export function headingOf({ question, scenario, embedded, presenting }: PageState): string | undefined {
  // The answer makes no sense without it.
  if (scenario?.playback.type === 'cues' && question !== undefined) return question
  if (embedded || presenting !== null) return undefined
  return question ?? (scenario?.playback.isLocked ? undefined : scenario?.title)
}
