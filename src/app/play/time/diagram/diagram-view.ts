import { create } from 'zustand'
import type { Interval } from '../../../../base/space-time/time-scale.ts'
import type { Micros } from '../../../../base/units.ts'
import { type Hidden, NOTHING_HIDDEN } from '../../../../ui/lanes/geometry/columns.ts'
import { fitted, LEAST_SPAN, overviewSpan, spanOf } from '../../../../ui/lanes/geometry/window.ts'
import { useStore } from '../../../core/store.ts'
import { lastActivity } from './activity.ts'

/** A narrower diagram shows half as much time, or lines would only cover each other. */
const NARROW = 600

export interface DiagramView {
  /** The visible duration as a multiple of the default. */
  zoom: number
  /** Set by manual panning. The window stops following the cursor until the user chooses Follow or seeks. */
  pinned: boolean
  /** Pixels; 0 before it is laid out. */
  width: number
  hidden: Hidden
  /** Cumulative pan requested by controls outside the diagram, in window widths. */
  along: number
  /** The window and the handle that *What if…* has led to, until that handle has the focus. */
  wanted: { window: Interval; handle: string; isShown: boolean } | null
}

/** The diagram's zoom, pan and filter state. */
export const useDiagramView = create<DiagramView>()(() => ({
  zoom: 1,
  pinned: false,
  width: 0,
  hidden: NOTHING_HIDDEN,
  along: 0,
  wanted: null,
}))

/** The visible duration at the default zoom. */
const ownSpan = (speed: number, width: number): number =>
  fitted(spanOf(speed, 1) / (width > 0 && width < NARROW ? 2.8 : 1.4), lastActivity())

/** The maximum visible duration. */
function mostSpan(own: Micros): Micros {
  const { reached, frame } = useStore.getState()
  return Math.max(own, overviewSpan(Math.max(reached, frame?.moment.at ?? 0)))
}

const bounded = (span: Micros, own: Micros): Micros => Math.round(Math.min(mostSpan(own), Math.max(LEAST_SPAN, span)))

/** The visible duration. */
export function shownSpan({ zoom, width }: Pick<DiagramView, 'zoom' | 'width'>, speed: number): Micros {
  const own = ownSpan(speed, width)
  return bounded(own * zoom, own)
}

export function zoomBy(factor: number): void {
  const view = useDiagramView.getState()
  showSpan(shownSpan(view, useStore.getState().speed) * factor)
}

/** Zooms to this duration, within the limits. */
function showSpan(span: Micros): void {
  const own = ownSpan(useStore.getState().speed, useDiagramView.getState().width)
  useDiagramView.setState({ zoom: bounded(span, own) / own })
}

/** Pans by this fraction of the window. */
export function panBy(share: number): void {
  useDiagramView.setState(({ along }) => ({ along: along + share }))
}

/** Shows all of the run so far. */
export function showWhole(): void {
  showSpan(Number.POSITIVE_INFINITY)
}

export const isWidest = (view: DiagramView, speed: number): boolean =>
  shownSpan(view, speed) >= mostSpan(ownSpan(speed, view.width))
export const isClosest = (view: DiagramView, speed: number): boolean => shownSpan(view, speed) <= LEAST_SPAN

export const follow = (): void => useDiagramView.setState({ pinned: false })

/** Shows or hides one type of message, or one process. */
export function hide(what: 'kinds' | 'processes', name: string, isHidden: boolean): void {
  useDiagramView.setState(({ hidden }) => {
    const names = new Set(hidden[what])
    if (isHidden) names.add(name)
    else names.delete(name)
    return { hidden: { ...hidden, [what]: names } }
  })
}

export const hideNothing = (): void => useDiagramView.setState({ hidden: NOTHING_HIDDEN })

// The filter names the message types and processes of one lab.
useStore.subscribe((state, before) => state.lab?.engine.id !== before.lab?.engine.id && hideNothing())
