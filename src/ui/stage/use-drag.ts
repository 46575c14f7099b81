import { type RefObject, useEffect, useEffectEvent, useState } from 'react'
import { useLate } from '../later.ts'
import type { Drag, DragHandlers } from './drag-listener.ts'

const loadListener = () => import('./drag-listener.ts')

/** Dragging inside an element, by mouse or one finger. Escape cancels it. Offer the same by keyboard elsewhere. */
export function useDrag<T>(root: RefObject<Element | null>, handlers: DragHandlers<T>): Drag<T> | null {
  const [shown, setShown] = useState<Drag<T> | null>(null)
  const latest = useEffectEvent(() => handlers)
  const listener = useLate(loadListener, true)
  // D3 listens on the element itself, outside React.
  useEffect(
    () => (root.current === null ? undefined : listener?.listen(root.current, () => latest(), setShown)),
    [root, listener],
  )
  return shown
}
