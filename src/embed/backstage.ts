/**
 * A lab starts only in the viewport, and a browser lays out a frame from another origin only there. As a transparent
 * popover, the frame of a slide that is off screen meets both conditions.
 */
export function setBackstage(frame: HTMLIFrameElement, lab: Element, on: boolean): void {
  if (!frame.isConnected || on === frame.hasAttribute('popover')) return
  if (!on) return frame.removeAttribute('popover')
  frame.style.setProperty('--width', `${lab.clientWidth}px`)
  frame.style.setProperty('--height', `${lab.clientHeight}px`)
  frame.popover = 'manual'
  frame.showPopover()
}
