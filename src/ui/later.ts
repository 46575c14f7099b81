import { type ComponentType, createContext, createElement, useContext, useEffect, useState } from 'react'
import { tracked } from './unsettled.ts'

/*
 * Code that is not needed for a lab's first command. Browsers remember a failed `import()`, so nothing here retries:
 * the rejection reaches `src/app/core/missing.ts`, which offers a reload that keeps the run.
 */

let painted: () => void = () => undefined
const firstPaint = new Promise<void>((resolve) => {
  painted = resolve
})

/** Call when the first frame is on screen. Starts the loads that `later` and `afterFirstPaint` held back. */
export const onFirstPaint = (): void => painted()

/** Holds a load back until the first frame is on screen, so that it does not compete with the lab for bandwidth. */
export const afterFirstPaint =
  <T>(load: () => Promise<T>) =>
  (): Promise<T> =>
    tracked(firstPaint.then(load))

/** Called when a descendant's code fails to load. A dialog uses it to close. */
export const WhenMissing = createContext<() => void>(() => undefined)

/**
 * A component that loads when it is first rendered, and shows `Placeholder` meanwhile. It avoids Suspense, which delays
 * content until 300 ms after the last fallback.
 */
export function onDemand<P extends object>(
  load: () => Promise<ComponentType<P>>,
  Placeholder?: ComponentType<P>,
): ComponentType<P> {
  let loaded: ComponentType<P> | null = null
  const loadAndKeep = async () => (loaded = await load())
  return function Lazy(props: P) {
    // Once loaded, a new instance renders at once.
    const [known] = useState(() => loaded)
    const Shown = useLate(loadAndKeep, known === null, useContext(WhenMissing)) ?? known ?? Placeholder
    return Shown === undefined ? null : createElement(Shown, props)
  }
}

/** Like `onDemand`, for a large component that is visible from the start. It loads after the first frame. */
export const later = <P extends object>(load: () => Promise<ComponentType<P>>) => onDemand(afterFirstPaint(load))

/** Loads a value when `wanted` is true and returns null until it is ready. Both functions must be stable. */
export function useLate<T>(load: () => Promise<T>, wanted: boolean, onMissing?: () => void): T | null {
  const [value, setValue] = useState<T | null>(null)
  useEffect(() => {
    if (!wanted) return
    let mounted = true
    void tracked(load()).then(
      (loaded) => mounted && setValue(() => loaded),
      (error: unknown) => {
        if (mounted) onMissing?.()
        throw error
      },
    )
    return () => {
      mounted = false
    }
  }, [load, wanted, onMissing])
  return value
}
