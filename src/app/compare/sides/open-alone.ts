import { actions } from '../../core/actions.ts'
import { client } from '../../core/time/playback.ts'
import { sidesCursor } from './sides-controller.ts'
import { useSides } from './sides-state.ts'
import { enterLab } from '../../core/open/enter-lab.ts'
import { guided } from '../../core/mode.ts'
import { leaveLink } from '../../core/address/entries.ts'
import { PLAYBACKS } from '../../../files/scenario/playback.ts'

/** Closes the comparison and opens one of its clusters at the current instant. */
export function openAlone(index: 0 | 1): void {
  const { sides, plan, until } = useSides.getState()
  const at = Math.floor(sidesCursor.now())
  if (sides === null || plan === null) return
  const { lab, run, fired, expected, script } = sides[index]
  const { title, about } = plan
  actions.openDialog(null)
  leaveLink()
  enterLab(lab, {
    mode: guided({ id: '', title, about, until, playback: PLAYBACKS.constant, steps: [], challenge: null }),
    playing: false,
  })
  client.open(run, script, expected, at, { fired })
}
