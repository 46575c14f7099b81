/**
 * Call it when the caption, the dock or the strip of settings changes its parts. Otherwise WebKit first reports sizes
 * from before its container queries apply, and then raises a ResizeObserver error.
 */
export function forceLayout(element: HTMLElement | null): void {
  element?.getBoundingClientRect()
}
