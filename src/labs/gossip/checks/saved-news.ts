import { type Fate, type Instant, type ProcessId, type SavedWrite, store, type World } from '../../../kit/index.ts'
import { stampOf, valueIn } from '../protocol/stamps.ts'
import type { Gossip } from '../types.ts'
import { holdsBeliefs } from '../view-model/beliefs.ts'
import { carries } from '../view-model/trails.ts'
import type { Write } from '../view-model/view-types.ts'

const NEWS = 'news'

/** Each write replaces the one before it. A bare rumour replaces nothing. */
const keyOf = (rumour: string): string => (stampOf(rumour) === null ? `rumour ${rumour}` : NEWS)

/** News is lost if no server would answer with it, and no message is bringing it to one. */
export const savedNews = store<Gossip, Write>({
  on: ['acted', 'lost'],
  confirms({ event }) {
    if (event.type !== 'noted' || event.note.type !== 'tells') return null
    const { rumour } = event.note
    const value = valueIn(rumour)
    return { key: keyOf(rumour), value, name: `“${value}”`, data: { rumour, server: event.process, at: event.at } }
  },
  endangers({ event, world, hasLosses }) {
    if (event.type === 'crashed') return 'all'
    if (event.type !== 'noted') return null
    const { note, process } = event
    if (note.type === 'gone') return 'all'
    if (note.type !== 'hears') return null
    const key = keyOf(note.rumour)
    return hasLosses || (key === NEWS && (world.state(process)?.rumours.size ?? 0) > 1) ? [key] : null
  },
  inspect: (now) => (write) => fateOf(write, now),
})

function fateOf({ key, data: { rumour, server }, isLost }: SavedWrite<Write>, { event, world }: Instant<Gossip>): Fate {
  const answers = (id: ProcessId) => {
    const state = world.state(id)
    return holdsBeliefs(state) && (key === NEWS ? state.newestWrite === rumour : state.rumours.has(rumour))
  }
  if (isLost) return event.type === 'noted' && answers(event.process) ? 'held' : 'unchanged'
  const brings = ({ to, message }: { to: ProcessId; message: Gossip['message'] }) =>
    carries(message, rumour) && world.state(to)?.phase !== 'left' && !world.state(to)?.rumours.has(rumour)
  if (answers(server) || someServer(world, event.seq, answers)) return 'held'
  if (world.ids('server').some((id) => world.status(id) !== 'up' && world.unread(id).some(brings))) return 'unsure'
  return world.flights().some(brings) ? 'unsure' : { promised: false }
}

/** A prime above any number of servers. */
const STRIDE = 104_729

/** Tries the servers in a scattered order, so that it ends early even if thousands in a row are down. */
function someServer(world: World<Gossip>, from: number, test: (id: ProcessId) => boolean): boolean {
  const ids = world.ids('server')
  return ids.some((_, i) => test(ids[(from + i * STRIDE) % ids.length] as ProcessId))
}
