import { useStore } from '../../core/store.ts'

/** Shows or hides the dock's requests, such as *Write* and *Read*, on a slide that has no dock. */
export const setImprovising = (on: boolean): void =>
  void document.documentElement.toggleAttribute('data-improvising', on)

/** The speaker improvises from a click on a client, or from an action that leaves the steps, until the next step. */
export function watchImprovising(): void {
  const choose = ({ target }: Event): void => {
    if (target instanceof Element && target.closest('.client-figure') !== null) setImprovising(true)
  }
  addEventListener('click', choose, true)
  addEventListener('keydown', (event) => ['Enter', ' '].includes(event.key) && choose(event), true)
  // Without the focus, the action came from the deck's own script.
  useStore.subscribe(({ detour }, before) => {
    if (detour !== null && before.detour === null && document.hasFocus()) setImprovising(true)
  })
}
