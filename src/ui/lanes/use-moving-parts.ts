import { type Ref, type RefObject, useImperativeHandle, useLayoutEffect, useRef } from 'react'
import type { Interval } from '../../base/space-time/time-scale.ts'
import type { Micros } from '../../base/units.ts'
import { type Drawn, move, type Moving } from './mover.ts'
import { covers } from './geometry/window.ts'

export interface DiagramHandle {
  /** Called at every painted frame. */
  place(window: Interval, now: Micros, reached: Micros): void
}

/** The positions of the last painted frame. */
export interface Placed {
  window: Interval
  now: Micros
  reached: Micros
}

interface Still extends Drawn {
  noteOf(window: Interval): string | null
}

/**
 * Moves elements outside React on every painted frame. `keep` registers them, and `placed` holds their
 * last positions.
 */
export function useMovingParts(ref: Ref<DiagramHandle>, placed: RefObject<Placed | null>, { noteOf, ...drawn }: Still) {
  const moving = useRef<Moving>({
    axis: null,
    events: null,
    clip: null,
    lines: null,
    marks: null,
    dots: null,
    tags: null,
    veil: null,
    head: null,
  })
  const note = useRef<HTMLParagraphElement>(null)
  useImperativeHandle(ref, () => ({
    place(window, now, reached) {
      placed.current = { window, now, reached }
      tell(note.current, noteOf(window))
      if (covers(drawn.scale, window)) move(moving.current, drawn, window, now, reached)
    },
  }))
  // Position newly rendered elements before the paint.
  useLayoutEffect(() => {
    const last = placed.current
    if (last !== null) move(moving.current, drawn, last.window, last.now, last.reached)
  })
  const keep = (part: keyof Moving) => (element: Element | null) => {
    moving.current[part] = element as never
  }
  return { note, keep }
}

export type MovingParts = ReturnType<typeof useMovingParts>

/** Said at every frame, and written only when it is another. */
function tell(note: HTMLElement | null, text: string | null): void {
  if (note !== null && note.textContent !== (text ?? '')) note.textContent = text ?? ''
}
