/** A ref that makes an element a tab stop while its content overflows, so that the keyboard can scroll it. */
export function scrollable(element: HTMLElement | null): (() => void) | undefined {
  if (element === null) return undefined
  const look = (): void => {
    if (element.scrollHeight > element.clientHeight + 1) element.tabIndex = 0
    else element.removeAttribute('tabindex')
  }
  const sizes = new ResizeObserver(look)
  const changes = new MutationObserver(look)
  sizes.observe(element)
  changes.observe(element, { childList: true, subtree: true })
  return () => {
    sizes.disconnect()
    changes.disconnect()
  }
}
