import { type Instant, shownBy, store, writeIn } from '../../../kit/index.ts'
import type { Store } from '../protocol/state.ts'
import type { Election } from '../types.ts'
import { storeOf } from '../view-model/states.ts'
import { savedWritesStay } from './writes.ts'

const latestIn = (now: Instant<Election>) => shownBy(now, savedWritesStay) ?? []

/** A write is lost if no server has it, or a write to its key that a leader saved after it. */
export const savedWrites = store<Election, null>({
  on: ['delivered', 'lost'],
  // A write that is not listed was replaced before its answer arrived.
  confirms: (now, answer) =>
    answer !== null && latestIn(now).some(({ operation }) => operation === answer.record.id)
      ? writeIn(answer, null)
      : null,
  replaces: () => true,
  endangers: ({ event }) =>
    event.type === 'crashed' || event.type === 'wiped' || (event.type === 'noted' && event.note.type === 'copied')
      ? 'all'
      : null,
  inspect(now) {
    const { world } = now
    const servers = world.ids('server')
    return ({ key, operation, isLost }) => {
      const heirs = isLost ? [{ operation }] : latestIn(now).filter((one) => one.key === key)
      const hasIt = (copy: Store) => copy.some((one) => heirs.some((heir) => heir.operation === one.operation))
      if (servers.some((id) => hasIt(storeOf(world, id)))) return 'held'
      const flights = [...world.flights(), ...servers.flatMap((id) => world.unread(id))]
      return flights.some(({ message }) => 'store' in message && hasIt(message.store)) ? 'unsure' : { promised: false }
    }
  },
})
