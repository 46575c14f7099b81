import { useLayoutEffect } from 'react'
import './scene.css'

/** While a scene leads, the dock's only blue control is the one with this label, if any. */
export function useSuggested(leads: boolean, label: string | undefined): void {
  useLayoutEffect(() => {
    const controls = [...document.querySelectorAll('.dock-actions')].at(-1)
    if (!leads || controls === undefined) return
    const mark = (wanted: string | undefined) => {
      for (const button of controls.querySelectorAll('button'))
        button.toggleAttribute('data-suggested', button.textContent.trim() === wanted)
    }
    // A lab's controls follow the run with a delay.
    const observer = new MutationObserver(() => mark(label))
    if (label !== undefined) observer.observe(controls, { childList: true, characterData: true, subtree: true })
    controls.toggleAttribute('data-led', true)
    mark(label)
    return () => {
      observer.disconnect()
      controls.removeAttribute('data-led')
      mark(undefined)
    }
  }, [leads, label])
}
