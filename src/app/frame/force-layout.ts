/**
 * Call it when the caption or the dock changes its parts. Otherwise WebKit first reports sizes from before its container
 * queries apply, and then raises a ResizeObserver error.
 */
export function forceLayout(element: HTMLElement | null): void {
  element?.getBoundingClientRect()
}
