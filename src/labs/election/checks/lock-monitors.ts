import { diskLies, type Event, monitor, names, verb, type World } from '../../../kit/index.ts'
import type { Election } from '../types.ts'
import { electionOf, serversThatAre } from '../view-model/states.ts'
import { fileAfter, NEW_FILE } from './shared-file.ts'
import {
  copyTally,
  emptyTally,
  ONE_AT_A_TIME,
  pausedReceivers,
  record,
  TALLIED,
  type Tally,
  type Watched,
} from './tally.ts'

const SOURCE = 'Coulouris and others, §15.2'

export const oneAtATime = monitor<Election, Watched, Watched>({
  name: ONE_AT_A_TIME,
  says: 'At most one server is in the critical section. This is not promised after a duplicated message, or a wiped or lying disk.',
  source: SOURCE,
  on: [...TALLIED, 'wiped'],
  begin: () => ({ tally: emptyTally(), excuse: null }),
  copy: (memory) => ({ ...memory, tally: copyTally(memory.tally) }),
  shows: (memory) => memory,
  unpromised: ({ excuse }) => excuse,

  watch(memory, event, world) {
    record(memory.tally, event, world)
    if (event.type === 'noted') memory.file = fileAfter(memory.file ?? NEW_FILE, event.process, event.note)
    memory.excuse ??= excuseFor(event, world)
    if (event.type !== 'noted' || event.note.type !== 'entered' || memory.excuse !== null) return null
    const inside = serversThatAre(world, 'inside')
    return inside.length > 1 ? { text: `${names(inside)} are inside at the same time`, nodes: inside } : null
  },
})

function excuseFor(event: Event<Election>, world: World<Election>): string | null {
  if (world.config.algorithm === 'central' && world.config.skipLock) return 'The servers enter without the lock.'
  if (event.type === 'doubled') return 'The locks assume that no message arrives twice.'
  const forgets = event.type === 'wiped' || (event.type === 'crashed' && diskLies(world, event.process))
  return forgets ? 'The locks assume that a disk keeps what it has synced.' : null
}

/** No server has a timeout, so one that waits while nothing else can happen waits forever. */
export const everyoneIsServed = monitor<Election, { hasFault: boolean; reported: string | null }>({
  name: 'Everyone Is Served',
  says: 'In a run without faults, no server waits for the lock forever.',
  source: SOURCE,
  on: ['crashed', 'paused', 'stalled', 'adjusted', 'lost', 'doubled', 'replaced', 'delivered', 'expired', 'synced'],
  begin: () => ({ hasFault: false, reported: null }),
  unpromised: ({ hasFault }) =>
    hasFault ? 'The locks assume that no server fails and each message arrives once.' : null,

  watch(memory, { type }, world) {
    memory.hasFault ||= type !== 'delivered' && type !== 'expired' && type !== 'synced'
    if (memory.hasFault || !isAtRest(world)) return null
    const waiting = serversThatAre(world, 'waiting')
    const text = `${verb(waiting, 'waits', 'wait')} forever: nobody is inside, and no message is under way`
    if (waiting.length === 0 || text === memory.reported) return null
    memory.reported = text
    return { text, nodes: waiting }
  },
})

/** Whether nobody is inside, and no message is in flight or waits for a disk or a timer. */
const isAtRest = (world: World<Election>): boolean =>
  serversThatAre(world, 'inside').length === 0 &&
  world.flights().length === 0 &&
  world.processes.every(({ id }) => world.unsynced(id) === 0 && world.timers(id).every(({ timer }) => timer !== 'rest'))

/** Why servers wait for a leader or the lock although nothing moves: a message is `lost`, or a receiver is `paused`. */
export function standstill(world: World<Election>, tally: Tally): 'lost' | 'paused' | null {
  const isWaiting =
    serversThatAre(world, 'waiting').length > 0 ||
    world.ids('server').some((id) => electionOf(world, id) === 'participant')
  if (!isWaiting || !isAtRest(world)) return null
  return pausedReceivers(world, tally).length > 0 ? 'paused' : 'lost'
}
