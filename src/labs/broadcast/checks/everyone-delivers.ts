import { monitor, type Seen, shownBy, type World } from '../../../kit/index.ts'
import type { ByServer } from '../protocol/state.ts'
import type { Broadcast } from '../types.ts'
import { chatOf, distinctDeliveries, forgets, postedIn } from './states.ts'
import { EVERYONE, WIPED } from './names.ts'

/** Nothing more will happen by itself: all servers run, and no message, write or repetition is pending. */
const isAtRest = (world: World<Broadcast>): boolean =>
  world
    .ids('server')
    .every(
      (id) =>
        (world.config.mistakes.neverResend || world.timers(id).length === 0) &&
        world.status(id) === 'up' &&
        !world.unsynced(id),
    ) && world.flights().length === 0

interface Memory {
  isWiped: boolean
  reported: number
  /** Each server's count of its broadcasts, and how many broadcasts wiped and lying disks have taken out of those. */
  posted: ByServer<number>
  forgotten: number
}

/** All broadcasts so far, including those that their sender has forgotten. */
export const broadcastsIn = (world: World<Broadcast>, seen?: Pick<Seen, 'shown'>): number =>
  postedIn(world) + (shownBy(seen, everyoneDelivers) ?? 0)

/** Liveness, judged whenever the cluster comes to rest. A cut or a crash keeps a correct sender repeating. */
export const everyoneDelivers = monitor<Broadcast, Memory, number>({
  name: EVERYONE,
  says: 'Once all servers run and nothing is left to send, each has delivered every message.',
  source: 'Hadzilacos and Toueg 1994, validity and agreement',
  on: ['noted', 'delivered', 'expired', 'started', 'resumed', 'crashed', 'wiped'],
  begin: () => ({ isWiped: false, reported: 0, posted: {}, forgotten: 0 }),
  shows: ({ forgotten }) => forgotten,
  unpromised: ({ isWiped }) => (isWiped ? WIPED : null),
  watch(memory, event, world) {
    if (event.type === 'noted' || event.type === 'crashed' || event.type === 'wiped') {
      const before = memory.posted[event.process] ?? 0
      const now = chatOf(world, event.process)?.posted ?? 0
      if (forgets(event, world)) memory.forgotten += before - now
      if (now !== before) memory.posted = { ...memory.posted, [event.process]: now }
    }
    if (event.type === 'noted') return null
    if (forgets(event, world)) memory.isWiped = true
    if (memory.isWiped || (event.type === 'delivered' && event.message.type !== 'Ack') || !isAtRest(world)) return null
    const ids = world.ids('server')
    const posted = postedIn(world)
    const id = ids.find((one) => distinctDeliveries(world, one) < posted)
    if (id === undefined || posted === memory.reported) return null
    memory.reported = posted
    const text = `${id} has delivered ${distinctDeliveries(world, id)} of ${posted} messages, and nobody sends the rest`
    return { text, nodes: [id] }
  },
})
