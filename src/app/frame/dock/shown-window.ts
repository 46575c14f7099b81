import { create } from 'zustand'
import type { Interval } from '../../../base/space-time/time-scale.ts'

/** The interval that the space-time diagram shows. */
export const useDiagramWindow = create<Interval>()(() => ({ from: 0, to: 0 }))

export function setDiagramWindow({ from, to }: Interval): void {
  const shown = useDiagramWindow.getState()
  if (from !== shown.from || to !== shown.to) useDiagramWindow.setState({ from, to })
}
