import { MS, type Micros } from '../../base/units.ts'
import { compareCursor, lookAt, playBoth, seekBoth, stepBoth } from './compare-controller.ts'
import { useCompare } from './compare-state.ts'
import { zoomedBy } from './compare-window.ts'
import { isTurnedOff } from '../frame/controls/taken-keys.ts'
import { useWindowEvent } from '../frame/controls/use-window-event.ts'

const LEAP: Micros = 100 * MS

/** The keys of time, as the page has them, for the two runs that are compared. */
export const useCompareKeys = (): void => useWindowEvent('keydown', onKeyDown)

function onKeyDown(event: KeyboardEvent): void {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return
  if (useCompare.getState().sides === null || isTakenBy(event) || isTurnedOff(event)) return
  const what = keysOf(event)[event.key]
  if (what === undefined) return
  what()
  event.preventDefault()
}

function keysOf({ shiftKey }: KeyboardEvent): Record<string, () => void> {
  const { playing, until, window } = useCompare.getState()
  const at = compareCursor.now()
  const zoom = (by: 0.5 | 2) => lookAt(zoomedBy(window, by, at, until))
  return {
    ' ': () => playBoth(!playing),
    ArrowRight: () => (shiftKey ? seekBoth(at + LEAP) : stepBoth(1)),
    ArrowLeft: () => (shiftKey ? seekBoth(at - LEAP) : stepBoth(-1)),
    Home: () => seekBoth(0),
    End: () => seekBoth(until),
    '+': () => zoom(0.5),
    '=': () => zoom(0.5),
    '-': () => zoom(2),
  }
}

/** Typing is no command, a slider keeps its arrows and a button its Space. */
function isTakenBy({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof Element)) return false
  if (target.closest('dialog, [role="menu"], input, select, textarea') !== null) return true
  return key === ' ' && target.closest('button, a') !== null
}
