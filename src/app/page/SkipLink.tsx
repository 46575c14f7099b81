import type { MouseEvent } from 'react'
import { useStore } from '../core/store.ts'
import { dockOf } from '../core/time/playback-now.ts'

/** The address's fragment may hold a run, so the link is not followed. */
function focusDock(event: MouseEvent): void {
  event.preventDefault()
  const controls = [...document.querySelectorAll<HTMLElement>('#dock :is(button, input, select):enabled')]
  controls.find(({ offsetParent }) => offsetParent !== null)?.focus()
}

/** Takes the keyboard past the stage. It shows only while it has the focus. */
export function SkipLink() {
  const isUseful = useStore((s) => dockOf(s) !== 'none' && !s.welcome && !s.embedded)
  if (!isUseful) return null
  return (
    <a className="skip-link visually-hidden" href="#dock" onClick={focusDock}>
      Skip to the controls
    </a>
  )
}
