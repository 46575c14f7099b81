import { HANDLED, shownBy, type WitnessTest } from '../../../kit/index.ts'
import { oneLeaderATerm, termLed } from '../checks/leaders.ts'
import type { ExerciseName } from '../protocol/exercise-names.ts'
import type { Workbench } from '../types.ts'

const ANSWERED: WitnessTest<Workbench> = {
  says: 'a client is answered',
  needs: 'requests',
  isVital: true,
  on: ['completed'],
  happens: (event) => event.type === 'completed' && event.outcome.type === 'answered',
}
const READ: WitnessTest<Workbench> = {
  says: 'a read returns a written value',
  needs: 'requests',
  isVital: true,
  on: ['completed'],
  happens(event) {
    if (event.type !== 'completed' || event.outcome.type !== 'answered') return false
    const { type, value, items, msgs } = event.outcome.body
    if (type === 'read_ok') return (value ?? null) !== null
    const lists = type === 'poll_ok' ? Object.values(msgs ?? {}) : type === 'list_ok' ? [items] : []
    return lists.some((list) => Array.isArray(list) && list.length > 0)
  },
}
const ELECTED: WitnessTest<Workbench> = {
  says: 'a server leads',
  needs: 'timeouts',
  isVital: true,
  on: HANDLED,
  happens: (event, world) => 'process' in event && termLed(world, event.process) !== null,
}
const SUCCEEDED: WitnessTest<Workbench> = {
  says: 'a second server leads',
  needs: 'timeouts',
  isVital: true,
  on: HANDLED,
  happens: (_event, _world, shown) => (shownBy({ shown }, oneLeaderATerm) ?? 0) > 1,
}
const RESTARTED: WitnessTest<Workbench> = {
  says: 'a server restarts',
  needs: 'crashes',
  on: ['started'],
  happens: () => true,
}

export function witnessesOf(exercise: ExerciseName): WitnessTest<Workbench>[] {
  if (exercise === 'leader') return [ELECTED, SUCCEEDED, RESTARTED]
  if (exercise === 'raft') return [ELECTED, ANSWERED, READ, SUCCEEDED, RESTARTED]
  return ['exactly-once', 'register', 'log'].includes(exercise) ? [ANSWERED, READ, RESTARTED] : [ANSWERED, RESTARTED]
}
