import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { playSides, seekSides, strideSides, undoBoth } from './sides-controller.ts'
import { useSides } from './sides-state.ts'
import { isTakenBy } from '../../frame/controls/taken-keys.ts'
import { useWindowEvent } from '../../frame/controls/use-window-event.ts'

/** Playback shortcuts. The arrow keys step between answers. */
export const useSidesKeys = (): void => useWindowEvent('keydown', onKeyDown)

const KEYS: Readonly<Record<string, () => void>> = {
  ' ': () => playSides(!useSides.getState().playing),
  ArrowRight: () => strideSides(1),
  ArrowLeft: () => strideSides(-1),
  f: () => useStore.getState().embedded || actions.setPresenting('on'),
  g: () => useStore.getState().embedded || actions.openDialog('course'),
  s: () => useStore.getState().embedded || actions.openDialog('share'),
  i: () => actions.showDetails(!useStore.getState().details),
  Escape: () => actions.openDialog(null),
  Home: () => seekSides(0),
  End: () => seekSides(useSides.getState().until),
}

function onKeyDown(event: KeyboardEvent): void {
  if (event.defaultPrevented || event.altKey || useSides.getState().sides === null || isTakenBy(event)) return
  const isUndo = (event.ctrlKey || event.metaKey) && event.key === 'z'
  const what = isUndo ? undoBoth : event.ctrlKey || event.metaKey ? undefined : KEYS[event.key]
  if (what === undefined) return
  what()
  event.preventDefault()
}
