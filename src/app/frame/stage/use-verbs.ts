import { useMemo } from 'react'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { useScenarioWays } from '../dock/folding.ts'
import { dockOf, narratorOf } from '../../core/time/playback-now.ts'

/** Whether the user plays freely or replays free play. */
export const isFreePlay = (state: PageState): boolean =>
  !state.welcome &&
  (narratorOf(state) !== 'steps' ||
    state.scenario?.steps[state.step]?.endsStory === true ||
    state.scenario?.playback.pace === 'replay')

/** Whether the user plays freely, or the current task is done with one of these script verbs. */
function invites(state: PageState, verbs: readonly string[]): boolean {
  if (state.welcome) return false
  const step = state.scenario?.steps[state.step]
  if (isFreePlay(state)) return true
  return state.script[step?.task?.standIn ?? -1]?.do.some((said) => verbs.some((verb) => verb in said)) ?? false
}

/** Which buttons on the picture are always visible. */
export function useVerbs() {
  const watching = useStore(dockOf) === 'playback'
  const ways = useScenarioWays()
  const isCalm = watching && ways === 'dock'
  const crash = useStore((s) => !isCalm && invites(s, ['crash', 'restart']))
  const cut = useStore((s) => !isCalm && invites(s, ['cut', 'isolate', 'heal']))
  const hasMenus = useStore((s) => !s.welcome)
  return useMemo(() => ({ crash, cut, hasMenus }), [crash, cut, hasMenus])
}
