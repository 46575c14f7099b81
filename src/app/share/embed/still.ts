import { deferredLayouts, measures } from '../../../ui/unsettled.ts'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import './still.css'

/**
 * Makes the lab a still picture that is whole without ever having been on screen. A browser does not render a frame
 * from another origin while it is out of sight, so no animation ends there and no size is reported.
 * `src/app/start.ts` supplies the animation frames.
 */
export function keepStill(): void {
  document.documentElement.toggleAttribute('data-still', true)
  useStore.subscribe(({ playing }) => playing && actions.pause())
  let request = 0
  const measure = (): void => {
    cancelAnimationFrame(request)
    request = requestAnimationFrame(() => {
      for (const layOut of [...measures, ...deferredLayouts]) layOut()
    })
  }
  new MutationObserver(measure).observe(document, { subtree: true, childList: true, characterData: true })
  document.fonts.addEventListener('loadingdone', measure)
  // Stylesheets load with the parts that need them.
  document.addEventListener('load', measure, true)
  measure()
}
