import { useSyncExternalStore } from 'react'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { narratorOf } from '../../core/time/playback-now.ts'
import { onResize } from '../controls/present-scale.ts'

/** Whether a lesson's step shows a panel of Inspect, which must then not cover the stage. */
export const stepShowsPanel = (state: PageState): boolean =>
  state.details &&
  narratorOf(state) === 'steps' &&
  (state.scenario?.steps[state.step]?.highlight.includes(`panel ${state.panel}`) ?? false)

/** Whether the stage has room only for its servers. */
export function useBare(): boolean {
  const upTo = useStore((s) =>
    s.welcome ? Infinity : stepShowsPanel(s) ? 1100 : s.details || s.dialog === 'settings' ? 640 : 0,
  )
  return useSyncExternalStore(onResize, () => upTo > 0 && innerWidth <= upTo)
}
