import { type RefObject, useLayoutEffect } from 'react'

/**
 * Sets an attribute on the shell while the element is mounted and `on` is true. `:has()` could express the same,
 * but it makes the browser restyle the shell's contents on every frame.
 */
export function useMark(ref: RefObject<Element | null>, mark: `data-${string}`, on = true): void {
  // The shell is drawn by another component.
  useLayoutEffect(() => {
    const marked = on ? ref.current?.closest('.shell') : null
    marked?.setAttribute(mark, '')
    return () => marked?.removeAttribute(mark)
  }, [ref, mark, on])
}
