import { useRef } from 'react'
import { Button } from '../../../ui/controls/buttons.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { useMark } from '../../../ui/use-mark.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { playback } from './playing.ts'
import { stepBy, stepsOf } from './stepping.ts'
import { narratorOf } from '../../core/time/playback-now.ts'
import './next-step.css'

/** Beats that show their words have a button of their own. */
function isNeeded(state: PageState): boolean {
  if (state.frame?.awaits !== undefined) return true
  return playback.isWaiting(state) && narratorOf(state) !== 'steps' && stepsOf().step < stepsOf().steps
}

/** The Next step button of a lab that waits for its speaker. */
export function NextStep() {
  const button = useRef<HTMLButtonElement>(null)
  const isShown = useStore(isNeeded)
  useMark(button, 'data-waiting', isShown)
  if (!isShown) return null
  return (
    <Button ref={button} className="small next-step" onClick={() => void stepBy(1)}>
      Next step
      <Icon name="chevronRight" />
    </Button>
  )
}
