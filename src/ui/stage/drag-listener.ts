import { type D3DragEvent, drag, select } from 'd3'
import { distance, type Point } from './geometry.ts'

/** A drag in progress: what was picked up, and the way of the pointer. */
export interface Drag<T> {
  subject: T
  from: Point
  to: Point
  points: readonly Point[]
}

export interface DragHandlers<T> {
  /** What a press on this element picks up, or null for nothing. */
  pick(target: Element): T | null
  /** The element in whose coordinates the points are. By default, the one that listens. */
  within?(): Element | null | undefined
  onDrop(done: Drag<T>): void
  /** A press that did not move. */
  onClick?(subject: T): void
}

/** A pointer that moves no further than this, in pixels, has clicked. */
const SLOP = 7

/** Follows drags in an element, and returns the function that stops it. */
export function listen<T>(element: Element, handlers: () => DragHandlers<T>, show: (now: Drag<T> | null) => void) {
  type DragEvent = D3DragEvent<Element, unknown, { picked: T }>
  let press: Drag<T> | null = null
  let hasMoved = false
  const stop = () => {
    press = null
    hasMoved = false
    show(null)
  }
  const behaviour = drag<Element, unknown, { picked: T } | null>()
    .touchable(true)
    .clickDistance(SLOP)
    .container(() => (handlers().within?.() ?? element) as HTMLElement)
    .subject(({ sourceEvent }: { sourceEvent: MouseEvent | TouchEvent }) => {
      const isSecond = 'touches' in sourceEvent && sourceEvent.targetTouches.length > 1
      const picked = isSecond ? null : handlers().pick(sourceEvent.target as Element)
      return picked === null ? null : { picked }
    })
    .on('start', ({ x, y, subject }: DragEvent) => {
      stop()
      press = { subject: subject.picked, from: { x, y }, to: { x, y }, points: [{ x, y }] }
    })
    .on('drag', ({ x, y, subject }: DragEvent) => {
      if (press?.subject !== subject.picked) return
      press = { ...press, to: { x, y }, points: [...press.points, { x, y }] }
      hasMoved ||= distance(press.from, press.to) > SLOP
      if (hasMoved) show(press)
    })
    .on('end', ({ sourceEvent }: { sourceEvent: Event }) => {
      const done = press
      const wasDragged = hasMoved
      stop()
      if (done === null || sourceEvent.type === 'touchcancel') return
      if (wasDragged) handlers().onDrop(done)
      else handlers().onClick?.(done.subject)
    })
  // On the window, because the focus may be anywhere.
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !hasMoved) return
    event.stopPropagation()
    event.preventDefault()
    stop()
  }
  window.addEventListener('keydown', onKey, true)
  // Styles say where a finger may still scroll.
  select(element).call(behaviour).style('touch-action', null)
  return () => {
    window.removeEventListener('keydown', onKey, true)
    select(element).on('.drag', null)
  }
}
