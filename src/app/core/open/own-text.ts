import { useStore } from '../store.ts'
import { modes } from '../mode-actions.ts'
import { leftRuns } from '../address/left-runs.ts'

/** The text that the user gave a lab to count. A story's text is not the user's, and does not follow them. */
let own: { lab: string; text: string } | null = null

/** Call after a run has begun with these settings. With a text, that run is an experiment. */
export function keepOwnText(config: object | undefined): void {
  const { lab, scenario } = useStore.getState()
  if (lab === null || scenario !== null || !(config && 'text' in config && typeof config.text === 'string')) return
  own = { lab: lab.engine.id, text: config.text }
  // The lab's other topics open with this text, unless the user has acted there.
  for (const [key, one] of leftRuns.visits()) if (one.lab === own.lab && !one.hasActed) leftRuns.delete(key)
  modes.experiment()
}

/** The setting that carries the user's text into another topic of this lab. */
export const ownText = (lab: string): { text?: string } => (own?.lab === lab ? { text: own.text } : {})
