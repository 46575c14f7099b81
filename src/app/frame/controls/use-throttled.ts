import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { inIdleFrame } from '../../core/worker/idle-frames.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'

/** Updates the value at most once per interval, or immediately if the interval is 0. A new `turn` ends the interval. */
export function useThrottled<T>(value: T, intervalMs: number, turn?: unknown): T {
  const [shown, setShown] = useState(value)
  const last = useRef({ at: 0, turn })
  // The timer delivers the last value of a burst, which no later render would.
  useEffect(() => {
    if (intervalMs === 0 || Object.is(value, shown)) return
    const show = () => {
      last.current = { at: performance.now(), turn }
      setShown(() => value)
    }
    const due = turn === last.current.turn ? last.current.at + intervalMs : 0
    const timer = setTimeout(show, Math.max(0, due - performance.now()))
    return () => clearTimeout(timer)
  }, [value, shown, intervalMs, turn])
  return intervalMs === 0 ? value : shown
}

/** Update interval of the side lists during playback. Faster updates are unreadable. */
export const READING_MS = 100

/**
 * A store selector that updates at most once per interval, or immediately if the interval is 0. During playback it
 * renders in idle frames. `select` must be stable and return the same object for the same state.
 */
export function useSlowly<T>(select: (state: PageState) => T, intervalMs: number): T {
  const [shown, setShown] = useState(() => select(useStore.getState()))
  useLayoutEffect(() => {
    let cancel: (() => void) | null = null
    const show = () => {
      cancel = null
      setShown(() => select(useStore.getState()))
    }
    show()
    let known = select(useStore.getState())
    const stop = useStore.subscribe((state) => {
      const now = select(state)
      if (Object.is(now, known)) return
      known = now
      if (intervalMs === 0) show()
      else cancel ??= inIdleFrame(intervalMs, show)
    })
    return () => {
      stop()
      cancel?.()
    }
  }, [select, intervalMs])
  return shown
}

/** Like `useSlowly`, but only playback slows it down. */
export function useReadable<T>(select: (state: PageState) => T, intervalMs = READING_MS): T {
  const playing = useStore((s) => s.playing)
  return useSlowly(select, playing ? intervalMs : 0)
}

export const wholeState = (state: PageState): PageState => state
export const storiesOf = ({ stories }: PageState) => stories
