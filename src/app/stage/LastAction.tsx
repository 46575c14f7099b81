import { guideOf } from '../time/next-stop.ts'
import { lastStoryBy } from '../time/scale.ts'
import type { PageState } from '../state.ts'
import { useStore } from '../store.ts'
import { type LastAction as Action, lastActionOf } from './last-action.ts'
import { READING_MS, useSlowly } from '../controls/use-throttled.ts'

/** A line that replaces the one before stays at least this long. */
const LINE_MS = 500

/** Shows the user's last action and its result beside the tools. */
export function LastAction() {
  const playing = useStore((s) => s.playing)
  const action = useSlowly(actionOf, playing ? READING_MS : 0)
  const latest = useSlowly(latestOf, playing ? LINE_MS : 0)
  // Without a guide, “What just happened” is read out already.
  const isGuided = useStore(({ scenario }) => guideOf(scenario) !== null)
  return (
    <p
      className="last-action"
      role={isGuided ? 'status' : undefined}
      data-tone={action?.tone}
      data-latest={action?.tone === 'plain' && !isGuided && !action.text.includes(latest ?? '') ? latest : undefined}
    >
      {action?.text}
    </p>
  )
}

/** The newest line of “What just happened”, for layouts that hide that list. */
function latestOf({ stories, frame }: PageState): string | undefined {
  const story = stories[lastStoryBy(stories, frame?.seq ?? 0)]
  return story?.tone === 'user' ? undefined : story?.text
}

let last: Action | null = null

/** Returns the same object while the text is unchanged. */
function actionOf(state: PageState): Action | null {
  const now = state.lab === null ? null : lastActionOf(state.lab.engine, state)
  if (now?.text !== last?.text) last = now
  return last
}
