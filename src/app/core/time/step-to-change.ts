import { formatDuration, type Micros, SECOND } from '../../../base/units.ts'
import { actions } from '../actions.ts'
import { isFrozen } from '../frozen.ts'
import { useStore } from '../store.ts'
import { offersAuto, viewerOf } from './auto.ts'
import { client, halt, moveCursor } from './playback.ts'

/** Longer than any timer that decides an outcome. */
const LIMIT: Micros = 45 * SECOND

/** Presses that come faster than the engine answers each take their own step. */
let latest = Promise.resolve()

/** Goes to the next or previous phase, or event that changes something, past routine traffic and waiting. */
export function stepToChange(by: 1 | -1): void {
  if (isFrozen(useStore.getState())) return actions.step(by)
  halt()
  latest = latest.then(() => go(by))
}

async function go(by: 1 | -1): Promise<void> {
  const state = useStore.getState()
  const reader = offersAuto(state) && { viewer: viewerOf(state, client) }
  const answer = await client.ask({ type: 'jump', to: 'change', by, limit: LIMIT, window: client.window, ...reader })
  if (answer.type !== 'jump') return
  moveCursor(answer.at)
  if (answer.found) return
  const text =
    by === 1
      ? `No message arrives and no timer expires in the next ${formatDuration(LIMIT)}, unless you act.`
      : 'Nothing changed before this.'
  actions.say({ text, tone: 'plain' })
}
