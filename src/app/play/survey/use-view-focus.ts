import { useEffect, useRef } from 'react'
import { useStore } from '../../core/store.ts'

/** A view in place of the stage takes the focus, because its button is gone. An embed leaves the keys to its deck. */
export function useViewFocus() {
  const root = useRef<HTMLElement>(null)
  useEffect(() => {
    if (!useStore.getState().embedded) root.current?.focus()
  }, [])
  return root
}
