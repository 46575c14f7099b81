import type { Interval } from '../../../base/space-time/time-scale.ts'

let shown: Interval = { from: 0, to: 0 }
const listeners = new Set<(window: Interval) => void>()

/** Tells the scrubber which interval the space-time diagram shows. */
export function setDiagramWindow(window: Interval): void {
  if (window.from === shown.from && window.to === shown.to) return
  shown = window
  for (const listener of listeners) listener(window)
}

/** Calls the listener now and on every change. Returns an unsubscribe function. */
export function onDiagramWindow(listener: (window: Interval) => void): () => void {
  listeners.add(listener)
  listener(shown)
  return () => listeners.delete(listener)
}
