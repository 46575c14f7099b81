import { useEffectEvent, useLayoutEffect } from 'react'

/** Listens to the window while the component is rendered. The handler may change with each render. */
export function useWindowEvent<Type extends keyof WindowEventMap>(
  type: Type,
  handler: (event: WindowEventMap[Type]) => unknown,
  { capture = false } = {},
): void {
  const handle = useEffectEvent(handler)
  useLayoutEffect(() => {
    const listener = (event: WindowEventMap[Type]) => void handle(event)
    addEventListener(type, listener, capture)
    return () => removeEventListener(type, listener, capture)
  }, [type, capture])
}
