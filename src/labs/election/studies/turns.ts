import { constant, type Lab, ms, simulate, type StudyProgress } from '../../../kit/index.ts'
import { fileAfter, NEW_FILE } from '../checks/shared-file.ts'
import type { Election } from '../types.ts'
import type { Turns, TurnsSetup } from '../view-model/view-types.ts'

const DELAY = ms(10)

/** Plays two entries: n1 asks for the lock, and `rival` one message delay later. */
export function playTurns(lab: Lab<Election>, { servers, rival, ...change }: TurnsSetup): Turns {
  const setup = { servers, config: { holdFor: 4 * DELAY, ...change }, latency: constant(DELAY) }
  const played: Turns = { legs: [], stays: [] }
  let file = NEW_FILE
  const run = simulate(lab, setup, {
    sent: ({ message, process, to, at }) => played.legs.push({ type: message.type, from: process, to, at: at / DELAY }),
    noted(event) {
      const at = event.at / DELAY
      file = fileAfter(file, event.process, event.note)
      if (event.note.type === 'entered') played.stays.push({ id: event.process, from: at, to: at, read: file.count })
      const stay = played.stays.find(({ id }) => id === event.process)
      if (event.note.type === 'left' && stay) stay.to = at
    },
  })
  for (const process of ['n1', rival]) {
    run.apply({ type: 'act', process, action: { type: 'request' } })
    run.advanceTo(run.now + DELAY)
  }
  run.advanceTo(30 * DELAY)
  return played
}

export const turns = (lab: Lab<Election>) =>
  function* (setups: readonly TurnsSetup[]): Generator<StudyProgress, Turns[]> {
    yield { done: 0, doing: 'Playing the runs' }
    return setups.map((setup) => playTurns(lab, setup))
  }
